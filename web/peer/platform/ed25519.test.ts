import { createHash, createPublicKey, verify as verifyWithOpenSsl } from 'node:crypto';
import { ed25519, ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js';
import { bytesToNumberLE, concatBytes, numberToBytesLE } from '@noble/curves/utils.js';
import { expect, test } from 'vitest';
import { verify } from './ed25519.ts';

const { BASE, Fn } = ed25519.Point;

test('before and after a key has its table, the verdicts are OpenSSL’s, also for a key of mixed order', () => {
  const secret = 123_456_789n;
  const torsion = ed25519.Point.fromHex(ED25519_TORSION_SUBGROUP[1]);
  const key = BASE.multiply(secret).add(torsion).toBytes();
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(key).toString('base64url') };
  const publicKey = createPublicKey({ key: jwk, format: 'jwk' });
  const verdicts = Array.from({ length: 64 }, (_, i) => {
    const [message, nonce] = [Uint8Array.of(i), BigInt(i + 1)];
    const r = BASE.multiply(nonce).toBytes();
    const k = bytesToNumberLE(
      createHash('sha512')
        .update(concatBytes(r, key, message))
        .digest(),
    );
    const signature = concatBytes(r, numberToBytesLE(Fn.create(nonce + k * secret), 32));
    const verdict = verify(key, message, signature);
    expect(verdict).toBe(verifyWithOpenSsl(null, message, publicKey, signature));
    return verdict;
  });
  // Such a signature is valid only if k cancels the key's torsion.
  expect(new Set(verdicts.slice(8))).toEqual(new Set([true, false]));
});
