import { expect, test } from 'vitest';
import { parseLifetime } from './typed-lifetime.ts';

test.each([
  ['5s', 5],
  [' 7 D ', 604_800],
  ['1h 30m', 5_400],
  ['1,5 Stunden', 5_400],
  ['4 weeks', 2_419_200],
  ['1y', 31_536_000],
  ['Off', 0],
  ['0', 0],
])('“%s” is %i seconds', (typed, seconds) => {
  expect(parseLifetime(typed)).toBe(seconds);
});

test.each(['', '7', '4s', '0.1s', '-1d', '101y', '1 month', '1,000 s', '7d please', 'soon'])(
  '“%s” is no lifetime',
  (typed) => expect(parseLifetime(typed)).toBeNull(),
);
