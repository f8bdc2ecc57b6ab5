/** Parses a value from Telegram's JSON export, repairing the invalid JSON that Telegram sometimes writes. Pure. */
import { parseJson } from '../util/parse-json.ts';

/** A backslash with what it escapes, or a control character that is no white space. */
const ESCAPE = /\\(?:x[\da-f]{2}|u[\da-f]{4}|["\\/bfnrt])?|(?![\t\n\r])\p{Cc}/giu;
/** Telegram writes each field on a line of its own. */
const FIELD = /^([ \t]*"\w+": )([^{[\s][^\r\n]*)/;
/** Telegram 5.9 writes the key `text` twice for a gift: first its message, then an empty string, which `JSON.parse` would keep. */
const EMPTY_TEXT = /"text": "",(?=\s*"text_entities")/;

/** Undefined if the JSON is beyond repair. */
export function parseTelegramJson(json: string): unknown {
  const text = json.replace(EMPTY_TEXT, '');
  return (
    parseJson(text) ??
    parseJson(text.replaceAll(ESCAPE, toJsonEscape).split('\n').map(quoteInvalidValue).join('\n'))
  );
}

/** Telegram writes control characters as `\x0C`. */
function toJsonEscape(found: string): string {
  if (found.startsWith('\\x')) return `\\u00${found.slice(2)}`;
  return found.length === 1 ? JSON.stringify(found).slice(1, -1) : found;
}

/** Quotes a field's value if it is not valid JSON. Telegram 4.1 omits the quotation marks around a custom emoji's file path. */
function quoteInvalidValue(line: string): string {
  const [, key = '', rest = ''] = FIELD.exec(line) ?? [];
  const value = rest.replace(/,$/, '');
  // Quoting a line with several fields would hide all but the first.
  if (key === '' || value.includes('":') || parseJson(value) !== undefined) return line;
  const inner = value
    .replace(/^"(.*)"$/s, '$1')
    .replaceAll(/\\.|["\t]/g, (found) => (found.length === 1 ? toJsonEscape(found) : found));
  return `${key}"${inner}"${rest.slice(value.length)}`;
}
