import { expect, test } from 'vitest';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { initialsOf } from './initials.ts';

test.each([
  ['ada lovelace', 'AL'],
  ['Émile', 'É'],
  ['e\u0301mile', 'E\u0301'],
  ['1\uFE0F\u20E3 first', '1\uFE0F\u20E3F'],
  ['©\uFE0F', '©\uFE0F'],
  ['👩‍🔬 Curie', '👩‍🔬C'],
  ['x', 'X'],
])('the initials of %s are whole graphemes', (name, initials) => {
  expect(initialsOf(name, 2)).toBe(initials);
});

test.each([
  ['David Cohen (Dad)', 'DC'],
  ['דוד כהן (אבא)', 'דכ'],
  ['דוד כהן )אבא(', 'דכ'],
  ['محمد علي (بابا)', 'م\u200cع'],
  ['山田 太郎（父）', '山太'],
  ['ジョン・スミス', 'ジス'],
  ['Tom “Tiny”', 'TT'],
])('the initials of %s are the same with and without a number', (name, initials) => {
  const shown = sanitizeLine(name);
  expect([initialsOf(shown, 2), initialsOf(`${shown} (2)`, 2)]).toEqual([initials, initials]);
});
