import { CASES, verdictIn } from './testing/finality-cases.ts';
import { expect, test } from 'vitest';

test.each(CASES)('%s', (_, example, verdict) => {
  expect(verdictIn(example)).toBe(verdict);
});
