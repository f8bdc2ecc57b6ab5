/** The limits and hints of an answer's parser. */
import { expect, test } from 'vitest';
import { parseAnswer } from './lines.ts';

const storing = (levels: number): string =>
  `{"store":${'{"re":'.repeat(levels)}1${'}'.repeat(levels)}}`;

test('refuses an answer that is nested too deeply for the judge’s stack', () => {
  expect(parseAnswer(storing(499), [1]).ok).toBe(true);
  expect(parseAnswer(storing(50_000), [1]).error).toContain('more than 500 levels');
});

test('takes a message to 0, and to no other stranger, for one to an unknown leader', () => {
  const errorOf = (to: number) =>
    parseAnswer(JSON.stringify({ send: [{ to, body: {} }] }), [1, 2]).error;
  expect(errorOf(0)).toContain('no leader was known yet');
  expect(errorOf(7)).not.toContain('leader');
});
