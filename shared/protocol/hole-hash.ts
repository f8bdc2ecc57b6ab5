/**
 * The hash of a *hole*: the placeholder for a final entry that damage has cost a disk (../holes/holes.ts). The lost entry's hash and epoch
 * are unknown, so a hole never shows that two logs differ.
 */
import { bytesEqual, type Seq } from './types.ts';
import { HASH_BYTES } from './wire/entry-codec.ts';

/** No SHA-256 begins with this many zeros. */
const ZERO_BYTES = 24;

export function holeHashAt(seq: Seq): Uint8Array {
  const hash = new Uint8Array(HASH_BYTES);
  new DataView(hash.buffer).setBigUint64(ZERO_BYTES, BigInt(seq));
  return hash;
}

export function isHoleHash(hash: Uint8Array | undefined): boolean {
  if (hash === undefined) return false;
  for (let at = 0; at < ZERO_BYTES; at++) if (hash[at] !== 0) return false;
  return hash.some((byte) => byte !== 0);
}

/** Whether two logs' hashes at one seq show different histories. An unknown hash shows nothing. */
export function hashesDiffer(a: Uint8Array | undefined, b: Uint8Array): boolean {
  return a !== undefined && !bytesEqual(a, b) && !isHoleHash(a) && !isHoleHash(b);
}
