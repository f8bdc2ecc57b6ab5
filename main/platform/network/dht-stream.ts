/** Adapts a HyperDHT stream to a Node `Duplex` that behaves like a socket. */
import { Duplex } from 'node:stream';
import type { Stream } from 'hyperdht';
import { CLOSE_MS, READ_AHEAD_BYTES } from '../../peer/network/limits.ts';

/** Wraps a stream that is open. */
export class DhtStream extends Duplex {
  readonly #stream: Stream;
  /** Called when the stream drains or closes. */
  #pendingWriteCallback: (() => void) | null = null;

  constructor(stream: Stream) {
    super({ readableHighWaterMark: READ_AHEAD_BYTES });
    this.#stream = stream;
    stream.on('data', (bytes: Uint8Array) => {
      if (!this.push(bytes)) stream.pause();
    });
    stream.on('end', () => this.push(null));
    stream.on('drain', () => this.#resumeWriting());
    stream.on('error', (error: Error) => this.destroy(error));
    stream.on('close', () => {
      this.#resumeWriting();
      this.destroy();
    });
  }

  override _read(): void {
    this.#stream.resume();
  }

  override _write(bytes: Uint8Array, _encoding: string, done: () => void): void {
    if (this.#stream.write(bytes)) done();
    else this.#pendingWriteCallback = done;
  }

  override _final(done: () => void): void {
    this.#stream.end();
    done();
  }

  /** After a graceful end, gives the last bytes time to be sent, as a socket does; destroying the DHT stream at once would drop them. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (this.#stream.destroyed) {
      done(error);
      return;
    }
    const isEnding = error === null && this.writableFinished;
    const destroyTimer = setTimeout(() => this.#stream.destroy(), isEnding ? CLOSE_MS : 0);
    this.#stream.once('close', () => {
      clearTimeout(destroyTimer);
      done(error);
    });
  }

  #resumeWriting(): void {
    const done = this.#pendingWriteCallback;
    this.#pendingWriteCallback = null;
    done?.();
  }
}
