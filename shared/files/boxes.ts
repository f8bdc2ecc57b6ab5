/** Boxes of the ISO base media file format: the container of MP4, MOV, HEIC and AVIF. */
import {
  type ByteSource,
  hasSignature,
  latin1At,
  latin1Bytes,
  readRange,
  viewOf,
} from './bytes.ts';

export interface Box {
  readonly type: string;
  readonly at: number;
  /** The offset of the payload, after the header. */
  readonly body: number;
  readonly end: number;
}

/** Limit on sibling boxes. A fragmented recording has two per fragment. */
const BOXES_MAX = 200_000;
/** Largest `moov` or `meta` box that is read into memory. */
const LOADED_BYTES_MAX = 128 * 1024 * 1024;
const HEADER_BYTES_MAX = 16;
/** Small boxes that follow each other share one read. */
const READ_AHEAD_BYTES = 4096;

/** Whether a file begins with an ISO BMFF box. Old QuickTime files have no `ftyp` box. */
export function isBoxed(head: Uint8Array): boolean {
  const type = latin1At(head, 4, 4);
  // Requiring a zero byte in the size field rules out plain text files.
  return type === 'ftyp' || (head[0] === 0 && /^(?:moov|mdat|wide|free|skip|pnot)$/.test(type));
}

/** The major brand, and the compatible ones. */
export function brandsOf(head: Uint8Array): readonly string[] {
  if (!hasSignature(head, 4, 'ftyp')) return [];
  const length = Math.min(viewOf(head).getUint32(0), 256) - 8;
  return (latin1At(head, 8, length).match(/.{4}/gs) ?? []).toSpliced(1, 1);
}

/** Parses a box header; null if it is invalid. The box may claim to extend past `limit`. */
function boxOf(header: Uint8Array, at: number, limit: number): Box | null {
  const type = latin1At(header, 4, 4);
  if (at + 8 > limit || header.length < 8) return null;
  const size = viewOf(header).getUint32(0);
  if (size === 0) return { type, at, body: at + 8, end: limit };
  if (size !== 1) return size < 8 ? null : { type, at, body: at + 8, end: at + size };
  const large = header.length < 16 ? 0 : uintAt(header, 8, 8);
  return large < 16 || at + 16 > limit ? null : { type, at, body: at + 16, end: at + large };
}

/** A big-endian number of any width. */
export function uintAt(bytes: Uint8Array, at: number, width: number): number {
  if (at + width > bytes.length) throw new RangeError('a number ends past its box');
  let value = 0;
  for (let i = 0; i < width; i++) value = value * 256 + (bytes[at + i] as number);
  return value;
}

/** The boxes in `parent`, after `skip` bytes of its own fields. Throws a RangeError if they don't fill it. */
export function childrenOf(bytes: Uint8Array, parent: Box, skip = 0): readonly Box[] {
  const boxes: Box[] = [];
  // QuickTime may end a list with four zero bytes.
  for (let at = parent.body + skip; at + 8 <= parent.end;) {
    const box = boxOf(bytes.subarray(at, at + HEADER_BYTES_MAX), at, parent.end);
    if (box === null || box.end > parent.end || boxes.length === BOXES_MAX) {
      throw new RangeError('malformed box');
    }
    boxes.push(box);
    at = box.end;
  }
  return boxes;
}

/** The first box at this path of types below `parent`. */
export function findBox(bytes: Uint8Array, parent: Box, ...path: readonly string[]): Box | null {
  let box: Box | null = parent;
  for (const wanted of path) {
    box = box && (childrenOf(bytes, box).find(({ type }) => type === wanted) ?? null);
  }
  return box;
}

/** The top-level boxes, up to the first invalid header. The last one may be truncated. */
export async function topBoxesOf(source: ByteSource): Promise<readonly Box[]> {
  const boxes: Box[] = [];
  let ahead: Uint8Array = new Uint8Array(0);
  for (let at = 0; at < source.size && boxes.length < BOXES_MAX;) {
    if (ahead.length < HEADER_BYTES_MAX) ahead = await readRange(source, at, READ_AHEAD_BYTES);
    const box = boxOf(ahead, at, source.size);
    if (box === null || !/^[ -~©]{4}$/.test(box.type)) break;
    boxes.push(box);
    ahead = ahead.subarray(box.end - at);
    at = box.end;
  }
  return boxes;
}

/** A box in memory, with offsets from its own first byte. */
export interface LoadedBox {
  readonly bytes: Uint8Array;
  readonly root: Box;
}

/** Null if the box is truncated or too large. */
export async function loadBox(source: ByteSource, box: Box): Promise<LoadedBox | null> {
  const end = box.end - box.at;
  if (box.end > source.size || end > LOADED_BYTES_MAX) return null;
  const bytes = await readRange(source, box.at, end);
  return { bytes, root: { type: box.type, at: 0, body: box.body - box.at, end } };
}

/** The type of padding, which every reader skips. */
export const FREE = latin1Bytes('free');

/** Turns a box into padding of the same size. */
export function blankBox(bytes: Uint8Array, box: Box): void {
  bytes.set(FREE, box.at + 4);
  bytes.fill(0, box.body, box.end);
}
