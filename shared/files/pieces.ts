/**
 * A file goes from peer to peer in pieces, and each is checked alone, whoever sends it. The record of a file has one digest:
 * that of the list of the digests of its pieces.
 */
import type { Sha256 } from '../record/record.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';

export const PIECE_BYTES = 1024 * 1024;
export const DIGEST_BYTES = 32;
/** With this many bytes the list of digests takes 128 KiB. */
export const FILE_BYTES_MAX = 4 * 1024 ** 3;

/** Tells this digest from those of other things. */
const PURPOSE = encodeUtf8('lockstep file');

/** How many pieces a file of this size has. An empty one has none. */
export function pieceCount(size: number): number {
  return Math.ceil(size / PIECE_BYTES);
}

/** Bytes of one piece; the last one is shorter. */
export function pieceBytes(size: number, piece: number): number {
  return Math.min(PIECE_BYTES, size - piece * PIECE_BYTES);
}

/** The digest by which a file is known; `digests` are those of its pieces, one behind the other. */
export function fileDigest(sha256: Sha256, size: number, digests: Uint8Array): Uint8Array {
  const w = new ByteWriter();
  w.bytes(PURPOSE);
  w.u53(size);
  w.bytes(digests);
  return sha256(w.take());
}
