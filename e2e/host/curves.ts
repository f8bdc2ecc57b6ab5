/** Stands in for noble's curves, which would take most of the time. Records keep their real signatures, and letters their encryption. */
import { createECDH, type ECDH, hash, randomBytes } from 'node:crypto';
import { p256 as realP256 } from '@noble/curves/nist.js';
import { schnorr as realSchnorr } from '@noble/curves/secp256k1.js';
import { memoised } from './memoised.ts';

const getPublicKey = memoised(realSchnorr.getPublicKey);

export function checksum(message: Uint8Array, publicKey: Uint8Array): Buffer {
  return hash('sha512', Buffer.concat([message, publicKey]), 'buffer');
}

/** A checksum serves as a Nostr event's signature: it shows damage, and nobody here computes another's. */
export const schnorr: object = {
  ...realSchnorr,
  getPublicKey,
  sign: (message: Uint8Array, secret: Uint8Array) => checksum(message, getPublicKey(secret)),
  verify: (signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array) =>
    checksum(message, publicKey).equals(signature),
};

function p256Key(secret: Uint8Array): ECDH {
  const key = createECDH('prime256v1');
  key.setPrivateKey(secret);
  return key;
}

/** For Web Push. Public keys are uncompressed, and a shared secret has no valid first byte. */
export const p256: object = {
  utils: { randomSecretKey: () => randomBytes(32) },
  getPublicKey: (secret: Uint8Array) => p256Key(secret).getPublicKey(),
  getSharedSecret: (secret: Uint8Array, publicKey: Uint8Array) =>
    Buffer.concat([Buffer.alloc(1), p256Key(secret).computeSecret(publicKey)]),
  // OpenSSL's signatures are random.
  sign: realP256.sign,
};
