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

interface Curve {
  readonly crv: string;
  /** The DER before a raw private key (RFC 8410). */
  readonly pkcs8: Buffer;
}

const ED25519 = curveOf('Ed25519', '2b6570');
const X25519 = curveOf('X25519', '2b656e');

function curveOf(crv: string, algorithmId: string): Curve {
  return { crv, pkcs8: Buffer.from(`302e02010030050603${algorithmId}04220420`, 'hex') };
}

function privateKeyOf({ pkcs8 }: Curve, raw: Uint8Array): KeyObject {
  return createPrivateKey({ key: Buffer.concat([pkcs8, raw]), format: 'der', type: 'pkcs8' });
}

/** As a JWK, since OpenSSL takes about as long to decode DER as to verify a signature. */
function publicKeyOf({ crv }: Curve, raw: Uint8Array): KeyObject {
  const x = Buffer.from(raw).toString('base64url');
  return createPublicKey({ key: { kty: 'OKP', crv, x }, format: 'jwk' });
}

function rawPublicKeyOf(privateKey: KeyObject): Uint8Array {
  const { x = '' } = createPublicKey(privateKey).export({ format: 'jwk' });
  return new Uint8Array(Buffer.from(x, 'base64url'));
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
