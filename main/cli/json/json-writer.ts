/**
 * Writes JSON as UTF-8 into a reused buffer. A busy peer prints a line per final entry, and building those lines as
 * strings would account for more than half of the process's allocations.
 */

/** Initial buffer size in bytes: a few hundred lines. */
const FIRST_CAPACITY = 64 * 1024;
/** A buffer that has grown beyond this many bytes is not reused. */
const KEPT_CAPACITY = 1024 * 1024;

/** From this length on, `Buffer.write` is faster than a loop. */
const COPIED_FROM = 24;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const SPACE = 0x20;
const ZERO = 0x30;

/** Lookup table: the character codes of each byte's two hex digits. */
const HEX = Buffer.from(
  Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0')).join(''),
);

/**
 * Escapes DEL and the C1 controls in JSON text. JSON.stringify escapes only those below U+0020, but terminals interpret
 * these too.
 */
export function escapeJsonControls(json: string): string {
  return json.replaceAll(/[\u007f-\u009f]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

/** `JSON.stringify` whose output is safe to print on a terminal. */
export function safeJson(value: unknown): string {
  return escapeJsonControls(JSON.stringify(value));
}

/** Lookup table: 1 for each byte that needs escaping or is part of a multi-byte character. */
const SPECIAL = Uint8Array.from({ length: 256 }, (_, byte) =>
  Number(byte < SPACE || byte > 0x7e || byte === QUOTE || byte === BACKSLASH),
);

function isPlain(utf8: Uint8Array): boolean {
  let special = 0;
  for (let i = 0, { length } = utf8; i < length; i++)
    special |= SPECIAL[utf8[i] as number] as number;
  return special === 0;
}

/** A growable buffer for JSON output. */
export class JsonBytes {
  #bytes = Buffer.allocUnsafeSlow(FIRST_CAPACITY);
  #at = 0;

  /** Bytes written since the last `take`. */
  get length(): number {
    return this.#at;
  }

  /** Returns a copy of the contents and empties the buffer. */
  take(): Buffer {
    const taken = Buffer.from(this.#bytes.subarray(0, this.#at));
    this.#at = 0;
    if (this.#bytes.length > KEPT_CAPACITY) {
      this.#bytes = Buffer.allocUnsafeSlow(FIRST_CAPACITY);
    }
    return taken;
  }

  /** Appends text as UTF-8, unescaped. */
  raw(text: string): void {
    this.#reserve(text.length * 3);
    this.#at += this.#bytes.write(text, this.#at, 'utf8');
  }

  /** Appends ASCII text such as field names and ids, unescaped. */
  ascii(text: string): void {
    this.#reserve(text.length);
    const bytes = this.#bytes;
    if (text.length >= COPIED_FROM) {
      this.#at += bytes.write(text, this.#at, 'latin1');
      return;
    }
    let at = this.#at;
    for (let i = 0; i < text.length; i++) bytes[at++] = text.charCodeAt(i);
    this.#at = at;
  }

  /** An integer from 0 to 2^53-1. */
  integer(value: number): void {
    if (value >= 1e9) {
      const high = Math.floor(value / 1e9);
      this.integer(high);
      this.#digits(value - high * 1e9, 9);
      return;
    }
    let digits = 1;
    for (let bound = 10; value >= bound; bound *= 10) digits++;
    this.#digits(value, digits);
  }

  /** Bytes as lower-case hex digits, without quotes. */
  hex(value: Uint8Array): void {
    this.#reserve(value.length * 2);
    const bytes = this.#bytes;
    let at = this.#at;
    for (let i = 0; i < value.length; i++) {
      const place = 2 * (value[i] as number);
      bytes[at++] = HEX[place] as number;
      bytes[at++] = HEX[place + 1] as number;
    }
    this.#at = at;
  }

  /** Appends UTF-8 text as a quoted JSON string. Invalid sequences become U+FFFD. */
  string(utf8: Uint8Array): void {
    if (!isPlain(utf8)) {
      this.raw(escapeJsonControls(JSON.stringify(Buffer.from(utf8).toString('utf8'))));
      return;
    }
    this.#reserve(utf8.length + 2);
    this.#bytes[this.#at++] = QUOTE;
    this.#bytes.set(utf8, this.#at);
    this.#at += utf8.length;
    this.#bytes[this.#at++] = QUOTE;
  }

  /** `value` must be below 2^31: 32-bit integer division is four times as fast. */
  #digits(value: number, count: number): void {
    this.#reserve(count);
    const bytes = this.#bytes;
    let rest = value | 0;
    for (let at = this.#at + count - 1; at >= this.#at; at--) {
      const next = (rest / 10) | 0;
      bytes[at] = ZERO + rest - 10 * next;
      rest = next;
    }
    this.#at += count;
  }

  #reserve(more: number): void {
    const needed = this.#at + more;
    if (needed <= this.#bytes.length) return;
    const grown = Buffer.allocUnsafeSlow(Math.max(needed, this.#bytes.length * 2));
    this.#bytes.copy(grown, 0, 0, this.#at);
    this.#bytes = grown;
  }
}
