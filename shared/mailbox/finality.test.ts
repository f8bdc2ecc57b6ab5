import { CASES, finalityIn } from './testing/finality-cases.ts';
import { expect, test } from 'vitest';

test.each(CASES)('%s', (_, example, finality) => {
  expect(finalityIn(example)).toBe(finality);
});
