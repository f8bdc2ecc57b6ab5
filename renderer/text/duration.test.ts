/** Tests of media duration formatting. */
import { expect, test } from 'vitest';
import { formatMediaDuration } from './duration.ts';

test.each([
  [0.4, '0:00'],
  [7.9, '0:07'],
  [760, '12:40'],
  [3_723, '1:02:03'],
])('%d seconds are %s', (seconds, words) => {
  expect(formatMediaDuration(seconds)).toBe(words);
});
