/** The acceptance suite of `Crypto`: published test vectors, and the Ed25519 edge cases on which all peers must agree. */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import type { Crypto } from './crypto.ts';
import { ED25519_EDGE_CASES } from './testing/ed25519-edge-cases.ts';
import { describe, expect, test } from 'vitest';

const SHA256_OF_ABC = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad';

/** RFC 8032, section 7.1, test 2. */
const ED25519 = {
  seed: '4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb',
  publicKey: '3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c',
  message: '72',
  signature:
    '92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00',
};

/** RFC 7748, section 6.1: Alice's keys, and Bob's public one. */
const X25519 = {
  secret: '77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a',
  publicKey: '8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a',
  otherKey: 'de9edb7d7b7dc1b4d35b61c2ece435373f8343c85b78674dadfc7e146f882b4f',
  shared: '4a5d9d5ba4ce2de1728e3bf480350f25e07e21c947d19e3376f09b3c1e161742',
};

export function describeCryptoContract(crypto: Crypto): void {
  describe('hashes', () => hashes(crypto));
  describe('Ed25519', () => signatures(crypto));
  describe('X25519', () => keyAgreement(crypto));
  describe('random values', () => randomValues(crypto));

  test('timingSafeEqual compares contents and lengths', () => {
    const others = [Uint8Array.of(1, 2), Uint8Array.of(1, 3), Uint8Array.of(1)];
    const verdicts = others.map((other) => crypto.timingSafeEqual(Uint8Array.of(1, 2), other));
    expect(verdicts).toEqual([true, false, false]);
  });
}

function hashes(crypto: Crypto): void {
  test.each([
    ['', 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'],
    ['abc', SHA256_OF_ABC],
  ])('SHA-256 of %j', async (text, digest) => {
    expect(hexOf(crypto.sha256(encodeUtf8(text)))).toBe(digest);
    expect(hexOf(await crypto.sha256Async(encodeUtf8(text)))).toBe(digest);
  });

  test('SHA-256 reads a view, and writes into the given memory', () => {
    const into = new Uint8Array(40).subarray(4, 36);
    expect(crypto.sha256(encodeUtf8('-abc-').subarray(1, 4), into)).toBe(into);
    expect(hexOf(into)).toBe(SHA256_OF_ABC);
  });

  test('a digest owns its memory', () => {
    const digest = crypto.sha256(encodeUtf8('abc'));
    crypto.sha256(new Uint8Array(0));
    expect([hexOf(digest), digest.buffer.byteLength]).toEqual([SHA256_OF_ABC, 32]);
  });

  test.each([
    [
      1,
      '0b'.repeat(20),
      'Hi There',
      'b0344c61d8db38535ca8afceaf0bf12b881dc200c9833da726e9376c2e32cff7',
    ],
    [
      6,
      'aa'.repeat(131),
      'Test Using Larger Than Block-Size Key - Hash Key First',
      '60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c5140546040f0ee37f54',
    ],
  ])('HMAC-SHA-256, test case %i of RFC 4231', (_number, key, text, mac) => {
    expect(hexOf(crypto.hmacSha256(bytesOfHex(key), encodeUtf8(text)))).toBe(mac);
  });

  test('scrypt, the second vector of RFC 7914', async () => {
    const key = await crypto.scrypt('password', 'NaCl', { N: 1_024, r: 8, p: 16, length: 64 });
    expect(hexOf(key)).toBe(
      'fdbabe1c9d3472007856e7190d01e9fe7c6ad7cbc8237830e77376634b3731622eaf30d92e22a3886ff109279d9830dac727afb94a83ee6d8360cbdfa2cc0640',
    );
  });
}

function signatures(crypto: Crypto): void {
  const verify = ({ publicKey, message, signature }: Omit<typeof ED25519, 'seed'>): boolean =>
    crypto.verify(bytesOfHex(publicKey), bytesOfHex(message), bytesOfHex(signature));

  test('derives the key and the signature of RFC 8032', () => {
    const key = crypto.signingKey(bytesOfHex(ED25519.seed));
    expect(hexOf(key.publicKey)).toBe(ED25519.publicKey);
    expect(hexOf(key.sign(bytesOfHex(ED25519.message)))).toBe(ED25519.signature);
    expect(verify(ED25519)).toBe(true);
  });

  test.each([
    ['another message', { message: '73' }],
    ['a short key', { publicKey: ED25519.publicKey.slice(2) }],
    ['a short signature', { signature: ED25519.signature.slice(2) }],
    ['an empty signature', { signature: '' }],
  ])('rejects %s without throwing', (_what, change) => {
    expect(verify({ ...ED25519, ...change })).toBe(false);
  });

  test.each(ED25519_EDGE_CASES)('agrees with the other peers on $name', (edgeCase) => {
    expect(verify(edgeCase)).toBe(edgeCase.isValid);
  });
}

function keyAgreement(crypto: Crypto): void {
  const secret = bytesOfHex(X25519.secret);

  test('it has the keys of RFC 7748, and ignores the top bit of a public key', () => {
    expect(hexOf(crypto.x25519PublicKey(secret))).toBe(X25519.publicKey);
    for (const otherKey of [X25519.otherKey, X25519.otherKey.replace(/4f$/, 'cf')])
      expect(crypto.x25519SharedSecret(secret, bytesOfHex(otherKey))).toEqual(
        bytesOfHex(X25519.shared),
      );
  });

  test.each([
    ['of order 2', '00'.repeat(32)],
    ['of order 4', `01${'00'.repeat(31)}`],
    ['of order 8', 'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800'],
    ['of low order, not reduced', `ed${'ff'.repeat(30)}7f`],
    ['that is too short', X25519.otherKey.slice(2)],
    ['that is too long', `${X25519.otherKey}00`],
  ])('a key %s gives no secret', (_, otherKey) => {
    expect(crypto.x25519SharedSecret(secret, bytesOfHex(otherKey))).toBeNull();
  });
}

function randomValues(crypto: Crypto): void {
  test('randomFill fills exactly the given view, also beyond 64 KiB', () => {
    const whole = new Uint8Array(100_000);
    const view = whole.subarray(16, -16);
    expect(crypto.randomFill(view)).toBe(view);
    const isZero = (at: number): boolean => whole.subarray(at, at + 16).every((byte) => byte === 0);
    expect([0, 16, 99_968, 99_984].map(isZero)).toEqual([true, false, false, true]);
  });

  test('randomInt includes its minimum and excludes its maximum', () => {
    const drawn = new Set(Array.from({ length: 300 }, () => crypto.randomInt(5, 8)));
    expect(drawn).toEqual(new Set([5, 6, 7]));
  });

  test('randomUuid returns distinct version 4 UUIDs', () => {
    const uuid = crypto.randomUuid();
    expect(uuid).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
    expect(crypto.randomUuid()).not.toBe(uuid);
  });
}
