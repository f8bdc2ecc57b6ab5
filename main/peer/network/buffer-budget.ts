/**
 * Memory that links take for bytes that they can't use yet. One link takes little, but somebody can have many. So all of
 * them together have a limit. Beyond it the link that has held some for the longest is cut.
 */
import type { ByteStream } from './byte-stream.ts';

/** The limit of one kind of such memory. */
export class CommonLimit {
  readonly #limit: number;
  /** Bytes that each stream holds, in the order in which the streams began to hold some. */
  readonly #held = new Map<ByteStream, number>();
  readonly #watched = new WeakSet<ByteStream>();
  #bytes = 0;

  /** `limit`: bytes of all streams together. */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Bytes of all streams. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The stream holds so many bytes now. */
  hold(stream: ByteStream, bytes: number): void {
    if (stream.destroyed && bytes > 0) return;
    const before = this.#held.get(stream) ?? 0;
    if (bytes === before) return;
    this.#bytes += bytes - before;
    if (bytes === 0) this.#held.delete(stream);
    else this.#held.set(stream, bytes);
    this.#watch(stream);
    if (this.#bytes > this.#limit) this.#cutFirst();
  }

  /** Forgets the bytes of a stream that closes. */
  #watch(stream: ByteStream): void {
    if (this.#watched.has(stream)) return;
    this.#watched.add(stream);
    stream.once('close', () => this.hold(stream, 0));
  }

  #cutFirst(): void {
    const [first] = this.#held.keys();
    if (first === undefined) return;
    this.hold(first, 0);
    first.destroy(new Error('too much waits on all links together'));
  }
}
