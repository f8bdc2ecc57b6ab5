/**
 * A recovery file as a club server stores it. The server reads the header, and can't open `sealed`. Sizes in bytes:
 *
 *     signature 64 · public key 32 · version 8 · invite key 32 · voucher 64 · sealed
 *
 * The signature covers the file's id and all that follows it. The *voucher* ties the file to a recovery invite in the server's own group,
 * whose record the server has anyway: it is that invite's signature over the id and the public key.
 */
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../util/bytes.ts';
import { type Identity, identityFromPrivateKey, sha256, verifySignature } from './identity.ts';

const VERSION_BYTES = 8;
const HEADER_BYTES = 2 * SIGNATURE_BYTES + 2 * KEY_BYTES + VERSION_BYTES;
/** Below nginx's default limit for a body. */
export const STORED_FILE_BYTES_MAX = 520 * 1_024;

/** Keys and the voucher are hex. */
export interface StoredFile {
  readonly publicKey: string;
  readonly version: number;
  readonly invite: string;
  readonly voucher: string;
  readonly sealed: Uint8Array;
}

function vouchedBytes(id: string, publicKey: string): Uint8Array {
  return encodeUtf8(`lockstep recovery voucher\0${id}${publicKey}`);
}

function signedBytes(id: string, rest: Uint8Array): Uint8Array {
  return concatBytes(encodeUtf8(`lockstep recovery file\0${id}`), sha256(rest));
}

export function signVoucher(inviteSecret: Uint8Array, id: string, publicKey: string): string {
  return hexOf(identityFromPrivateKey(inviteSecret).sign(vouchedBytes(id, publicKey)));
}

export function encodeStoredFile(
  id: string,
  { publicKey, sign }: Identity,
  { invite, sealed, version, voucher }: Omit<StoredFile, 'publicKey'>,
): Uint8Array {
  const versionHex = version.toString(16).padStart(2 * VERSION_BYTES, '0');
  const rest = concatBytes(bytesOfHex(publicKey + versionHex + invite + voucher), sealed);
  return concatBytes(sign(signedBytes(id, rest)), rest);
}

/** Verifies nothing. */
export function parseStoredFile(bytes: Uint8Array): StoredFile {
  let at = SIGNATURE_BYTES;
  const next = (length: number): string => hexOf(bytes.subarray(at, (at += length)));
  return {
    publicKey: next(KEY_BYTES),
    version: Number.parseInt(next(VERSION_BYTES), 16),
    invite: next(KEY_BYTES),
    voucher: next(SIGNATURE_BYTES),
    sealed: bytes.subarray(at),
  };
}

/** Null unless the signature and the voucher are valid for this id. */
export function verifyStoredFile(id: string, bytes: Uint8Array): StoredFile | null {
  if (bytes.length <= HEADER_BYTES) return null;
  const file = parseStoredFile(bytes);
  const { invite, publicKey, version, voucher } = file;
  const [signature, rest] = [bytes.subarray(0, SIGNATURE_BYTES), bytes.subarray(SIGNATURE_BYTES)];
  const isValid =
    Number.isSafeInteger(version) &&
    verifySignature(publicKey, signedBytes(id, rest), signature) &&
    verifySignature(invite, vouchedBytes(id, publicKey), bytesOfHex(voucher));
  return isValid ? file : null;
}
