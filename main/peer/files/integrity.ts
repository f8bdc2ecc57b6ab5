/** Reads stored pieces, and checks them against the digest of their file. */
import { subtle } from 'node:crypto';
import { open } from 'node:fs/promises';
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

/** A file's size, and the digests of its pieces one behind the other. */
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
  return bytesEqual(await hashOf(bytes), digest);
}

/** Hashes on the thread pool, so that no message waits for it. */
async function hashOf(bytes: Uint8Array): Promise<Uint8Array> {
  return new Uint8Array(await subtle.digest('SHA-256', bytes));
}

/** Unchecked bytes of a piece, in `memory`: fewer if the file is truncated, none on a bad sector. Throws on other errors. */
export async function readPieceAt(
  path: string,
  size: number,
  piece: number,
  memory: Uint8Array = Buffer.alloc(pieceBytes(size, piece)),
): Promise<Uint8Array> {
  const file = await open(path, 'r');
  try {
    const { bytesRead } = await file.read(memory, 0, pieceBytes(size, piece), piece * PIECE_BYTES);
    return memory.subarray(0, bytesRead);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') return memory.subarray(0, 0);
    throw error;
  } finally {
    await file.close();
  }
}

/** The digests of the pieces as the disk has them now. */
export async function hashPieces(path: string, size: number): Promise<Uint8Array> {
  const memory = Buffer.alloc(Math.min(size, PIECE_BYTES));
  const list = Buffer.alloc(pieceCount(size) * DIGEST_BYTES);
  for (let piece = 0; piece < pieceCount(size); piece++) {
    list.set(await hashOf(await readPieceAt(path, size, piece, memory)), piece * DIGEST_BYTES);
  }
  return list;
}

/** The pieces that are missing or damaged on disk. */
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
