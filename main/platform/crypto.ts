/** `Crypto` on node:crypto. */
import {
  createCipheriv,
  createDecipheriv,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  getCipherInfo,
  hash,
  type KeyObject,
  randomFillSync,
  randomInt,
  randomUUID,
  scrypt,
  sign,
  subtle,
  timingSafeEqual,
  verify,
} from 'node:crypto';
import { KEY_BYTES } from '../../shared/protocol/wire/key.ts';
import type { Aead, Crypto, SigningKey } from '../peer/platform/crypto.ts';
import { hasSmallOrder } from '../util/small-order.ts';

const DIGEST_BYTES = 32;
const CHACHA = 'chacha20-poly1305';
const TAG_BYTES = 16;
/** The DER before a raw private key and before a raw public key (RFC 8410). */
const ED25519 = derPrefixes('2b6570');
const X25519 = derPrefixes('2b656e');

interface DerPrefixes {
  readonly pkcs8: Buffer;
  readonly spki: Buffer;
}

function derPrefixes(algorithmId: string): DerPrefixes {
  return {
    pkcs8: Buffer.from(`302e02010030050603${algorithmId}04220420`, 'hex'),
    spki: Buffer.from(`302a30050603${algorithmId}032100`, 'hex'),
  };
}

function privateKeyOf({ pkcs8 }: DerPrefixes, raw: Uint8Array): KeyObject {
  return createPrivateKey({ key: Buffer.concat([pkcs8, raw]), format: 'der', type: 'pkcs8' });
}

function publicKeyOf({ spki }: DerPrefixes, raw: Uint8Array): KeyObject {
  return createPublicKey({ key: Buffer.concat([spki, raw]), format: 'der', type: 'spki' });
}

function rawPublicKeyOf(privateKey: KeyObject): Uint8Array {
  const spki = createPublicKey(privateKey).export({ type: 'spki', format: 'der' });
  return new Uint8Array(spki.subarray(-KEY_BYTES));
}

function signingKey(seed: Uint8Array): SigningKey {
  const key = privateKeyOf(ED25519, seed);
  return {
    publicKey: rawPublicKeyOf(key),
    sign: (message) => new Uint8Array(sign(null, message, key)),
  };
}

function x25519SharedSecret(secret: Uint8Array, otherKey: Uint8Array): Uint8Array | null {
  if (otherKey.length !== KEY_BYTES) return null;
  const keys = {
    privateKey: privateKeyOf(X25519, secret),
    publicKey: publicKeyOf(X25519, otherKey),
  };
  try {
    return new Uint8Array(diffieHellman(keys));
  } catch {
    // OpenSSL and BoringSSL refuse an all-zero shared secret.
    return null;
  }
}

function chacha20poly1305(key: Uint8Array, nonce: Uint8Array): Aead {
  return {
    encrypt(plaintext, output) {
      const cipher = createCipheriv(CHACHA, key, nonce, { authTagLength: TAG_BYTES });
      output.set(cipher.update(plaintext));
      cipher.final();
      output.set(cipher.getAuthTag(), plaintext.length);
      return output;
    },
    decrypt(sealed, output) {
      const cipher = createDecipheriv(CHACHA, key, nonce, { authTagLength: TAG_BYTES });
      cipher.setAuthTag(sealed.subarray(-TAG_BYTES));
      const plaintext = cipher.update(sealed.subarray(0, -TAG_BYTES));
      cipher.final();
      output.set(plaintext);
      return output;
    },
  };
}

export const crypto: Crypto = {
  sha256(bytes, into = new Uint8Array(DIGEST_BYTES)) {
    // A string result takes a third of the time of a Buffer, which is allocated outside the heap.
    const digits = hash('sha256', bytes, 'binary');
    for (let i = 0; i < DIGEST_BYTES; i++) into[i] = digits.charCodeAt(i);
    return into;
  },
  sha256Async: async (bytes) => new Uint8Array(await subtle.digest('SHA-256', bytes)),
  hmacSha256: (key, bytes) => new Uint8Array(createHmac('sha256', key).update(bytes).digest()),
  chacha20poly1305: getCipherInfo(CHACHA) === undefined ? null : chacha20poly1305,
  signingKey,
  verify(publicKey, message, signature) {
    if (hasSmallOrder(publicKey) || hasSmallOrder(signature)) return false;
    try {
      return verify(null, message, publicKeyOf(ED25519, publicKey), signature);
    } catch {
      // Some 32-byte values are not points on the curve; no signature is valid for such a key.
      return false;
    }
  },
  x25519PublicKey: (secret) => rawPublicKeyOf(privateKeyOf(X25519, secret)),
  x25519SharedSecret,
  timingSafeEqual: (a, b) => a.length === b.length && timingSafeEqual(a, b),
  randomFill: (bytes) => randomFillSync(bytes),
  randomInt: (min, max) => randomInt(min, max),
  randomUuid: () => randomUUID(),
  scrypt: (password, salt, { length, N, p, r }) =>
    new Promise((resolve, reject) => {
      // `maxmem` is twice the memory that RFC 7914 needs, because Node rejects a limit without headroom.
      scrypt(password, salt, length, { N, r, p, maxmem: 256 * N * r }, (error, bytes) => {
        if (error === null) resolve(new Uint8Array(bytes));
        else reject(error);
      });
    }),
};
