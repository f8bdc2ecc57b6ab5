/**
 * A sealed blob is a sequence of parts, each stored on a file server under its own SHA-256. They are encrypted with
 * ChaCha20-Poly1305 in the STREAM construction, with the nonces of age: the part's index in 11 bytes, then 1 for the last part.
 *
 *     part = seal(length 4 · content · zeros), padded to 1 KiB more than a power of two, from 16 KiB (later parts: 512 KiB) to 1 MiB
 *
 * Only a first part whose manifest needs the room has 4 KiB more than 1 MiB.
 *
 * Sealing is deterministic, so every holder of a file makes the same parts. A key must therefore never seal two different contents.
 */
import { crypto, type Aead } from '#platform/crypto';
import { FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { assert } from '../../../../shared/util/assert.ts';
import { bytesOfHex } from '../../../util/bytes.ts';
import type { SentFile } from '../../files/file-index.ts';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';

/** The version fixes part size and padding. Any change of the format needs a new label, or nonces would repeat. */
const FILE_KEY_LABEL = 'lockstep file blob 1';
export const BLOB_KEY_BYTES = 32;
const LENGTH_BYTES = 4;
const TAG_BYTES = 16;
/** Room for the length, the tag, and the manifest of up to 31 chunks. */
const HEADROOM_BYTES = 1024;
const SMALLEST_BYTES = 16 * 1024;
export const SEALED_PART_BYTES_MAX = FILE_CHUNK_BYTES + 4 * HEADROOM_BYTES;
export const PART_CONTENT_BYTES_MAX = SEALED_PART_BYTES_MAX - LENGTH_BYTES - TAG_BYTES;

export interface PartPosition {
  readonly index: number;
  readonly isLast: boolean;
}

/**
 * Derives a file's blob key with HKDF. The salt and the digest are in the file's record, which every member erases when the message
 * is deleted. Including the message id keeps a member from referring to the same blob in another message, and so getting it deleted.
 */
export function fileKeyOf({
  digest,
  message,
  salt,
}: Pick<SentFile, 'digest' | 'message' | 'salt'>): Uint8Array {
  const info = encodeUtf8(`${FILE_KEY_LABEL} ${message}`);
  return hkdf(sha256, salt, bytesOfHex(digest), info, BLOB_KEY_BYTES);
}

function cipherOf(key: Uint8Array, { index, isLast }: PartPosition): Aead {
  const nonce = new Uint8Array(12);
  new DataView(nonce.buffer).setUint32(7, index);
  nonce[11] = Number(isLast);
  return (crypto.chacha20poly1305 ?? chacha20poly1305)(key, nonce);
}

export function sealPart(key: Uint8Array, position: PartPosition, content: Uint8Array): Uint8Array {
  let size = position.index === 0 ? SMALLEST_BYTES : FILE_CHUNK_BYTES / 2;
  const needed = LENGTH_BYTES + content.length + TAG_BYTES;
  assert(needed <= SEALED_PART_BYTES_MAX, 'the content fits a part');
  while (size + HEADROOM_BYTES < needed) size *= 2;
  const part = new Uint8Array(Math.min(size + HEADROOM_BYTES, SEALED_PART_BYTES_MAX));
  new DataView(part.buffer).setUint32(0, content.length);
  part.set(content, LENGTH_BYTES);
  return cipherOf(key, position).encrypt(part.subarray(0, -TAG_BYTES), part);
}

/** Decrypts in place. Null unless the part was sealed with this key for this position. */
export function openPart(
  key: Uint8Array,
  position: PartPosition,
  part: Uint8Array,
): Uint8Array | null {
  try {
    const r = new ByteReader(cipherOf(key, position).decrypt(part, part.subarray(0, -TAG_BYTES)));
    const content = r.bytes(r.u32());
    return r.error === null ? content : null;
  } catch {
    return null;
  }
}
