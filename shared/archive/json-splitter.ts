/**
 * Cuts selected values out of a JSON text that arrives in chunks, for `JSON.parse`. The export of a whole account can
 * be larger than the longest string, and parsing it at once would block the window. Pure.
 */

/** The keys and indexes that lead to a value. */
export type JsonPath = readonly (string | number)[];

export interface JsonValue {
  readonly path: JsonPath;
  readonly json: string;
  /** The line in which the value ends. */
  readonly line: number;
}

/** Limit on JSON nesting. Each nested list in Telegram's rich text adds four levels. */
const DEPTH_MAX = 256;
const VALUE_LENGTH_MAX = 4_000_000;
/** A path holds a key for each level, so a longer key appears there as an empty one. */
const KEY_LENGTH_MAX = 1_000;

export class JsonSplitter {
  readonly #isWanted: (path: JsonPath) => boolean;
  /** In an object, an empty string until the key has been read. */
  readonly #path: (string | number)[] = [];
  #line = 1;
  #isInString = false;
  #isEscaped = false;
  /** Only spaces have followed a string inside a wanted value. */
  #isAfterString = false;
  #expectsKey = false;
  #hasEnded = false;
  /** The token being captured; `before` is its text from earlier chunks. */
  #capture: { readonly isKey: boolean; readonly depth: number; before: string } | null = null;

  /** `isWanted` selects the values to extract, by path. Only strings, objects and arrays can be selected. */
  constructor(isWanted: (path: JsonPath) => boolean) {
    this.#isWanted = isWanted;
  }

  /** Whether the outermost object or array has been closed. */
  get isComplete(): boolean {
    return this.#hasEnded;
  }

  /** The wanted values that end in this chunk; null if the text is malformed or exceeds a limit. */
  feed(chunk: string): readonly JsonValue[] | null {
    const values: JsonValue[] = [];
    const path = this.#path;
    let from = 0;
    for (let at = 0; at < chunk.length; at++) {
      const char = chunk.charAt(at);
      if (this.#isInString || this.#resumesString(char)) {
        if (!this.#endsString(char)) continue;
      } else if (char === '"' || char === '{' || char === '[') {
        if (this.#hasEnded || path.length >= DEPTH_MAX) return null;
        if (this.#capture === null) from = at;
        this.#open(char);
        continue;
      } else if (char === '}' || char === ']') {
        if (typeof path.pop() !== (char === '}' ? 'string' : 'number')) return null;
        this.#hasEnded = path.length === 0;
        this.#expectsKey = false;
      } else {
        if (char === '\n') this.#line += 1;
        else if (char === ',') this.#handleComma();
        continue;
      }
      // A string, an object or an array ends here.
      const capture = this.#capture;
      if (capture?.depth !== path.length) continue;
      const json = capture.before + chunk.slice(from, at + 1);
      if (capture.isKey)
        path[path.length - 1] = json.length > KEY_LENGTH_MAX ? '' : json.slice(1, -1);
      else values.push({ path: [...path], json, line: this.#line });
      this.#capture = null;
    }
    if (this.#capture !== null) this.#capture.before += chunk.slice(from);
    return (this.#capture?.before.length ?? 0) > VALUE_LENGTH_MAX ? null : values;
  }

  /**
   * Reopens the string that just ended if `char` cannot follow a JSON string, so that an unescaped quotation mark corrupts only its
   * own value.
   */
  #resumesString(char: string): boolean {
    if (!this.#isAfterString || char === ' ' || char === '\t') return false;
    this.#isAfterString = false;
    this.#isInString = !',:}]\r\n'.includes(char);
    return this.#isInString;
  }

  /** Whether `char` ends the current string. A line break ends it too, so that a stray quotation mark corrupts only its own value. */
  #endsString(char: string): boolean {
    const isClosed = char === '"' && !this.#isEscaped;
    this.#isEscaped = char === '\\' && !this.#isEscaped;
    if (!isClosed && char !== '\n') return false;
    if (!isClosed) this.#line += 1;
    this.#isInString = false;
    this.#isAfterString =
      isClosed && this.#capture !== null && this.#capture.depth < this.#path.length;
    return true;
  }

  #open(char: '"' | '{' | '['): void {
    const isKey = this.#expectsKey && char === '"';
    if (this.#capture === null && (isKey || this.#isWanted(this.#path))) {
      this.#capture = { isKey, depth: this.#path.length, before: '' };
    }
    this.#expectsKey = char === '{';
    if (char === '"') this.#isInString = true;
    else this.#path.push(char === '{' ? '' : 0);
  }

  #handleComma(): void {
    const last = this.#path.at(-1);
    if (typeof last === 'number') this.#path[this.#path.length - 1] = last + 1;
    else this.#expectsKey = true;
  }
}
