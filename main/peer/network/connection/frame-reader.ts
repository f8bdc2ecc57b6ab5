/**
 * Takes the frames off one stream, within the limits. A link that sends much rests now and then, so that the others have
 * their turn. Meanwhile its frames wait in the computer of the sender.
 */
import { runtime } from '#platform/runtime';
import type { ByteStream } from '../byte-stream.ts';
import { CommonLimit } from '../buffer-budget.ts';
import { FrameDecoder } from './frame-codec.ts';
import {
  BYTES_TOLD_MS,
  FRAME_BYTES_MAX,
  FRAMES_AT_ONCE,
  HALF_FRAMES_BYTES_MAX,
  PIECE_BYTES,
  REST_LOOK_MS,
  RESTING_BYTES,
  RESTING_BYTES_MAX,
  UNPACED_READS_MAX,
  UNPROVEN_FRAME_BYTES_MAX,
  WORK_AT_ONCE,
} from '../limits.ts';
import type { Traffic } from '../read-budget.ts';

/** Of all groups of this process. */
const halfFrames = new CommonLimit(HALF_FRAMES_BYTES_MAX);
const resting = new CommonLimit(RESTING_BYTES_MAX);

/** What a reader tells and asks its connection. */
export interface Reading {
  /** The payload of a whole frame. True if nobody needs it after the call. */
  readonly frame: (payload: Uint8Array) => boolean;
  /** Bytes arrive on an up link; told every {@link BYTES_TOLD_MS} at most. */
  readonly bytes: () => void;
  /** An up link has brought this traffic. Returns how long it has to rest, milliseconds. */
  readonly pause: (traffic: Omit<Traffic, 'sentBytes'>) => number;
  /** The stream has something else than frames. */
  readonly damaged: (why: string) => void;
  /** The other side makes much work before the link is up, or after its end. */
  readonly flooded: () => void;
}

export class FrameReader {
  readonly #stream: ByteStream;
  readonly #owner: Reading;
  readonly #decoder = new FrameDecoder(UNPROVEN_FRAME_BYTES_MAX);
  #state: 'early' | 'up' | 'over' = 'early';
  /** Reads while the link is not up. */
  #unpacedReads = 0;
  /** Reads and frames since the other links had their turn. */
  #work = 0;
  #lastReadAt = 0;
  #bytesToldAt = -Infinity;

  constructor(stream: ByteStream, owner: Reading) {
    this.#stream = stream;
    this.#owner = owner;
  }

  /** When bytes came last, or could come last, milliseconds of `performance.now()`. */
  get lastReadAt(): number {
    return this.#lastReadAt;
  }

  begin(): void {
    this.#stream.on('data', (chunk: Uint8Array) => this.#read(chunk));
  }

  /** Allows payloads of so many bytes from the next frame on. */
  setLimit(bytes: number): void {
    this.#decoder.setLimit(bytes);
  }

  /** The link is up. */
  open(): void {
    this.#state = 'up';
    this.setLimit(FRAME_BYTES_MAX);
  }

  /** Frames are dropped from now on. */
  end(): void {
    this.#state = 'over';
  }

  #read(chunk: Uint8Array): void {
    if (this.#state !== 'up' && ++this.#unpacedReads > UNPACED_READS_MAX) this.#owner.flooded();
    if (this.#isOver()) return;
    const now = performance.now();
    this.#lastReadAt = now;
    if (this.#state === 'up' && now - this.#bytesToldAt >= BYTES_TOLD_MS) {
      this.#bytesToldAt = now;
      this.#owner.bytes();
    }
    this.#decoder.push(chunk);
    this.#drain({ reads: 1, bytes: chunk.length });
  }

  #isOver(): boolean {
    return this.#state === 'over';
  }

  /** Takes all whole frames that have come, a few at a time. True if this link rests in between. */
  #drain(arrived: Pick<Traffic, 'reads' | 'bytes'>): boolean {
    let traffic = { ...arrived, frames: 0 };
    while (!this.#isOver()) {
      const payload = this.#decoder.next();
      if (payload === null) break;
      halfFrames.hold(this.#stream, 0);
      if (this.#owner.frame(payload)) this.#decoder.reuse();
      traffic.frames++;
      if (traffic.frames < FRAMES_AT_ONCE) continue;
      if (this.#rests(traffic)) return true;
      traffic = { reads: 0, bytes: 0, frames: 0 };
    }
    if (this.#decoder.error === null) {
      halfFrames.hold(this.#stream, this.#decoder.heldBytes);
      return this.#rests(traffic);
    }
    this.#owner.damaged(this.#decoder.error);
    return false;
  }

  /**
   * Reads nothing for as long as the owner wants: further frames wait at the other side. If the owner wants no rest, the
   * other links have their turn after {@link WORK_AT_ONCE}.
   */
  #rests(traffic: Omit<Traffic, 'sentBytes'>): boolean {
    if (this.#state !== 'up') return false;
    const ms = this.#owner.pause(traffic);
    this.#work += traffic.reads + traffic.frames;
    if (ms === 0 && this.#work < WORK_AT_ONCE) return false;
    this.#work = 0;
    this.#stream.pause();
    this.#lastReadAt = performance.now() + ms;
    if (ms === 0) runtime.setImmediate(() => this.#goOn());
    else this.#restUntil(this.#lastReadAt);
    return true;
  }

  /** A last read may bring thousands of pieces while this link rests, so it watches their memory. */
  #restUntil(end: number): void {
    const ms = end - performance.now();
    if (ms <= 0) {
      this.#goOn();
      return;
    }
    const bytes = this.#stream.readableLength * PIECE_BYTES;
    resting.hold(this.#stream, Math.min(bytes, RESTING_BYTES));
    runtime.unref(setTimeout(() => this.#restUntil(end), Math.min(ms, REST_LOOK_MS)));
  }

  /** After a rest: first what has come already. */
  #goOn(): void {
    resting.hold(this.#stream, 0);
    if (!this.#drain({ reads: 0, bytes: 0 })) this.#stream.resume();
  }
}
