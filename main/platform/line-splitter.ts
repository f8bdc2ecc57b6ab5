/**
 * Splits standard input into lines. A line that is too long or not valid text is reported and skipped, so that input
 * without newlines cannot exhaust memory and no garbled text is sent.
 */
import { isUtf8 } from 'node:buffer';

/**
 * Maximum line length. The longest message takes 384 KiB when fully escaped; longer lines are still read up to this
 * limit, so that their command gets a specific error.
 */
const LINE_BYTES_MAX = 4 * 1024 * 1024;

/** Never part of another character in UTF-8. */
const NEWLINE = 0x0a;

/** Windows programs often start a file or a pipe with one. */
const BYTE_ORDER_MARK = '\u{feff}';

const EMPTY = Buffer.alloc(0);

export class LineSplitter {
  readonly #onLine: (line: string) => void;
  readonly #onUnreadable: (why: string) => void;
  #parts: Buffer[] = [];
  #size = 0;
  #skipping = false;
  #isFirst = true;

  /** `onUnreadable` is called with a reason, once per skipped line. */
  constructor(onLine: (line: string) => void, onUnreadable: (why: string) => void) {
    this.#onLine = onLine;
    this.#onUnreadable = onUnreadable;
  }

  feed(bytes: Buffer): void {
    let from = 0;
    for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, from)) {
      this.#keep(bytes.subarray(from, at));
      this.#emitLine();
      from = at + 1;
    }
    this.#keep(bytes.subarray(from));
  }

  /** Emits any remaining bytes as the last line. */
  end(): void {
    if (this.#size > 0) this.#emitLine();
  }

  #keep(part: Buffer): void {
    if (this.#skipping || part.length === 0) return;
    this.#parts.push(part);
    this.#size += part.length;
    if (this.#size <= LINE_BYTES_MAX) return;
    this.#clear();
    this.#skipping = true;
    this.#onUnreadable('the line is too long');
  }

  #emitLine(): void {
    const line = this.#parts.length > 1 ? Buffer.concat(this.#parts) : (this.#parts[0] ?? EMPTY);
    const isFirst = this.#isFirst;
    this.#isFirst = false;
    this.#clear();
    if (this.#skipping) {
      this.#skipping = false;
    } else if (isUtf8(line)) {
      const text = line.toString('utf8');
      const begin = isFirst && text.startsWith(BYTE_ORDER_MARK) ? 1 : 0;
      this.#onLine(text.slice(begin, text.endsWith('\r') ? -1 : undefined));
    } else {
      this.#onUnreadable('the line is not UTF-8');
    }
  }

  #clear(): void {
    this.#parts = [];
    this.#size = 0;
  }
}
