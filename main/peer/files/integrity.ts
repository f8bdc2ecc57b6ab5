/** Reads stored chunks, and verifies them against their file's manifest. */
import { crypto } from '#platform/crypto';
import { files } from '#platform/files';
import {
  DIGEST_BYTES,
  fileDigest,
  PIECE_BYTES,
  pieceBytes,
  pieceCount,
} from '../../../shared/files/pieces.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { hexOf } from '../bytes.ts';
import { sha256 } from '../keys/identity.ts';
import { fileErrorCode } from './file-error.ts';

/** A file's size and its concatenated chunk digests. */
export interface Manifest {
  readonly size: number;
  readonly list: Uint8Array;
}

export function isManifestOf(digest: string, { list, size }: Manifest): boolean {
  return hexOf(fileDigest(sha256, size, list)) === digest;
}

export async function isPiece(
  { list, size }: Manifest,
  piece: number,
  bytes: Uint8Array,
): Promise<boolean> {
  if (bytes.length !== pieceBytes(size, piece)) return false;
  const digest = list.subarray(piece * DIGEST_BYTES, (piece + 1) * DIGEST_BYTES);
  return bytesEqual(await crypto.sha256Async(bytes), digest);
}

/**
 * Reads a chunk into `memory`, unverified: short if the file is truncated, empty on a bad sector. Throws on other
 * errors.
 */
export async function readPieceAt(
  path: string,
  size: number,
  piece: number,
  memory: Uint8Array = new Uint8Array(pieceBytes(size, piece)),
): Promise<Uint8Array> {
  const file = await files.open(path, 'read');
  try {
    const bytesRead = await file.read(
      memory.subarray(0, pieceBytes(size, piece)),
      piece * PIECE_BYTES,
    );
    return memory.subarray(0, bytesRead);
  } catch (error) {
    if (fileErrorCode(error) === 'EIO') return memory.subarray(0, 0);
    throw error;
  } finally {
    await file.close();
  }
}

/** Computes the chunk digests from the bytes on disk. */
export async function hashPieces(path: string, size: number): Promise<Uint8Array> {
  const memory = new Uint8Array(Math.min(size, PIECE_BYTES));
  const list = new Uint8Array(pieceCount(size) * DIGEST_BYTES);
  for (let piece = 0; piece < pieceCount(size); piece++) {
    list.set(
      await crypto.sha256Async(await readPieceAt(path, size, piece, memory)),
      piece * DIGEST_BYTES,
    );
  }
  return list;
}

/** The chunks that are missing or damaged on disk. */
export async function badPieces(path: string, { list, size }: Manifest): Promise<Set<number>> {
  const found = await hashPieces(path, size);
  const digestIn = (digests: Uint8Array, piece: number): Uint8Array =>
    digests.subarray(piece * DIGEST_BYTES, (piece + 1) * DIGEST_BYTES);
  const bad = allPieces(size);
  for (const piece of bad) {
    if (bytesEqual(digestIn(found, piece), digestIn(list, piece))) bad.delete(piece);
  }
  return bad;
}

export function allPieces(size: number): Set<number> {
  return new Set(Array.from({ length: pieceCount(size) }, (_, piece) => piece));
}
