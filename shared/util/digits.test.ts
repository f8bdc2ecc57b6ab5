import { expect, test } from 'vitest';
import { asciiDigits } from './digits.ts';

test('the digits of every numbering system that Intl knows have their values', () => {
  const numbers = Intl.supportedValuesOf('numberingSystem')
    .map((numberingSystem) => new Intl.NumberFormat('en', { numberingSystem, useGrouping: false }))
    .map((format) => format.format(1_234_567_890))
    .filter((number) => /^\p{Nd}+$/u.test(number));
  expect(numbers.length).toBeGreaterThan(50);
  expect(new Set(numbers.map(asciiDigits))).toEqual(new Set(['1234567890']));
});
