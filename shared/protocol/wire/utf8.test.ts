/** Strict UTF-8: each string has exactly one encoding. */
import { decodeUtf8, encodeUtf8 } from './utf8.ts';
import { expect, test } from 'vitest';

test('a string round-trips, including a byte order mark', () => {
  const text = '\uFEFFé√😀\u0000';
  expect(decodeUtf8(encodeUtf8(text))).toBe(text);
});

test.each([
  ['cut', [0xc3]],
  ['overlong', [0xc0, 0x80]],
  ['a surrogate', [0xed, 0xa0, 0x80]],
])('bytes that are %s are rejected', (_, bytes) => {
  expect(decodeUtf8(new Uint8Array(bytes))).toBeNull();
});
