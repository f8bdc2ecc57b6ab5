/**
 * A peer's identity in bytes: its Ed25519 key, signatures, and SHA-256. The only file that knows which algorithms
 * these are, and in which container formats keys come.
 */
import {
  createHmac,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  hash,
  randomBytes,
  sign as signBytes,
  timingSafeEqual,
  verify as verifyBytes,
} from 'node:crypto';
import type { PeerKey } from '../../../shared/model.ts';
import { KEY_BYTES } from '../../../shared/protocol/wire/key.ts';

/** Length of an Ed25519 signature, bytes. */
export const SIGNATURE_BYTES = 64;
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

/** DER around a raw Ed25519 private key (RFC 8410). */
const PKCS8_PREFIX = Buffer.from('302e020100300506032b657004220420', 'hex');
/** DER around a raw Ed25519 public key (RFC 8410). */
const SPKI_PREFIX = Buffer.from('302a300506032b6570032100', 'hex');

/** A new identity from the system's random source. */
export function createIdentity(): Identity {
  const { privateKey } = generateKeyPairSync('ed25519');
  const der = privateKey.export({ type: 'pkcs8', format: 'der' });
  return identityWith(der.subarray(PKCS8_PREFIX.length));
}

/** The identity with this private key. Throws if it is not {@link KEY_BYTES} long. */
export function identityWith(privateKey: Uint8Array): Identity {
  if (privateKey.length !== KEY_BYTES) throw new RangeError('an Ed25519 key has 32 bytes');
  const der = Buffer.concat([PKCS8_PREFIX, privateKey]);
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  const spki = createPublicKey(key).export({ type: 'spki', format: 'der' });
  return {
    publicKey: spki.subarray(SPKI_PREFIX.length).toString('hex'),
    privateKey: new Uint8Array(privateKey),
    sign: (bytes) => new Uint8Array(signBytes(null, bytes, key)),
  };
}

/** Whether `signature` over `bytes` was made with the private half of `publicKey`; never throws. */
export function verifySignature(
  publicKey: PeerKey,
  bytes: Uint8Array,
  signature: Uint8Array,
): boolean {
  if (signature.length !== SIGNATURE_BYTES) return false;
  try {
    const der = Buffer.concat([SPKI_PREFIX, Buffer.from(publicKey, 'hex')]);
    const key = createPublicKey({ key: der, format: 'der', type: 'spki' });
    return verifyBytes(null, bytes, key, signature);
  } catch {
    // Not every 32 bytes are a point on the curve; such a key has signed nothing.
    return false;
  }
}

/** HMAC-SHA256, {@link DIGEST_BYTES}. */
export function hmac(key: Uint8Array, bytes: Uint8Array): Uint8Array {
  return new Uint8Array(createHmac('sha256', key).update(bytes).digest());
}

/** Compares two secrets in time that depends on their length only. */
export function secretsEqual(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && timingSafeEqual(a, b);
}

/**
 * SHA-256, {@link DIGEST_BYTES}. On the path of every entry, several times: by way of a string it takes a third of the
 * time of asking node:crypto for a buffer, which allocates outside the heap. `into`: memory for the result.
 */
export function sha256(
  bytes: Uint8Array,
  into: Uint8Array = new Uint8Array(DIGEST_BYTES),
): Uint8Array {
  const digits = hash('sha256', bytes, 'binary');
  for (let i = 0; i < DIGEST_BYTES; i++) into[i] = digits.charCodeAt(i);
  return into;
}

/** A number that identifies this process: 32 bits, never 0. */
export function createNonce(): number {
  return randomBytes(4).readUInt32BE() || 1;
}

/** Random bytes in a buffer of their own, not in a slice of a shared pool. */
export function random(length: number): Uint8Array {
  return new Uint8Array(randomBytes(length));
}

/** What is signed for records: a signature of one kind is never one of another. */
export function signedBytes(root: Uint8Array): Uint8Array {
  return Buffer.concat([Buffer.from('lockstep records\0'), root]);
}
