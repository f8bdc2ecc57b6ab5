import { expect, test } from 'vitest';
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
