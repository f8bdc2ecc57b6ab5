/** Converts one message of Telegram's JSON export. Any field may be missing or of another type. Pure. */
import { asSpoiler } from '../markup/spoilers.ts';
import { type ArchivedMessage, archivedName } from './archive.ts';
import { isLocalTime } from './calendar.ts';
import { parseTelegramJson } from './telegram-json.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The name that Telegram displays for a deleted account, for which it exports no name. */
const NAMELESS = 'Deleted Account';

/** The fields that hold readable text, at any depth. `ABOVE` are shown before an object's other content, `BELOW` after it. */
const ABOVE = 'performer title question game_title place_name address information_text'.split(' ');
const BELOW = [
  ...'description game_description additional_prize gift_text comment text source'.split(' '),
  ...'formula caption credit author url game_link copy_text'.split(' '),
];
/** `text_entities` repeats `text`, and `old_text` is what an edit has replaced. */
const NOT_NESTED_TEXT = new Set([...ABOVE, ...BELOW, 'text_entities', 'old_text', 'reactions']);
const FILE_FIELDS = [
  ...'photo file media_type photo_skip_reason file_skip_reason'.split(' '),
  ...'contact_vcard paid_stars_amount html'.split(' '),
];

/** Converts a message of the export; null if it has no valid date. */
export function telegramMessage(value: unknown): ArchivedMessage | null {
  const message = fieldsOf(value);
  const time = stringOf(message['date']).slice(0, 16).replace('T', ' ');
  if (!isLocalTime(time)) return null;
  const hasFile = containsObject(message, (fields) => FILE_FIELDS.some((name) => name in fields));
  if (message['type'] === 'service') {
    return { time, author: '', text: noticeOf(message), hadAttachment: hasFile };
  }
  const { inline_bot_buttons: buttons, ...body } = message;
  const content = joinLines(textOf(body), nestedTextOf('', buttons));
  // Without this line, a forwarded message would look as if its sender had written it.
  const origin =
    'forwarded_from' in message ? `[forwarded from ${nameOf(message['forwarded_from'])}]` : '';
  // A message without anything readable had content of a kind that is unknown here.
  const hadAttachment = hasFile || content === '';
  const author = 'from' in message ? nameOf(message['from']) : '';
  return { time, author, text: joinLines(origin, content), hadAttachment };
}

/** Telegram says that it has not exported all of this message. */
export function isPartial(value: unknown): boolean {
  return containsObject(value, ({ part, unsupported }) => part === true || unsupported === true);
}

/** `Ada: invite members (Ben, Cy)`. Payments and giveaways have no actor. */
function noticeOf({ title, ...message }: Fields): string {
  const action = stringOf(message['action']).replaceAll('_', ' ');
  const titles = [title, message['new_title']].map(stringOf);
  const about = joinNonEmpty([...titles, ...listOf(message['members']).map(nameOf)], ', ');
  const actor = 'actor' in message ? `${nameOf(message['actor'])}: ` : '';
  return joinLines(`${actor}${action}${about === '' ? '' : ` (${about})`}`.trim(), textOf(message));
}

/**
 * Extracts the text of a string, an array of styled spans, or an object: a message, a poll, a block of the rich text editor.
 * Objects of unknown kinds are searched like the known ones. A link keeps its URL, and a spoiler stays a spoiler.
 */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(textOf).join('');
  if (typeof value !== 'object') return stringOf(value);
  const fields = fieldsOf(value);
  const nested = Object.keys(fields).map((key) =>
    NOT_NESTED_TEXT.has(key) ? '' : nestedTextOf(key, fields[key]),
  );
  const words = joinLines(
    stringOf(fields['sticker_emoji']) || stringOf(fields['file_name']),
    ...ABOVE.map((name) => textOf(fields[name])),
    joinNonEmpty(nested, '\n'),
    ...BELOW.map((name) => textOf(fields[name])),
  );
  if (fields['type'] === 'spoiler') return asSpoiler(words);
  const address = stringOf(fields['href'] ?? fields['email'] ?? fields['phone']);
  return address === '' || address === words ? words : `${words} (${address})`;
}

/** The text of a nested object or array. Plain strings and numbers are skipped here, because they are ids, paths or sizes. */
function nestedTextOf(name: string, value: unknown): string {
  const stringsAt = (...keys: readonly string[]) =>
    keys.map((key) => stringOf(fieldsOf(value)[key]));
  switch (name) {
    case 'location_information':
    case 'geo':
      return joinNonEmpty(stringsAt('latitude', 'longitude'), ', ');
    case 'contact_information':
      return joinNonEmpty(stringsAt('first_name', 'last_name', 'phone_number'), ' ');
    case 'invoice_information':
      // Telegram writes this object into a string.
      return textOf(typeof value === 'string' ? (parseTelegramJson(value) ?? value) : value);
    case 'cells':
      return listOf(value).map(textOf).join(' | ');
    default: {
      if (!Array.isArray(value)) return typeof value === 'object' ? textOf(value) : '';
      const isList = name === 'items' || name === 'answers';
      const parts = value.map((element) => (isList ? itemOf(element) : nestedTextOf('', element)));
      return joinNonEmpty(parts, '\n');
    }
  }
}

/** An item of a list, or an answer of a poll. */
function itemOf(value: unknown): string {
  const { num, task_state: state, voters } = fieldsOf(value);
  const box = state === 'checked' ? '☑' : state === 'unchecked' ? '☐' : '';
  const words = textOf(value);
  if (words === '') return '';
  const item = `${box || stringOf(num) || '•'} ${words}`;
  return stringOf(voters) === '' ? item : `${item} (${stringOf(voters)})`;
}

/** Whether an object at any depth passes the test. */
function containsObject(value: unknown, test: (fields: Fields) => boolean): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return test(value as Fields) || Object.values(value).some((child) => containsObject(child, test));
}

function nameOf(value: unknown): string {
  if (typeof value !== 'string') return NAMELESS;
  // An empty author would make the message a notice.
  return archivedName(value) || '?';
}

function joinLines(...parts: readonly string[]): string {
  return joinNonEmpty(parts, '\n').replaceAll(/\r\n?/g, '\n');
}

function joinNonEmpty(parts: readonly string[], separator: string): string {
  return parts.filter((part) => part !== '').join(separator);
}

function stringOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}
