/** A peer's identity, which is an Ed25519 key pair, and the hashes and random values that go with it. */
import { crypto } from '#platform/crypto';
import { PEER_KEY, type PeerKey } from '../../../shared/model.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { bytesOfHex, concatBytes, hexOf } from '../../util/bytes.ts';

/** Length of a SHA-256 digest and of an HMAC over it, bytes. */
export const DIGEST_BYTES = 32;
/** Length of a group id, bytes: as unguessable as a random UUID. */
export const GROUP_ID_BYTES = 16;
/** A peer's own key pair. The private key belongs in the peer's database and nowhere else. */
export interface Identity {
  readonly publicKey: PeerKey;
  /** Raw Ed25519 private key, {@link KEY_BYTES}. */
  readonly privateKey: Uint8Array;
  /** Ed25519 signature, {@link SIGNATURE_BYTES}. */
  readonly sign: (bytes: Uint8Array) => Uint8Array;
}

export function createIdentity(): Identity {
  return identityFromPrivateKey(secureRandomBytes(KEY_BYTES));
}

/** Throws if the key is not {@link KEY_BYTES} long. */
export function identityFromPrivateKey(privateKey: Uint8Array): Identity {
  if (privateKey.length !== KEY_BYTES) throw new RangeError('an Ed25519 key has 32 bytes');
  const { publicKey, sign } = crypto.signingKey(privateKey);
  return { publicKey: hexOf(publicKey), privateKey: new Uint8Array(privateKey), sign };
}

/** Verifies an Ed25519 signature over `bytes`; never throws. */
export function verifySignature(
  publicKey: PeerKey,
  bytes: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (signature.length !== SIGNATURE_BYTES || !PEER_KEY.test(publicKey)) return false;
  return crypto.verify(bytesOfHex(publicKey), bytes, signature);
}

export const { hmacSha256: hmac, sha256, timingSafeEqual: secretsEqual } = crypto;

/** A number that identifies this process: 32 bits, never 0. */
export function createNonce(): number {
  return crypto.randomInt(1, 2 ** 32);
}

export function secureRandomBytes(length: number): Uint8Array {
  return crypto.randomFill(new Uint8Array(length));
}

const RECORDS_CONTEXT = encodeUtf8('lockstep records\0');

/** Domain separation: a signature over records is never valid for anything else. */
export function recordSignedBytes(root: Uint8Array): Uint8Array {
  return concatBytes(RECORDS_CONTEXT, root);
}
