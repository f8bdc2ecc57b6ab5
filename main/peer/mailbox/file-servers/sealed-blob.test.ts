import { expect, test } from 'vitest';
import { DIGEST_BYTES, FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import { hexOf } from '../../bytes.ts';
import { sha256 } from '../../keys/identity.ts';
import { fileKeyOf, openPart, PART_BYTES_MAX, sealPart } from './sealed-blob.ts';

const KEY = fileKeyOf({ salt: new Uint8Array(16).fill(1), digest: '02'.repeat(32) });
const POSITION = { index: 3, isLast: true };
const HELLO = new TextEncoder().encode('hello');

test('key and part match the test vector, which OpenSSL has computed', () => {
  expect(hexOf(KEY)).toBe('db5faa843fba96ea384ec20d66aa90084238a8c28beadd3c7cb82934c8178448');
  expect(hexOf(sha256(sealPart(KEY, POSITION, HELLO)))).toBe(
    '8a547f9507816d2795831cc83328c3712fa19865e6c7c2e9f69e0879bd55780f',
  );
});

test('a part opens only with its key, at its position, and unchanged', () => {
  const part = sealPart(KEY, POSITION, HELLO);
  expect(openPart(KEY, POSITION, part)).toEqual(HELLO);
  expect(openPart(new Uint8Array(32), POSITION, part)).toBeNull();
  expect(openPart(KEY, { index: 2, isLast: true }, part)).toBeNull();
  expect(openPart(KEY, { index: 3, isLast: false }, part)).toBeNull();
  expect(openPart(KEY, POSITION, part.subarray(1))).toBeNull();
});

test('sizes are padded to powers of two, and a chunk fits with the largest manifest', () => {
  const sizes = [0, 17_000, 18_000, 33_000, FILE_CHUNK_BYTES + 25 * DIGEST_BYTES];
  const padded = sizes.map((size) => sealPart(KEY, POSITION, new Uint8Array(size)).length);
  expect(padded).toEqual([17_408, 17_408, 33_792, 33_792, PART_BYTES_MAX]);
});
