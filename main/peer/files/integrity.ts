/** Reads stored chunks, and verifies them against their file's manifest. */
import { crypto } from '#platform/crypto';
import { files } from '#platform/files';
import {
  DIGEST_BYTES,
  fileDigest,
  FILE_CHUNK_BYTES,
  fileChunkLength,
  fileChunkCount,
} from '../../../shared/files/chunks.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { hexOf } from '../../util/bytes.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import { sha256 } from '../keys/identity.ts';

/** A file's size and its concatenated chunk digests. */
export interface Manifest {
  readonly size: number;
  readonly chunkDigests: Uint8Array;
}

export function isManifestOf(digest: string, { chunkDigests, size }: Manifest): boolean {
  return hexOf(fileDigest(sha256, size, chunkDigests)) === digest;
}

export async function isValidChunk(
  { chunkDigests, size }: Manifest,
  chunkIndex: number,
  bytes: Uint8Array,
): Promise<boolean> {
  if (bytes.length !== fileChunkLength(size, chunkIndex)) return false;
  return bytesEqual(await crypto.sha256Async(bytes), chunkDigestIn(chunkDigests, chunkIndex));
}

function chunkDigestIn(list: Uint8Array, chunkIndex: number): Uint8Array {
  return list.subarray(chunkIndex * DIGEST_BYTES, (chunkIndex + 1) * DIGEST_BYTES);
}

/**
 * Reads a chunk into `buffer`, unverified: short if the file is truncated, empty on a bad sector. Throws on other
 * errors.
 */
export async function readChunkAt(
  path: string,
  size: number,
  chunkIndex: number,
  buffer: Uint8Array = new Uint8Array(fileChunkLength(size, chunkIndex)),
): Promise<Uint8Array> {
  const file = await files.open(path, 'read');
  try {
    const into = buffer.subarray(0, fileChunkLength(size, chunkIndex));
    return buffer.subarray(0, await file.read(into, chunkIndex * FILE_CHUNK_BYTES));
  } catch (error) {
    if (fileErrorCode(error) === 'EIO') return buffer.subarray(0, 0);
    throw error;
  } finally {
    await file.close();
  }
}

/** Computes the chunk digests from the bytes on disk. */
export async function hashChunks(path: string, size: number): Promise<Uint8Array> {
  const buffer = new Uint8Array(Math.min(size, FILE_CHUNK_BYTES));
  const list = new Uint8Array(fileChunkCount(size) * DIGEST_BYTES);
  for (let chunkIndex = 0; chunkIndex < fileChunkCount(size); chunkIndex++) {
    const chunk = await readChunkAt(path, size, chunkIndex, buffer);
    list.set(await crypto.sha256Async(chunk), chunkIndex * DIGEST_BYTES);
  }
  return list;
}

/** The chunks that are missing or damaged on disk. */
export async function badChunks(
  path: string,
  { chunkDigests, size }: Manifest,
): Promise<Set<number>> {
  const found = await hashChunks(path, size);
  const bad = allChunks(size);
  for (const chunkIndex of bad) {
    if (bytesEqual(chunkDigestIn(found, chunkIndex), chunkDigestIn(chunkDigests, chunkIndex)))
      bad.delete(chunkIndex);
  }
  return bad;
}

export function allChunks(size: number): Set<number> {
  return new Set(Array.from({ length: fileChunkCount(size) }, (_, chunkIndex) => chunkIndex));
}
