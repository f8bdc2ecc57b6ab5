/** The output equals that of JSON.stringify for all strings, except for control characters. */
import { chain, epoch, messageOf } from '../../shared/protocol/testing/entries.ts';
import { unsignedText } from '../../shared/record/testing/unsigned.ts';
import { entryFields } from './entry-fields.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

/** The JSON of the `text` field. */
function written(text: Uint8Array): string {
  const [entry] = chain(epoch(1, 1), [{ ...messageOf(1, 1), body: unsignedText(text) }]);
  const hash = new Uint8Array(32);
  return /"text":(.*),"sentAt"/s.exec(entryFields({ ...entry!, hash }, null))?.[1] ?? '';
}

test('strings', () => {
  const texts = fc.oneof(fc.string({ unit: 'grapheme' }), fc.string({ unit: 'binary-ascii' }));
  fc.assert(
    fc.property(texts, (text) => {
      const json = JSON.stringify(text).replaceAll('\u007f', '\\u007f');
      expect(written(Buffer.from(text))).toBe(json);
    }),
  );
});

test('escapes all terminal control characters', () => {
  const text = 'a\u001b[2J\u007f\u0080\u009b2J\u009f\u00a0ö';
  const json = written(Buffer.from(text));
  expect(json).not.toMatch(/\p{Cc}/u);
  expect(JSON.parse(json)).toBe(text);
});

test('bytes that are not UTF-8 become the replacement character', () => {
  expect(written(new Uint8Array([0x61, 0xff, 0x62]))).toBe('"a\ufffdb"');
});
