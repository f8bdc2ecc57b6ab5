/**
 * Frames in a stream of bytes: four bytes of length (big endian), then the payload. It decides where a
 * frame ends, however the stream was cut into reads, and nothing of what is inside. Touches no socket.
 */
import { assert } from '../../../../shared/assert.ts';
import { FRAME_BYTES_MAX } from '../limits.ts';

/** Length of the header, bytes. */
export const HEADER_BYTES = 4;

const NOTHING = new Uint8Array(0);

/**
 * Fills in the header of `frame`, whose payload starts after {@link HEADER_BYTES}. A payload that is
 * empty or too long is a bug of ours.
 */
export function sealFrame(frame: Uint8Array): Uint8Array {
  const length = frame.length - HEADER_BYTES;
  assert(length > 0 && length <= FRAME_BYTES_MAX, `a frame of ${length} bytes`);
  frame[0] = length >>> 24;
  frame[1] = length >>> 16;
  frame[2] = length >>> 8;
  frame[3] = length;
  return frame;
}

/**
 * Takes whole frames off a stream. The beginning of a frame is copied into one buffer, so that it holds no read in memory.
 * The buffer grows with what has arrived, whatever length the header claims.
 */
export class FrameDecoder {
  #limit: number;
  #chunk = NOTHING;
  #at = 0;
  /** Begins with a frame whose end has not arrived, header included. */
  #buffer = NOTHING;
  /** How much of the buffer has arrived. */
  #held = 0;
  /** Memory of a frame that nobody needs any more. */
  #spare = NOTHING;
  /** Where the last frame lies that came in several chunks. */
  #last = NOTHING;
  #error: string | null = null;

  /** `limit`: largest payload, bytes. */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /** What was wrong with the stream; nothing can be read after that. */
  get error(): string | null {
    return this.#error;
  }

  /** Memory that the beginning of a frame takes until its end arrives, bytes. */
  get heldBytes(): number {
    return this.#buffer.length;
  }

  /** Allows payloads up to `limit` from the next header on. */
  setLimit(limit: number): void {
    this.#limit = limit;
  }

  /** Adds what one read brought. Call when `next` has returned null; the chunk must not change. */
  push(chunk: Uint8Array): void {
    assert(
      this.#at === this.#chunk.length || this.#error !== null,
      'frames left in the last chunk',
    );
    this.#chunk = chunk as Uint8Array<ArrayBuffer>;
    this.#at = 0;
  }

  /** The payload of the next whole frame; null when none is whole. It may be a view of what was pushed. */
  next(): Uint8Array | null {
    if (this.#error !== null) return null;
    this.#last = NOTHING;
    const left = this.#chunk.length - this.#at;
    if (this.#held === 0 && left >= HEADER_BYTES) {
      const length = this.#lengthIn(this.#chunk, this.#at);
      if (length === 0) return null;
      if (left - HEADER_BYTES >= length) {
        const from = this.#at + HEADER_BYTES;
        this.#at = from + length;
        return this.#chunk.subarray(from, this.#at);
      }
    }
    return this.#nextAcross();
  }

  /** A frame that comes in several chunks. */
  #nextAcross(): Uint8Array | null {
    if (!this.#holdsUpTo(HEADER_BYTES)) return null;
    const length = this.#lengthIn(this.#buffer, 0);
    if (length === 0 || !this.#holdsUpTo(HEADER_BYTES + length)) return null;
    const frame = this.#buffer;
    this.#buffer = NOTHING;
    this.#held = 0;
    this.#last = frame;
    return frame.subarray(HEADER_BYTES, HEADER_BYTES + length);
  }

  /** Nobody needs the last frame any more. Its memory serves the next one: a file has thousands of the same length. */
  reuse(): void {
    this.#spare = this.#last;
  }

  /** Copies what has come of the frame's first `end` bytes. True if these are complete. */
  #holdsUpTo(end: number): boolean {
    const from = this.#at;
    this.#at = Math.min(this.#chunk.length, from + Math.max(0, end - this.#held));
    const held = this.#held + this.#at - from;
    if (held > this.#buffer.length) {
      const fits = this.#spare.length >= end && this.#spare.length < 2 * end;
      const buffer = fits ? this.#spare : new Uint8Array(Math.min(end, 2 * held));
      if (fits) this.#spare = NOTHING;
      buffer.set(this.#buffer.subarray(0, this.#held));
      this.#buffer = buffer;
    }
    this.#buffer.set(this.#chunk.subarray(from, this.#at), this.#held);
    this.#held = held;
    return held >= end;
  }

  /** The checked length in a header; 0 with the error set if it is not one. */
  #lengthIn(bytes: Uint8Array, at: number): number {
    const byte = (i: number): number => bytes[at + i] as number;
    const length = byte(0) * 0x100_0000 + ((byte(1) << 16) | (byte(2) << 8) | byte(3));
    if (length > 0 && length <= this.#limit) return length;
    this.#error = length === 0 ? 'empty frame' : `frame of ${length} bytes`;
    return 0;
  }
}
