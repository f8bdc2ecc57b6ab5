/** Any split of the bytes gives the same lines. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LineSplitter } from './line-splitter.ts';

function cut(chunks: readonly Buffer[]): string[] {
  const lines: string[] = [];
  const cutter = new LineSplitter(
    (line) => lines.push(line),
    (why) => lines.push(`!! ${why}`),
  );
  for (const chunk of chunks) cutter.feed(chunk);
  cutter.end();
  return lines;
}

test('splits lines, including an unterminated last line and CRLF', () => {
  expect(cut([Buffer.from('one\ntwo\r\n\nthr'), Buffer.from('ee')])).toEqual([
    'one',
    'two',
    '',
    'three',
  ]);
});

test('strips a leading byte order mark', () => {
  expect(cut([Buffer.from('\u{feff}{}\r\n\u{feff}two\r\n')])).toEqual(['{}', '\u{feff}two']);
  expect(cut([Buffer.from('\u{feff}')])).toEqual(['']);
});

test('yields the same lines wherever chunks are split, even inside a character', () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'ü', '🙂', '\n') });
  const property = fc.property(text, fc.array(fc.nat()), (whole, cuts) => {
    const bytes = Buffer.from(whole);
    const places = [0, ...cuts.map((at) => at % (bytes.length + 1)).sort((a, b) => a - b)];
    const chunks = places.map((at, i) => bytes.subarray(at, places[i + 1] ?? bytes.length));
    expect(cut(chunks)).toEqual(cut([bytes]));
  });
  fc.assert(property);
});

test('a line that is too long is reported once and skipped to its end', () => {
  const long = Buffer.alloc(3 * 1024 * 1024, 'x');
  expect(cut([Buffer.from('a\n'), long, long, long, Buffer.from('\nb\n')])).toEqual([
    'a',
    '!! the line is too long',
    'b',
  ]);
  expect(cut([Buffer.concat([long, long, Buffer.from('\nb')])])).toEqual([
    '!! the line is too long',
    'b',
  ]);
});

test('skips a line that is not valid text and keeps its neighbours', () => {
  const half = Buffer.from('ü').subarray(0, 1);
  const lines = [Buffer.from('a\nb'), half, Buffer.from('\nü\n'), half];
  expect(cut(lines)).toEqual(['a', '!! the line is not UTF-8', 'ü', '!! the line is not UTF-8']);
});
