import { parseText } from './parse-text.ts';
import { withDoubledMarks } from './typed-text.ts';
import { expect, test } from 'vitest';

test.each([
  ['*bold*', '**bold**'],
  ['it is ~not so~ *very good*!', 'it is ~~not so~~ **very good**!'],
  ['(*a*) *b*\n* *c*', '(**a**) **b**\n* **c**'],
  ['*~both~* _*all*_', '**~~both~~** _**all**_'],
])('single marks are doubled: %j', (typed, stored) => {
  expect(withDoubledMarks(typed)).toBe(stored);
  expect(JSON.stringify(parseText(stored))).not.toMatch(/\*\*|~~/);
});

test.each([
  '**bold** ~~struck~~ ***both***',
  '2*3*4 and 2 * 3 * 4',
  '~5 or ~6 minutes',
  'rm *.ts *.js ~/a ~/b',
  '`a *b* c` https://a.example/_*b*_',
  '```\n*code*\n```',
  '* one\n* two',
  '*over\ntwo lines*',
])('other marks stay as typed: %j', (typed) => {
  expect(withDoubledMarks(typed)).toBe(typed);
});

test('an edit keeps the meaning of the marks that were stored', () => {
  expect(withDoubledMarks('*old* ~old~ *new*', '*old* ~old~ **new**')).toBe('*old* ~old~ **new**');
});
