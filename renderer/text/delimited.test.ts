import { expect, test } from 'vitest';
import { copiedCellsIn, csvPreviewOf } from './delimited.ts';

const ROWS = [
  ['Größe', 'b'],
  ['1,5', '2,5'],
];

test.each([
  ['commas', Buffer.from('Größe,b\n"1,5","2,5"\n')],
  ['semicolons and a byte order mark', Buffer.from('\ufeffGröße;b\r\n1,5;2,5\r\n;\r\n')],
  ['mixed line ends', Buffer.from('Größe;b\r1,5;2,5\r\n\n')],
  ['a named separator', Buffer.from('sep=;\nGröße;b\n1,5;2,5')],
  ['tabs', Buffer.from('Größe\tb\n1,5\t2,5')],
])('a file with %s', (_, bytes) => {
  expect(csvPreviewOf(bytes, true)).toEqual({ rows: ROWS, hasMore: false });
});

test('the row in which the bytes end is left out', () => {
  const bytes = Buffer.from('Größe;b\n1,5;2,5\nxö').subarray(0, -1);
  expect(csvPreviewOf(bytes, false)).toEqual({ rows: ROWS, hasMore: true });
});

test('a binary file has no preview', () => {
  expect(csvPreviewOf(Uint8Array.of(80, 75, 3, 4, 0, 0), true)).toBeNull();
});

test('copied cells may be empty, or quoted with line breaks', () => {
  expect(copiedCellsIn('\tb\n"x\n""y"""\t')).toEqual([
    ['', 'b'],
    ['x\n"y"', ''],
  ]);
});

test.each(['a\tb', 'a\nb', 'if (a) {\n\tb();\n}', '\ta();\n\tb();', '"a\tb\nc\td'])(
  '%j is no range of cells',
  (text) => {
    expect(copiedCellsIn(text)).toBeNull();
  },
);

test.for(['latin1', 'utf16le'])('a file in %s gets no garbled preview', (encoding) => {
  expect(csvPreviewOf(Buffer.from('Größe;b\n1;2', encoding), true)).toBeNull();
});
