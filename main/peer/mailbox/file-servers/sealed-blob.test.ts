import { crypto } from '#platform/crypto';
import { DIGEST_BYTES, FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../../shared/record/file-servers.ts';
import { hexOf } from '../../../util/bytes.ts';
import { sha256 } from '../../keys/identity.ts';
import { fileKeyOf, openPart, SEALED_PART_BYTES_MAX, sealPart } from './sealed-blob.ts';
import { beforeEach, describe, expect, test, vi } from 'vitest';

const KEY = fileKeyOf({
  message: '01900000-0000-7000-8000-000000000000',
  salt: new Uint8Array(16).fill(1),
  digest: '02'.repeat(32),
});
const POSITION = { index: 3, isLast: true };
const HELLO = new TextEncoder().encode('hello');

describe.each([
  ['native', crypto.chacha20poly1305],
  ['JavaScript', null],
])('with the %s cipher', (_, cipher) => {
  beforeEach(() => {
    const spy = vi.spyOn(crypto, 'chacha20poly1305', 'get').mockReturnValue(cipher);
    return () => spy.mockRestore();
  });

  test('key and part match the test vector, which OpenSSL has computed', () => {
    expect(hexOf(KEY)).toBe('b018a3974ba7d2d20a07060609de4764aeb095337708ec2e9b1038a869ecafda');
    expect(hexOf(sha256(sealPart(KEY, POSITION, HELLO)))).toBe(
      'e4704b3ca335d09de9f4011c25425eaa15619cc422a8128a605ac33f13947e47',
    );
  });

  test('a part opens only with its key, at its position, and unchanged', () => {
    const part = sealPart(KEY, POSITION, HELLO);
    expect(openPart(KEY, POSITION, part.slice())).toEqual(HELLO);
    expect(openPart(new Uint8Array(32), POSITION, part)).toBeNull();
    expect(openPart(KEY, { index: 2, isLast: true }, part)).toBeNull();
    expect(openPart(KEY, { index: 3, isLast: false }, part)).toBeNull();
    for (const cut of [1, -5]) expect(openPart(KEY, POSITION, part.subarray(cut))).toBeNull();
  });
});

test('sizes are padded to powers of two, and a chunk fits with the largest manifest', () => {
  const firstPartOf = (chunks) => FILE_CHUNK_BYTES + chunks * DIGEST_BYTES;
  const largest = firstPartOf(MAILED_FILE_BYTES_MAX / FILE_CHUNK_BYTES);
  const sizes = [0, 17_000, 18_000, 33_000, firstPartOf(31), largest];
  const padded = sizes.map(
    (size) => sealPart(KEY, { ...POSITION, index: 0 }, new Uint8Array(size)).length,
  );
  expect(padded).toEqual([17_408, 17_408, 33_792, 33_792, 1_049_600, SEALED_PART_BYTES_MAX]);
});
