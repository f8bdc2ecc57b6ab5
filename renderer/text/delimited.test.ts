import { expect, test } from 'vitest';
import { csvPreviewOf } from './delimited.ts';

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
  expect(csvPreviewOf(Uint8Array.of(80, 75, 3, 4, 0, 0), true)).toBe('not-utf-8');
});

test.for(['latin1', 'utf16le'])(
  'a file in %s gets the cause, and no garbled preview',
  (encoding) => {
    expect(csvPreviewOf(Buffer.from('Größe;b\n1;2', encoding), true)).toBe('not-utf-8');
  },
);

test.each([
  ['Cash book, May\nName;Day;Amount, EUR\nAda;03.05.;12,50\nBen;09.05.;3,00', 'Ben|09.05.|3,00'],
  ['Members, 2027\nName, first;Town\nKim, Ada;Bonn', 'Kim, Ada|Bonn'],
  ['name,tags\nAda,a;b\nBen,c;d', 'Ben|c;d'],
  ['a;b,c\n1,2\n3,4', '3|4'],
  ['"a;b",c\n"d;e",f', 'd;e|f'],
  ['a, b\n1, 2', '1| 2'],
  ['Price\n1,50\n2,75', '2,75'],
  ['a|b\n1,5|2', '1,5|2'],
  ['a;b\n1;"x\ny"', '1|x\ny'],
  ['Day;Place\nMon;"Hall\nTue;Gym', 'Tue|Gym'],
  ['Day;Place\nMon;"Old" hall\nTue;"New" gym', 'Tue|"New" gym'],
])('the last row of %j is %j', (text, row) => {
  expect(csvPreviewOf(Buffer.from(text), true).rows.at(-1)).toEqual(row.split('|'));
});

test('a quoted cell in which the bytes end leaves the earlier quotes their meaning', () => {
  expect(csvPreviewOf(Buffer.from('Größe,b\n"1,5","2,5"\n3,"x\ny'), false).rows).toEqual(ROWS);
});
