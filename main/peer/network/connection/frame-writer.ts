/** Writes frames to one stream, batching those of one tick into one write. */
import { runtime } from '#platform/runtime';
import type { ByteStream } from '../byte-stream.ts';
import { COALESCE_BYTES_MAX } from '../limits.ts';
import { paddingFor } from './padding.ts';

const NO_BYTES = new Uint8Array(0);

export class FrameWriter {
  readonly #stream: ByteStream;
  #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #isFlushScheduled = false;
  #sentBytes = 0;
  #pads = false;

  constructor(stream: ByteStream) {
    this.#stream = stream;
  }

  /** Bytes queued here and in the stream. */
  get waitingBytes(): number {
    return this.#queuedBytes + this.#stream.writableLength;
  }

  /** Bytes written since the last call. */
  takeSentBytes(): number {
    const bytes = this.#sentBytes;
    this.#sentBytes = 0;
    return bytes;
  }

  /** Pads all further writes. */
  pad(): void {
    this.#pads = true;
  }

  write(frame: Uint8Array): void {
    this.#queue.push(frame);
    this.#queuedBytes += frame.length;
    this.#sentBytes += frame.length;
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    runtime.nextTick(() => this.flush());
  }

  /** Resolves once all earlier writes have been handed to the operating system; false if the stream has ended. */
  flushed(): Promise<boolean> {
    return new Promise((resolve) => {
      const onFlushed = (error?: Error | null): void => resolve(!error);
      if (this.#stream.destroyed || !this.#stream.writable) resolve(false);
      else if (this.#queue.length > 0) this.flush(onFlushed);
      else this.#stream.write(NO_BYTES, onFlushed);
    });
  }

  /** Writes the queued frames now. If there are any, `onFlushed` is called once the system has them. */
  flush(onFlushed?: (error?: Error | null) => void): void {
    this.#isFlushScheduled = false;
    const queue = this.#queue;
    if (queue.length === 0 || this.#stream.destroyed) return;
    const padding = this.#pads ? paddingFor(this.#queuedBytes) : null;
    if (padding !== null) queue.push(padding);
    const bytes = this.#queuedBytes + (padding?.length ?? 0);
    this.#queue = [];
    this.#queuedBytes = 0;
    if (queue.length === 1) {
      this.#stream.write(queue[0] as Uint8Array, onFlushed);
    } else if (bytes <= COALESCE_BYTES_MAX) {
      this.#stream.write(gather(queue, bytes), onFlushed);
    } else {
      this.#stream.cork();
      for (const frame of queue.slice(0, -1)) this.#stream.write(frame);
      this.#stream.write(queue.at(-1) as Uint8Array, onFlushed);
      this.#stream.uncork();
    }
  }
}

/** `bytes`: the sum of the frames' lengths. */
function gather(frames: readonly Uint8Array[], bytes: number): Uint8Array {
  const whole = runtime.allocUnsafe(bytes);
  let at = 0;
  for (const frame of frames) {
    whole.set(frame, at);
    at += frame.length;
  }
  return whole;
}
