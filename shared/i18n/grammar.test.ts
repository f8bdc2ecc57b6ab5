import { grammarOf } from './grammar.ts';
import { expect, test } from 'vitest';

test.each([
  [0, '0 bytes'],
  [999, '999 bytes'],
  [1_000, '1 kB'],
  [99_960, '100 kB'],
  [3_449_000, '3.4 MB'],
  [4 * 1024 ** 3, '4.3 GB'],
])('%i bytes are %s', (size, words) => {
  expect(grammarOf('en').fileSize(size)).toBe(words);
});
