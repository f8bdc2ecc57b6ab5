/**
 * Files are transferred in chunks, each verified on its own, so any peer can serve any chunk. A record holds one file
 * digest, which covers the size and the manifest: the list of chunk digests.
 */
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Sha256 } from '../protocol/wire/entry-codec.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';

export const FILE_CHUNK_BYTES = 1024 * 1024;
export const DIGEST_BYTES = 32;
/** At this size the manifest takes 128 KiB. */
export const FILE_BYTES_MAX = 4 * 1024 ** 3;
/**
 * The largest file that is transferred automatically over a metered connection. Also the largest picture or voice message
 * that is downloaded automatically when its row is visible.
 */
export const SMALL_FILE_BYTES_MAX = 10 * 1024 * 1024;

/** Domain separation for the file digest. */
const PURPOSE = encodeUtf8('lockstep file');

/** An empty file has no chunks. */
export function fileChunkCount(size: number): number {
  return Math.ceil(size / FILE_CHUNK_BYTES);
}

/** The length of a chunk; only the last one can be short. */
export function fileChunkLength(size: number, chunkIndex: number): number {
  return Math.min(FILE_CHUNK_BYTES, size - chunkIndex * FILE_CHUNK_BYTES);
}

/** The digest that identifies a file. `digests` is the concatenation of its chunk digests. */
export function fileDigest(sha256: Sha256, size: number, digests: Uint8Array): Uint8Array {
  const w = new ByteWriter();
  w.bytes(PURPOSE);
  w.u53(size);
  w.bytes(digests);
  return sha256(w.take());
}
