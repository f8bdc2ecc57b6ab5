import { expect, test } from 'vitest';
import { copiedCellsIn } from './copied-cells.ts';

const rowsOf = (text: string): string[][] => text.split('/').map((row) => row.split('|'));

test.each([
  ['\tb\n"x\n""y"""\t', '|b/x\n"y"|'],
  ['Tue\t"\tBen\nWed\t"\tCleo', 'Tue|"|Ben/Wed|"|Cleo'],
  ['a\t"\n"\tb', 'a|"/"|b'],
  ['"Hi"\t5"\n"x\ny"\t"', '"Hi"|5"/x\ny|"'],
])('the text %j has the cells %j', (text, cells) => {
  expect(copiedCellsIn(text, '')).toEqual(rowsOf(cells));
});

test.each([
  'a\tb',
  'a\nb',
  'if (a) {\n\tb();\n}',
  '\ta();\n\tb();',
  '1.\tWelcome\n2.\tMinutes',
  '•\tBread\n•\tWine',
])('%j is no range of cells', (text) => {
  expect(copiedCellsIn(text, '')).toBeNull();
});

test.each([
  [
    '1.\t"\n"a\nb"\t<&>',
    '<style>td{}</style><table><tr><td>1.<td>&quot;<tr><td>a<br>b<td><b>&lt;&amp;</b>&gt;</table>',
    '1.|"/a b|<&>',
  ],
  [
    'May\t\t\nMon\tHall\tAda\n\tGym\tBen',
    '<table><tr><th colspan=3>May<tr><td rowspan=2>Mon<td>Hall<td>Ada<tr><td>Gym<td>Ben</table>',
    'May||/Mon|Hall|Ada/|Gym|Ben',
  ],
  ['a\nb\tc\nd', '<table><tr><td><p>a</p><p>b</p><td>c<tr><td><td>d</table>', 'a b|c/|d'],
])('the HTML beside %j gives the cells', (text, html, cells) => {
  expect(copiedCellsIn(text, html)).toEqual(rowsOf(cells));
});

const TABLE = '<table><tr><td>a<td>b<tr><td>c<td>d</table>';

test.each([
  ['no table', 'a\tb\nc\td', '<p>a b</p><p>c d</p>'],
  ['a text beside its table', 'Rota\na\tb\nc\td', `<p>Rota</p>${TABLE}`],
  ['two tables', 'a\tb\nc\td\na\tb\nc\td', TABLE + TABLE],
  ['other cells than its text', 'a\tb\nc\t1234', TABLE.replace('>d', '>###')],
])('HTML with %s stays text', (_, text, html) => {
  expect(copiedCellsIn(text, html)).toBeNull();
});
