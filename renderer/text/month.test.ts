/** Tests of the calendar's date arithmetic. */
import { afterEach, expect, test } from 'vitest';
import { setAppLanguage } from '../../shared/i18n/texts.ts';
import { daysAfter, monthsAfter, isoDateOf, weeksAround } from './month.ts';

const day = (month: number, date: number, year = 2026): number =>
  new Date(year, month - 1, date).getTime();

afterEach(() => setAppLanguage('en', 'en-GB'));

test.each([
  ['en-GB', '2026-11-30'],
  ['en-US', '2026-11-29'],
  ['de-DE', '2026-11-30'],
])('in %s the first week around 24 December 2026 begins on %s', (place, first) => {
  setAppLanguage('system', place);
  const weeks = weeksAround(day(12, 24));
  expect(isoDateOf(weeks[0]?.[0] ?? 0)).toBe(first);
  const all = weeks.flat();
  expect(all).toHaveLength(42);
  expect(all).toContain(day(12, 31));
});

test('adding days or months yields a valid date', () => {
  expect(daysAfter(day(12, 31), 1)).toBe(day(1, 1, 2027));
  expect(monthsAfter(day(3, 31), -1)).toBe(day(2, 28));
  expect(monthsAfter(day(12, 24), 1)).toBe(day(1, 24, 2027));
  expect(isoDateOf(day(3, 1))).toBe('2026-03-01');
});
