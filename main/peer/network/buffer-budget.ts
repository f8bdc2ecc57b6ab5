/**
 * A memory limit that all connections share, for received bytes that can't be processed yet. One connection holds
 * little, but an attacker can open many. Over the limit, the connection that has held memory for longest is closed.
 */
import type { ByteStream } from './byte-stream.ts';

export class BufferBudget {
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

  /** Sets the number of bytes that `stream` holds. */
  hold(stream: ByteStream, bytes: number): void {
    if (stream.destroyed && bytes > 0) return;
    const before = this.#held.get(stream) ?? 0;
    if (bytes === before) return;
    this.#bytes += bytes - before;
    if (bytes === 0) this.#held.delete(stream);
    else this.#held.set(stream, bytes);
    this.#watch(stream);
    if (this.#bytes > this.#limit) this.#closeOldest();
  }

  /** Releases the stream's bytes when it closes. */
  #watch(stream: ByteStream): void {
    if (this.#watched.has(stream)) return;
    this.#watched.add(stream);
    stream.once('close', () => this.hold(stream, 0));
  }

  #closeOldest(): void {
    const [oldest] = this.#held.keys();
    if (oldest === undefined) return;
    this.hold(oldest, 0);
    oldest.destroy(new Error('the total buffer limit of all connections is exceeded'));
  }
}
