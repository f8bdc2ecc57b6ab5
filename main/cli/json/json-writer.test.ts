/** The output equals that of JSON.stringify for all strings and integers, except for control characters. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonBytes } from './json-writer.ts';

function written(write: (bytes: JsonBytes) => void): string {
  const bytes = new JsonBytes();
  write(bytes);
  return bytes.take().toString('utf8');
}

test('strings', () => {
  const texts = fc.oneof(fc.string({ unit: 'grapheme' }), fc.string({ unit: 'binary-ascii' }));
  fc.assert(
    fc.property(texts, (text) => {
      const json = JSON.stringify(text).replaceAll('\u007f', '\\u007f');
      expect(written((bytes) => bytes.string(Buffer.from(text)))).toBe(json);
    }),
  );
});

test('escapes all terminal control characters', () => {
  const text = 'a\u001b[2J\u007f\u0080\u009b2J\u009f\u00a0ö';
  const json = written((bytes) => bytes.string(Buffer.from(text)));
  expect(json).not.toMatch(/\p{Cc}/u);
  expect(JSON.parse(json)).toBe(text);
});

test('bytes that are not UTF-8 become the replacement character', () => {
  expect(written((bytes) => bytes.string(new Uint8Array([0x61, 0xff, 0x62])))).toBe('"a\ufffdb"');
});

test('integers', () => {
  const numbers = fc.oneof(fc.maxSafeNat(), fc.nat(), fc.constantFrom(0, 9, 10, 999_999_999, 1e9));
  fc.assert(
    fc.property(numbers, (value) => {
      expect(written((bytes) => bytes.integer(value))).toBe(String(value));
    }),
  );
});

test('hex', () => {
  fc.assert(
    fc.property(fc.uint8Array(), (value) => {
      expect(written((bytes) => bytes.hex(value))).toBe(Buffer.from(value).toString('hex'));
    }),
  );
});

test('bytes that were taken are unaffected by later writes and by buffer growth', () => {
  const bytes = new JsonBytes();
  bytes.ascii('first');
  const first = bytes.take();
  const long = 'ö'.repeat(2 * 1024 * 1024);
  bytes.raw(long);
  bytes.ascii('!');
  expect(bytes.length).toBe(Buffer.byteLength(long) + 1);
  expect(bytes.take().toString()).toBe(`${long}!`);
  bytes.ascii('last');
  expect([first.toString(), bytes.take().toString(), bytes.length]).toEqual(['first', 'last', 0]);
});
