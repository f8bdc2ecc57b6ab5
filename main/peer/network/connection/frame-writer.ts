/** Writes frames to one stream. All of one tick leave together. */
import type { Duplex } from 'node:stream';
import { GATHER_BYTES_MAX } from '../limits.ts';
import { paddingFor } from './padding.ts';

export class FrameWriter {
  readonly #stream: Duplex;
  #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #isFlushing = false;
  #sentBytes = 0;
  #pads = false;

  constructor(stream: Duplex) {
    this.#stream = stream;
  }

  /** Bytes that wait until the other side reads. */
  get waitingBytes(): number {
    return this.#queuedBytes + this.#stream.writableLength;
  }

  /** Bytes written since this was asked last. */
  takeSentBytes(): number {
    const bytes = this.#sentBytes;
    this.#sentBytes = 0;
    return bytes;
  }

  /** Hides the lengths of frames from now on. The other side has to know `FEATURE.padding`. */
  pad(): void {
    this.#pads = true;
  }

  write(frame: Uint8Array): void {
    this.#queue.push(frame);
    this.#queuedBytes += frame.length;
    this.#sentBytes += frame.length;
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    process.nextTick(() => this.flush());
  }

  /** Resolves once the system has taken everything that was written before; false if the stream has ended. */
  taken(): Promise<boolean> {
    return new Promise((resolve) => {
      const isTaken = (error?: Error | null): void => resolve(!error);
      if (this.#stream.destroyed || !this.#stream.writable) resolve(false);
      else if (this.#queue.length > 0) this.flush(isTaken);
      else this.#stream.write('', isTaken);
    });
  }

  /** Writes at once what waits for the end of the tick. Calls `taken` once the system has it, if there is any. */
  flush(taken?: (error?: Error | null) => void): void {
    this.#isFlushing = false;
    const queue = this.#queue;
    if (queue.length === 0 || this.#stream.destroyed) return;
    const padding = this.#pads ? paddingFor(this.#queuedBytes) : null;
    if (padding !== null) queue.push(padding);
    const bytes = this.#queuedBytes + (padding?.length ?? 0);
    this.#queue = [];
    this.#queuedBytes = 0;
    if (queue.length === 1) {
      this.#stream.write(queue[0] as Uint8Array, taken);
    } else if (bytes <= GATHER_BYTES_MAX) {
      this.#stream.write(Buffer.concat(queue, bytes), taken);
    } else {
      this.#stream.cork();
      for (const frame of queue.slice(0, -1)) this.#stream.write(frame);
      this.#stream.write(queue.at(-1) as Uint8Array, taken);
      this.#stream.uncork();
    }
  }
}
