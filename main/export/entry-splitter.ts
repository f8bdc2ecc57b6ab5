/**
 * Streaming splitter that recovers the lines json.ts wrote from a JSON export, even if an editor has re-indented it or
 * changed its line endings. Only insignificant whitespace is dropped.
 */

/**
 * Maximum entry length in UTF-16 units. A record has up to 64 KiB, and each byte may appear both escaped and in base64.
 */
const LENGTH_MAX = 4 * 1024 * 1024;

/** Nesting depth of the array of entries. */
const ENTRIES_DEPTH = 2;

const codeOf = (character: string): number => character.charCodeAt(0);
const [QUOTE, BACKSLASH, COMMA, COLON] = ['"', '\\', ',', ':'].map(codeOf);
const OPENS = new Set(['{', '['].map(codeOf));
const CLOSES = new Set(['}', ']'].map(codeOf));
const SPACES = new Set([' ', '\t', '\r', '\n'].map(codeOf));

/** Takes the file's text in chunks of any length and emits its lines. */
export class ExportEntrySplitter {
  readonly #onLine: (line: string) => void;
  #line = '';
  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  /** What precedes the next character: part of a number or literal, whitespace after one, or anything else. */
  #before: 'word' | 'space' | 'other' = 'other';

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  feed(text: string): void {
    let from = 0;
    const keep = (to: number): void => {
      this.#line += text.slice(from, to);
      from = to;
    };
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (this.#isInString) {
        this.#readString(code);
      } else if (SPACES.has(code)) {
        keep(at);
        from = at + 1;
        if (this.#before === 'word') this.#before = 'space';
      } else if (code === COMMA && this.#depth === ENTRIES_DEPTH) {
        keep(at + 1);
        this.#emitLine();
      } else if (CLOSES.has(code)) {
        if (this.#depth === ENTRIES_DEPTH) {
          keep(at);
          this.#emitLine();
        }
        this.#depth -= 1;
        this.#before = 'other';
      } else if (OPENS.has(code)) {
        this.#depth += 1;
        this.#before = 'other';
        if (this.#depth !== ENTRIES_DEPTH) continue;
        keep(at + 1);
        this.#emitLine();
      } else if (code === QUOTE || code === COMMA || code === COLON) {
        this.#isInString = code === QUOTE;
        this.#before = 'other';
      } else {
        if (this.#before === 'space') {
          // Without the space between them, two numbers would become one.
          keep(at);
          this.#line += ' ';
        }
        this.#before = 'word';
      }
    }
    keep(text.length);
    if (this.#line.length > LENGTH_MAX) this.#emitLine();
  }

  /** Emits the remaining text as the last line. */
  end(): void {
    this.#emitLine();
  }

  #readString(code: number): void {
    if (this.#isEscaped) this.#isEscaped = false;
    else if (code === BACKSLASH) this.#isEscaped = true;
    else if (code === QUOTE) this.#isInString = false;
  }

  #emitLine(): void {
    const line = this.#line;
    this.#line = '';
    this.#before = 'other';
    if (line !== '') this.#onLine(line);
  }
}
