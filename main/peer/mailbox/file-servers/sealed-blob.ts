/**
 * A sealed blob is a sequence of parts, each stored on a file server under its own SHA-256. They are encrypted with
 * ChaCha20-Poly1305 in the STREAM construction, with the nonces of age: the part's index in 11 bytes, then 1 for the last part.
 *
 *     part = seal(length 4 · content · zeros), padded to 1 KiB more than a power of two, from 16 KiB to 1 MiB
 *
 * Sealing is deterministic, so every holder of a file makes the same parts. A key must therefore never seal two different contents.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { assert } from '../../../../shared/assert.ts';
import { FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { bytesOfHex } from '../../bytes.ts';

/** Any change of the format needs a new label, or nonces would repeat. */
const FILE_KEY_LABEL = 'lockstep file blob 1: parts of 1 MiB, padded to 2^n + 1 KiB';
export const BLOB_KEY_BYTES = 32;
const LENGTH_BYTES = 4;
const TAG_BYTES = 16;
/** Room for the length, the tag, and a file's manifest. */
const HEADROOM_BYTES = 1024;
const SMALLEST_BYTES = 16 * 1024;
export const PART_BYTES_MAX = FILE_CHUNK_BYTES + HEADROOM_BYTES;

export interface PartPosition {
  readonly index: number;
  readonly isLast: boolean;
}

/** Salt and digest are in the file's record, which every released app erases when the message is deleted. */
export function fileKeyOf(file: {
  readonly salt: Uint8Array;
  readonly digest: string;
}): Uint8Array {
  return hkdf(
    sha256,
    file.salt,
    bytesOfHex(file.digest),
    encodeUtf8(FILE_KEY_LABEL),
    BLOB_KEY_BYTES,
  );
}

function nonceOf({ index, isLast }: PartPosition): Uint8Array {
  const nonce = new Uint8Array(12);
  new DataView(nonce.buffer).setUint32(7, index);
  nonce[11] = Number(isLast);
  return nonce;
}

export function sealPart(key: Uint8Array, position: PartPosition, content: Uint8Array): Uint8Array {
  let size = SMALLEST_BYTES;
  while (size + HEADROOM_BYTES < LENGTH_BYTES + content.length + TAG_BYTES) size *= 2;
  assert(size <= FILE_CHUNK_BYTES, 'the content fits a part');
  const part = new Uint8Array(size + HEADROOM_BYTES);
  new DataView(part.buffer).setUint32(0, content.length);
  part.set(content, LENGTH_BYTES);
  return chacha20poly1305(key, nonceOf(position)).encrypt(part.subarray(0, -TAG_BYTES), part);
}

/** Null unless the part was sealed with this key for this position. */
export function openPart(
  key: Uint8Array,
  position: PartPosition,
  part: Uint8Array,
): Uint8Array | null {
  try {
    const r = new ByteReader(chacha20poly1305(key, nonceOf(position)).decrypt(part));
    const content = r.bytes(r.u32());
    return r.error === null ? content : null;
  } catch {
    return null;
  }
}
