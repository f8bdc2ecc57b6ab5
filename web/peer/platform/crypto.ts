/** `Crypto` on the noble libraries, because a page on plain http lacks `crypto.subtle`. */
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { equalBytes } from '@noble/curves/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { scryptAsync } from '@noble/hashes/scrypt.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { Crypto } from '../../../main/peer/platform/crypto.ts';
import { verify } from './ed25519.ts';
import { createMemo } from './memo.ts';

/** The most that one call of `getRandomValues` fills. */
const RANDOM_BYTES_MAX = 65_536;
/** `randomInt` draws from this many possible values (48 bits), as Node's does. */
const RANDOM_RANGE = 2 ** 48;

const web = globalThis.crypto;

/** Cached by the hash of the seed. Deriving a key takes milliseconds, and an invite link is parsed for each update of the group list. */
const publicKeys = createMemo<Uint8Array>(100);

function randomFill(bytes: Uint8Array): Uint8Array {
  for (let at = 0; at < bytes.length; at += RANDOM_BYTES_MAX) {
    web.getRandomValues(bytes.subarray(at, at + RANDOM_BYTES_MAX) as Uint8Array<ArrayBuffer>);
  }
  return bytes;
}

/** Rejection sampling, because a remainder alone would favour small values. */
function randomInt(min: number, max: number): number {
  const range = max - min;
  for (;;) {
    const drawn = randomFill(new Uint8Array(6)).reduce((sum, byte) => sum * 256 + byte, 0);
    if (drawn < RANDOM_RANGE - (RANDOM_RANGE % range)) return min + (drawn % range);
  }
}

/** Version 4 of RFC 9562. */
function randomUuid(): string {
  const hex = bytesToHex(randomFill(new Uint8Array(16)));
  const variant = (8 + randomInt(0, 4)).toString(16);
  return hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, `$1-$2-4$3-${variant}$4-`);
}

export const crypto: Crypto = {
  sha256(bytes, into) {
    const digest = sha256(bytes);
    into?.set(digest);
    return into ?? digest;
  },
  sha256Async: async (bytes) =>
    'subtle' in web
      ? new Uint8Array(await web.subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>))
      : sha256(bytes),
  hmacSha256: (key, bytes) => hmac(sha256, key, bytes),
  chacha20poly1305: null,
  signingKey(seed) {
    const secret = new Uint8Array(seed);
    return {
      publicKey: publicKeys(bytesToHex(sha256(secret)), () => ed25519.getPublicKey(secret)).slice(),
      sign: (message) => ed25519.sign(message, secret),
    };
  },
  verify,
  x25519PublicKey: (secret) => x25519.getPublicKey(secret),
  x25519SharedSecret(secret, publicKey) {
    try {
      return x25519.getSharedSecret(secret, publicKey);
    } catch {
      // The library refuses a key of another length, and an all-zero shared secret.
      return null;
    }
  },
  timingSafeEqual: equalBytes,
  randomFill,
  randomInt,
  randomUuid,
  scrypt: (password, salt, { length, N, p, r }) =>
    scryptAsync(password, salt, { N, r, p, dkLen: length }),
};
