/**
 * Length-prefixed framing: a four-byte big-endian length, then the payload. It finds frame boundaries however the
 * stream is split into chunks, and does no I/O.
 */
import { assert } from '../../../../shared/util/assert.ts';
import { FRAME_BYTES_MAX } from '../limits.ts';

export const FRAME_HEADER_BYTES = 4;

const NOTHING = new Uint8Array(0);

/**
 * Writes the header of `frame`, whose payload starts at {@link FRAME_HEADER_BYTES}. Asserts that the payload is neither empty
 * nor too long.
 */
export function writeFrameHeader(frame: Uint8Array): Uint8Array {
  const length = frame.length - FRAME_HEADER_BYTES;
  assert(
    length > 0 && length <= FRAME_BYTES_MAX,
    `a frame of ${length} bytes is within the limits`,
  );
  frame[0] = length >>> 24;
  frame[1] = length >>> 16;
  frame[2] = length >>> 8;
  frame[3] = length;
  return frame;
}

/**
 * Splits a stream into frames. An incomplete frame is copied into one buffer, so that it retains no chunks. The buffer
 * grows with the bytes received, not with the length that the header claims.
 */
export class FrameDecoder {
  #limit: number;
  #chunk = NOTHING;
  #at = 0;
  /** The incomplete frame, header included. */
  #buffer = NOTHING;
  /** Bytes of `#buffer` that are filled. */
  #filledBytes = 0;
  /** A released buffer, for reuse. */
  #spare = NOTHING;
  /** The buffer of the last frame, if that spanned several chunks. */
  #lastFrameBuffer = NOTHING;
  #error: string | null = null;

  /** `limit`: largest payload, bytes. */
  constructor(limit: number) {
    this.#limit = limit;
  }

  /** The framing error, after which nothing more is decoded. */
  get error(): string | null {
    return this.#error;
  }

  /** Memory held for an incomplete frame, bytes. */
  get heldBytes(): number {
    return this.#buffer.length;
  }

  /** Allows payloads up to `limit` from the next header on. */
  setLimit(limit: number): void {
    this.#limit = limit;
  }

  /** Call only after `next` has returned null. The chunk must not change afterwards. */
  push(chunk: Uint8Array): void {
    assert(
      this.#at === this.#chunk.length || this.#error !== null,
      'the previous chunk is fully consumed',
    );
    this.#chunk = chunk as Uint8Array<ArrayBuffer>;
    this.#at = 0;
  }

  /** The payload of the next complete frame, or null. It may be a view of a pushed chunk. */
  next(): Uint8Array | null {
    if (this.#error !== null) return null;
    this.#lastFrameBuffer = NOTHING;
    const left = this.#chunk.length - this.#at;
    if (this.#filledBytes === 0 && left >= FRAME_HEADER_BYTES) {
      const length = this.#lengthIn(this.#chunk, this.#at);
      if (length === 0) return null;
      if (left - FRAME_HEADER_BYTES >= length) {
        const from = this.#at + FRAME_HEADER_BYTES;
        this.#at = from + length;
        return this.#chunk.subarray(from, this.#at);
      }
    }
    return this.#nextSpanningChunks();
  }

  /** Assembles a frame that spans several chunks. */
  #nextSpanningChunks(): Uint8Array | null {
    if (!this.#fillUpTo(FRAME_HEADER_BYTES)) return null;
    const length = this.#lengthIn(this.#buffer, 0);
    if (length === 0 || !this.#fillUpTo(FRAME_HEADER_BYTES + length)) return null;
    const frame = this.#buffer;
    this.#buffer = NOTHING;
    this.#filledBytes = 0;
    this.#lastFrameBuffer = frame;
    return frame.subarray(FRAME_HEADER_BYTES, FRAME_HEADER_BYTES + length);
  }

  /** Releases the last frame's buffer for the next one: a file has thousands of frames of the same length. */
  reuse(): void {
    this.#spare = this.#lastFrameBuffer;
  }

  /** Copies the available part of the frame's first `end` bytes. True if they are complete. */
  #fillUpTo(end: number): boolean {
    const from = this.#at;
    this.#at = Math.min(this.#chunk.length, from + Math.max(0, end - this.#filledBytes));
    const filledBytes = this.#filledBytes + this.#at - from;
    if (filledBytes > this.#buffer.length) {
      const canUseSpare = this.#spare.length >= end && this.#spare.length < 2 * end;
      const buffer = canUseSpare ? this.#spare : new Uint8Array(Math.min(end, 2 * filledBytes));
      if (canUseSpare) this.#spare = NOTHING;
      buffer.set(this.#buffer.subarray(0, this.#filledBytes));
      this.#buffer = buffer;
    }
    this.#buffer.set(this.#chunk.subarray(from, this.#at), this.#filledBytes);
    this.#filledBytes = filledBytes;
    return filledBytes >= end;
  }

  /** The validated length in a header; 0, with the error set, if it is invalid. */
  #lengthIn(bytes: Uint8Array, at: number): number {
    const byte = (i: number): number => bytes[at + i] as number;
    const length = byte(0) * 0x100_0000 + ((byte(1) << 16) | (byte(2) << 8) | byte(3));
    if (length > 0 && length <= this.#limit) return length;
    this.#error = length === 0 ? 'empty frame' : `frame of ${length} bytes`;
    return 0;
  }
}
