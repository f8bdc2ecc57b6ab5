/**
 * A `ByteStream` over a `MessagePipe`, encrypted by a Noise session. A browser cannot stop reading from a WebSocket or a
 * data channel, so the stream has credit-based flow control of its own. The plaintext of a message is its kind, one byte,
 * and for `DATA` the bytes.
 */
import { runtime } from '#platform/runtime';
import type { ByteStream, SystemError } from '../byte-stream.ts';
import type { NoiseSession } from './handshake.ts';
import { type MessagePipe, PIPE_MESSAGE_BYTES_MAX } from './message-pipe.ts';

const DATA = 0;
/** Grants {@link GRANT_BYTES}. */
const CREDIT = 1;
/** The sender has no more data. */
const END = 2;

/** Credit at the start, bytes: 1.6 MB/s at a round trip of 160 ms. More in flight destroys the stream. */
export const NOISE_WINDOW_BYTES = 256 * 1024;
const GRANT_BYTES = NOISE_WINDOW_BYTES / 4;
/** The overhead that is charged per message, bytes, so that the window also bounds the memory of tiny messages. */
const MESSAGE_COSTS_BYTES = 256;
/** A message also has its kind and a tag of 16 bytes. */
const DATA_BYTES_MAX = PIPE_MESSAGE_BYTES_MAX - 17;
const EMPTY = new Uint8Array(0);

interface QueuedWrite {
  rest: Uint8Array;
  readonly taken: ((error?: Error | null) => void) | undefined;
}

interface Listeners {
  readonly data: ((chunk: Uint8Array) => void)[];
  readonly error: ((error: SystemError) => void)[];
  readonly end: (() => void)[];
  readonly close: (() => void)[];
}

export class NoiseStream implements ByteStream {
  readableLength = 0;
  writableLength = 0;
  writable = true;
  destroyed = false;
  closed = false;
  readonly #pipe: MessagePipe;
  readonly #session: NoiseSession;
  readonly #listeners: Listeners = { data: [], error: [], end: [], close: [] };
  readonly #writes: QueuedWrite[] = [];
  readonly #chunks: Uint8Array[] = [];
  /** The flow-control credit of this side, and of the other side. */
  #credit = NOISE_WINDOW_BYTES;
  #theirCredit = NOISE_WINDOW_BYTES;
  /** The cost of the delivered chunks that has not been returned to the sender as credit yet. */
  #consumed = 0;
  #onPeeked: ((chunk: Uint8Array | null) => void) | null = null;
  #isPaused = false;
  #hasSentEnd = false;
  #hasReceivedEnd = false;
  #hasEmittedEnd = false;
  #isPipeClosed = false;

  /** The owner of the pipe's listener forwards to `receive` and `pipeClosed`. */
  constructor(pipe: MessagePipe, session: NoiseSession) {
    this.#pipe = pipe;
    this.#session = session;
  }

  on(event: 'data', listener: (chunk: Uint8Array) => void): void;
  on(event: 'error', listener: (error: SystemError) => void): void;
  on(event: 'end' | 'close', listener: () => void): void;
  on(event: keyof Listeners, listener: (value: never) => void): void {
    (this.#listeners[event] as unknown[]).push(listener);
    if (event === 'data') runtime.nextTick(() => this.#deliver());
  }

  once(event: 'close', listener: () => void): void {
    this.on(event, listener);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    runtime.nextTick(() => this.#deliver());
  }

  write(bytes: Uint8Array, taken?: (error?: Error | null) => void): void {
    if (!this.writable) {
      runtime.nextTick(() => taken?.(new Error('the stream has ended')));
      return;
    }
    this.#writes.push({ rest: bytes, taken });
    this.writableLength += bytes.length;
    this.#flush();
  }

  cork(): void {
    // No-op: writes are never coalesced, each is sent in its own messages.
  }

  uncork(): void {
    // See `cork`.
  }

  end(): void {
    this.writable = false;
    this.#flush();
  }

  destroy(error?: Error): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.writable = false;
    this.#chunks.length = 0;
    this.readableLength = 0;
    this.writableLength = 0;
    this.#onPeeked?.(null);
    this.#pipe.close({ flush: this.#hasSentEnd });
    runtime.nextTick(() => {
      for (const { taken } of this.#writes.splice(0)) taken?.(new Error('the stream is closed'));
      if (error !== undefined) for (const listener of this.#listeners.error) listener(error);
      this.closed = true;
      for (const listener of this.#listeners.close) listener();
    });
  }

  /** The first chunk, which is still delivered later; null if the stream closes without one. Call it before `on('data')`. */
  peek(): Promise<Uint8Array | null> {
    if (this.destroyed || this.#chunks.length > 0) return Promise.resolve(this.#chunks[0] ?? null);
    return new Promise((resolve) => (this.#onPeeked = resolve));
  }

  /** Takes a message from the pipe. */
  receive(message: Uint8Array): void {
    if (this.destroyed) return;
    const plaintext = this.#session.receiving.decrypt(message);
    if (plaintext === null) this.destroy(new Error('a message is not authentic'));
    else if (!this.#handle(plaintext)) this.destroy(new Error('a message breaks the flow control'));
  }

  /** Call when the pipe has closed. If `END` was received, the buffered data is still delivered; otherwise the stream is destroyed. */
  pipeClosed(): void {
    this.#isPipeClosed = true;
    if (this.#hasReceivedEnd) this.#closeIfDone();
    else this.destroy();
  }

  #handle(plaintext: Uint8Array): boolean {
    const kind = plaintext[0];
    const data = plaintext.subarray(1);
    if (kind === CREDIT) {
      this.#credit += GRANT_BYTES;
      if (this.#credit > NOISE_WINDOW_BYTES) return false;
      this.#flush();
      return true;
    }
    if (this.#hasReceivedEnd) return false;
    if (kind === END) {
      this.#hasReceivedEnd = true;
    } else {
      this.#theirCredit -= data.length + MESSAGE_COSTS_BYTES;
      if (kind !== DATA || this.#theirCredit < 0) return false;
      this.#chunks.push(data);
      this.readableLength += data.length;
      this.#onPeeked?.(data);
      this.#onPeeked = null;
    }
    this.#deliver();
    return true;
  }

  #send(kind: number, data: Uint8Array = EMPTY): void {
    const plaintext = new Uint8Array(1 + data.length);
    plaintext[0] = kind;
    plaintext.set(data, 1);
    this.#pipe.send(this.#session.sending.encrypt(plaintext));
  }

  #flush(): void {
    if (this.destroyed) return;
    for (let write = this.#writes[0]; write !== undefined; write = this.#writes[0]) {
      while (write.rest.length > 0) {
        const data = write.rest.subarray(0, DATA_BYTES_MAX);
        if (this.#credit < data.length + MESSAGE_COSTS_BYTES) return;
        this.#credit -= data.length + MESSAGE_COSTS_BYTES;
        this.writableLength -= data.length;
        write.rest = write.rest.subarray(data.length);
        this.#send(DATA, data);
      }
      this.#writes.shift();
      if (write.taken !== undefined) runtime.nextTick(write.taken);
    }
    if (this.writable || this.#hasSentEnd) return;
    this.#hasSentEnd = true;
    this.#send(END);
    this.#closeIfDone();
  }

  #deliver(): void {
    while (!this.#isPaused && this.#listeners.data.length > 0) {
      const chunk = this.#chunks.shift();
      if (chunk === undefined) break;
      this.readableLength -= chunk.length;
      this.#grant(chunk.length + MESSAGE_COSTS_BYTES);
      for (const listener of this.#listeners.data) listener(chunk);
    }
    if (this.destroyed || this.#hasEmittedEnd) return;
    if (!this.#hasReceivedEnd || this.#chunks.length > 0) return;
    this.#hasEmittedEnd = true;
    for (const listener of this.#listeners.end) listener();
    // End this direction too, after the writes of this tick, like a socket with `allowHalfOpen: false`.
    runtime.setImmediate(() => this.end());
    this.#closeIfDone();
  }

  #grant(consumed: number): void {
    this.#consumed += consumed;
    while (this.#consumed >= GRANT_BYTES) {
      this.#consumed -= GRANT_BYTES;
      this.#theirCredit += GRANT_BYTES;
      this.#send(CREDIT);
    }
  }

  #closeIfDone(): void {
    if (this.#hasEmittedEnd && (this.#hasSentEnd || this.#isPipeClosed)) this.destroy();
  }
}
