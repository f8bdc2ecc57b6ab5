/**
 * The file transfer protocol: frames of the subprotocol `files`.
 *
 *     FIND 1 · digest 32                                    asks which chunks a peer has
 *     HAVE 2 · digest 32 · chunk bitmap                     the reply; also sent when a file becomes complete or incomplete
 *     WANT 3 · digest 32 · chunk 4 · from 4 · length 4      requests a range of a chunk or of the manifest
 *     PART 4 · digest 32 · chunk 4 · from 4 · bytes         the reply; empty if the data is gone
 */
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { FILE_BYTES_MAX, FILE_CHUNK_BYTES, fileChunkCount } from './chunks.ts';

/** The chunk index that denotes the manifest: the list of all chunk digests. */
export const MANIFEST_INDEX = 0xffff_ffff;
/** The most bytes that one WANT requests. */
export const PART_BYTES_MAX = 64 * 1024;

const BITMAP_BYTES_MAX = fileChunkCount(FILE_BYTES_MAX) / 8;

export type FileFrame =
  | { readonly kind: 'find'; readonly digest: string }
  | { readonly kind: 'have'; readonly digest: string; readonly bitmap: Uint8Array }
  | {
      readonly kind: 'want';
      readonly digest: string;
      readonly chunkIndex: number;
      readonly from: number;
      readonly length: number;
    }
  | {
      readonly kind: 'part';
      readonly digest: string;
      readonly chunkIndex: number;
      readonly from: number;
      readonly bytes: Uint8Array;
    };

const KINDS = ['', 'find', 'have', 'want', 'part'] as const;

/** Reused, because a file takes thousands of frames. */
const w = new ByteWriter();

/** The bytes are valid until the next call. */
export function encodeFileFrame(frame: FileFrame): Uint8Array {
  w.reset();
  w.u8(KINDS.indexOf(frame.kind));
  w.key(frame.digest);
  if (frame.kind === 'have') w.bytes(frame.bitmap);
  if (frame.kind === 'want' || frame.kind === 'part') {
    w.u32(frame.chunkIndex);
    w.u32(frame.from);
  }
  if (frame.kind === 'want') w.u32(frame.length);
  if (frame.kind === 'part') w.bytes(frame.bytes);
  return w.peek();
}

/** Null if malformed. A PART's bytes are a view into `bytes`, to avoid thousands of copies per file. */
export function decodeFileFrame(bytes: Uint8Array): FileFrame | null {
  const r = new ByteReader(bytes);
  const frame = readFrame(r, bytes);
  if (frame?.kind !== 'part') r.end();
  return r.error === null ? frame : null;
}

function readFrame(r: ByteReader, bytes: Uint8Array): FileFrame | null {
  const kind = KINDS[r.u8()] ?? '';
  const digest = r.key();
  switch (kind) {
    case '':
      return null;
    case 'find':
      return { kind, digest };
    case 'have':
      if (r.remaining > BITMAP_BYTES_MAX) r.fail('too many chunks');
      return { kind, digest, bitmap: r.bytes(r.remaining) };
    case 'want': {
      const chunkIndex = r.u32();
      const from = r.u32();
      const length = r.u32();
      if (from + length > FILE_CHUNK_BYTES || length > PART_BYTES_MAX)
        r.fail('the part is too large');
      if (length === 0) r.fail('the requested range is empty');
      return { kind, digest, chunkIndex, from, length };
    }
    case 'part': {
      const chunkIndex = r.u32();
      const from = r.u32();
      if (r.remaining > PART_BYTES_MAX) r.fail('the part is too large');
      return { kind, digest, chunkIndex, from, bytes: bytes.subarray(bytes.length - r.remaining) };
    }
  }
}

/** The bitmap of the chunks that are present. */
export function chunkBitmapOf(
  count: number,
  isPresent: (chunkIndex: number) => boolean,
): Uint8Array {
  const bits = new Uint8Array(Math.ceil(count / 8));
  for (let chunkIndex = 0; chunkIndex < count; chunkIndex++) {
    if (isPresent(chunkIndex))
      bits[chunkIndex >> 3] = (bits[chunkIndex >> 3] as number) | (1 << (chunkIndex & 7));
  }
  return bits;
}

export function bitmapHas(bits: Uint8Array, chunkIndex: number): boolean {
  return (((bits[chunkIndex >> 3] ?? 0) >> (chunkIndex & 7)) & 1) === 1;
}

/** Whether the bitmap has a chunk that satisfies the predicate. */
export function bitmapHasAny(
  bits: Uint8Array,
  count: number,
  isWanted: (chunkIndex: number) => boolean,
): boolean {
  for (let chunkIndex = 0; chunkIndex < count; chunkIndex++)
    if (bitmapHas(bits, chunkIndex) && isWanted(chunkIndex)) return true;
  return false;
}

/** How many of the first `count` chunks the bitmap has. */
export function bitmapCount(bits: Uint8Array, count: number): number {
  let found = 0;
  for (let chunkIndex = 0; chunkIndex < count; chunkIndex++)
    if (bitmapHas(bits, chunkIndex)) found += 1;
  return found;
}
