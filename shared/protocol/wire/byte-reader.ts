/**
 * Bounds-checked reader for untrusted frames. The first error is sticky and all later reads return zero or empty, so a
 * decoder is straight-line code that checks `error` once. It never throws, and returned bytes never alias the frame's
 * memory.
 */
import { PEER_ID_MAX } from '../../model.ts';
import { KEY_BYTES, readKey } from './key.ts';
import { readUuid, UUID_BYTES } from './uuid.ts';

const NOTHING = new Uint8Array(0);

/**
 * The reader copies the frame in blocks of this size and returns views into them. Blocks are small enough that one
 * retained message does not pin a whole frame or socket buffer, and large enough that copies are rare.
 */
const BLOCK_BYTES = 8 * 1024;

/** 2^21: the high half of an integer of at most 53 bits stays below. */
const HIGH_LIMIT = 0x20_0000;

/** One pass over one frame. */
export class ByteReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;
  #error: string | null = null;
  /** A copy of the part of the frame that begins at `#blockFrom`. */
  #block = NOTHING;
  #blockFrom = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  /** The first error; null if there is none. */
  get error(): string | null {
    return this.#error;
  }

  /** The offset of the next byte. */
  get at(): number {
    return this.#at;
  }

  /** Bytes not read yet; 0 after an error. */
  get remaining(): number {
    return this.#error === null ? this.#bytes.length - this.#at : 0;
  }

  /** Records an error, unless one is already recorded. */
  fail(error: string): void {
    this.#error ??= error;
  }

  /** Fails if unread bytes remain. */
  end(): void {
    if (this.remaining > 0) this.fail('trailing bytes');
  }

  /** The next byte, which stays unread. */
  peek(): number {
    return this.#has(1) ? (this.#bytes[this.#at] as number) : 0;
  }

  skip(length: number): void {
    if (this.#has(length)) this.#at += length;
  }

  u8(): number {
    return this.#has(1) ? (this.#bytes[this.#at++] as number) : 0;
  }

  u16(): number {
    if (!this.#has(2)) return 0;
    const value = this.#view.getUint16(this.#at);
    this.#at += 2;
    return value;
  }

  u32(): number {
    if (!this.#has(4)) return 0;
    const value = this.#view.getUint32(this.#at);
    this.#at += 4;
    return value;
  }

  /** An integer from 0 to 2^53-1, in 8 bytes. */
  u53(): number {
    if (!this.#has(8)) return 0;
    const high = this.#view.getUint32(this.#at);
    const low = this.#view.getUint32(this.#at + 4);
    this.#at += 8;
    if (high >= HIGH_LIMIT) this.fail('integer beyond 2^53');
    return high * 0x1_0000_0000 + low;
  }

  /** A finite, non-negative number. */
  f64(): number {
    if (!this.#has(8)) return 0;
    const value = this.#view.getFloat64(this.#at);
    this.#at += 8;
    if (value >= 0 && value < Infinity) return value;
    this.fail('number out of range');
    return 0;
  }

  /** 0 or 1. */
  flag(): boolean {
    const value = this.u8();
    if (value > 1) this.fail('flag is neither 0 nor 1');
    return value === 1;
  }

  /** A peer id, 1 … 2^31-1. */
  peer(): number {
    const id = this.u32();
    if (id < 1 || id > PEER_ID_MAX) this.fail('peer id out of range');
    return id;
  }

  /** A peer id, or 0. */
  peerOrZero(): number {
    const id = this.u32();
    if (id > PEER_ID_MAX) this.fail('peer id out of range');
    return id;
  }

  /** A message id as text. */
  uuid(): string {
    if (!this.#has(UUID_BYTES)) return '';
    const text = readUuid(this.#bytes, this.#at);
    this.#at += UUID_BYTES;
    if (text === null) this.fail('message id is not a version 7 UUID');
    return text ?? '';
  }

  /** An identity key as text. */
  key(): string {
    if (!this.#has(KEY_BYTES)) return '';
    this.#at += KEY_BYTES;
    return readKey(this.#bytes, this.#at - KEY_BYTES);
  }

  /** The next `length` bytes, as a view into a copied block that adjacent fields share. */
  bytes(length: number): Uint8Array {
    if (!this.#has(length)) return NOTHING;
    if (this.#at + length > this.#blockFrom + this.#block.length) this.#nextBlock(length);
    const from = this.#at - this.#blockFrom;
    this.#at += length;
    return this.#block.subarray(from, from + length);
  }

  /** Copies the next bytes into `target`, from offset `from` up to `to`. */
  copyInto(target: Uint8Array, from: number, to: number): void {
    if (!this.#has(to - from)) return;
    target.set(this.#bytes.subarray(this.#at, this.#at + to - from), from);
    this.#at += to - from;
  }

  /**
   * Validates an item count against the remaining bytes before anything is allocated; `each` is an item's minimum size.
   * Returns 0 after an error.
   */
  count(items: number, each: number): number {
    if (items * each > this.remaining) this.fail('count exceeds the frame');
    return this.#error === null ? items : 0;
  }

  /** Copies the next block: `BLOCK_BYTES`, less at the end of the frame, or more for one large field. */
  #nextBlock(length: number): void {
    this.#blockFrom = this.#at;
    // `slice` of a Buffer would not copy.
    this.#block = new Uint8Array(
      this.#bytes.subarray(this.#at, this.#at + Math.max(length, BLOCK_BYTES)),
    );
  }

  #has(length: number): boolean {
    if (this.#error !== null) return false;
    if (this.#at + length <= this.#bytes.length) return true;
    this.#error = 'frame too short';
    return false;
  }
}

/** Decodes all of `bytes` with `read`. Null if they are malformed, or if any are left over. */
export function decodeWhole<T>(bytes: Uint8Array, read: (r: ByteReader) => T): T | null {
  const r = new ByteReader(bytes);
  const value = read(r);
  r.end();
  return r.error === null ? value : null;
}
