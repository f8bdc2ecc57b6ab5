/** Checks that a stream is UTF-8 text. A zero byte is valid UTF-8, but no part of a text. */
export class TextCheck {
  readonly #decoder = new TextDecoder('utf-8', { fatal: true });

  /** Whether the stream is text so far. Call without `bytes` at its end. */
  feed(bytes?: Uint8Array): boolean {
    try {
      return !this.#decoder.decode(bytes, { stream: bytes !== undefined }).includes('\0');
    } catch {
      return false;
    }
  }
}
