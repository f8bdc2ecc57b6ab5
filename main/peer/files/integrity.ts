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
  readonly list: Uint8Array;
}

export function isManifestOf(digest: string, { list, size }: Manifest): boolean {
  return hexOf(fileDigest(sha256, size, list)) === digest;
}

export async function isValidChunk(
  { list, size }: Manifest,
  piece: number,
  bytes: Uint8Array,
): Promise<boolean> {
  if (bytes.length !== fileChunkLength(size, piece)) return false;
  return bytesEqual(await crypto.sha256Async(bytes), chunkDigestIn(list, piece));
}

function chunkDigestIn(list: Uint8Array, piece: number): Uint8Array {
  return list.subarray(piece * DIGEST_BYTES, (piece + 1) * DIGEST_BYTES);
}

/**
 * Reads a chunk into `buffer`, unverified: short if the file is truncated, empty on a bad sector. Throws on other
 * errors.
 */
export async function readChunkAt(
  path: string,
  size: number,
  piece: number,
  buffer: Uint8Array = new Uint8Array(fileChunkLength(size, piece)),
): Promise<Uint8Array> {
  const file = await files.open(path, 'read');
  try {
    const into = buffer.subarray(0, fileChunkLength(size, piece));
    return buffer.subarray(0, await file.read(into, piece * FILE_CHUNK_BYTES));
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
  for (let piece = 0; piece < fileChunkCount(size); piece++) {
    const chunk = await readChunkAt(path, size, piece, buffer);
    list.set(await crypto.sha256Async(chunk), piece * DIGEST_BYTES);
  }
  return list;
}

/** The chunks that are missing or damaged on disk. */
export async function badChunks(path: string, { list, size }: Manifest): Promise<Set<number>> {
  const found = await hashChunks(path, size);
  const bad = allChunks(size);
  for (const piece of bad) {
    if (bytesEqual(chunkDigestIn(found, piece), chunkDigestIn(list, piece))) bad.delete(piece);
  }
  return bad;
}

export function allChunks(size: number): Set<number> {
  return new Set(Array.from({ length: fileChunkCount(size) }, (_, piece) => piece));
}
