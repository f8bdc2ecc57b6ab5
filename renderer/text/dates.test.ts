/** Tests of date and time formatting, in local time for any time zone. */
import { afterEach, expect, test, vi } from 'vitest';
import {
  dayOf,
  formatBrief,
  formatDay,
  formatFull,
  formatTime,
  formatWritten,
  isoTime,
} from './dates.ts';
import { daysAfter } from './month.ts';

afterEach(() => vi.unstubAllEnvs());

const now = new Date(2026, 10, 23, 9, 30).getTime();

test.each([
  [new Date(2026, 10, 23, 0, 0), 'Today'],
  [new Date(2026, 10, 22, 23, 59), 'Yesterday'],
  [new Date(2026, 10, 21, 12, 0), 'Saturday 21 November 2026'],
  [new Date(2025, 10, 23, 12, 0), 'Sunday 23 November 2025'],
])('%s', (at, words) => {
  expect(formatDay(at.getTime(), now).replace(',', '')).toBe(words);
});

test.each([
  [new Date(2026, 10, 23, 7, 20), 'today'],
  [new Date(2026, 10, 22, 7, 20), 'yesterday'],
  [new Date(2026, 10, 20, 7, 20), 'Fri'],
  [new Date(2026, 10, 12, 7, 20), '12 Nov'],
  [new Date(2025, 10, 23, 7, 20), '23 Nov 2025'],
])('%s was written %s', (at, day) => {
  const words = `written ${day}, ${formatTime(at.getTime())}`;
  expect(formatWritten(at.getTime(), now)).toBe(words);
});

test.each([
  [new Date(2026, 10, 23, 7, 20), formatTime(new Date(2026, 10, 23, 7, 20).getTime())],
  [new Date(2026, 10, 22, 23, 59), 'Yesterday'],
  [new Date(2026, 10, 17, 0, 0), 'Tue'],
  [new Date(2026, 10, 16, 12, 0), '16 Nov'],
  [new Date(2026, 11, 24, 12, 0), '24 Dec'],
])('%s is %s in a list', (at, words) => {
  expect(formatBrief(at.getTime(), now)).toBe(words);
});

test('times follow a change of time zone', () => {
  const noon = Date.UTC(2026, 11, 23, 12);
  vi.stubEnv('TZ', 'Europe/Berlin');
  expect([formatTime(noon), formatFull(noon)]).toEqual([
    '13:00',
    expect.stringContaining('13:00:00'),
  ]);
  vi.stubEnv('TZ', 'Asia/Tokyo');
  expect([formatTime(noon), formatFull(noon)]).toEqual([
    '21:00',
    expect.stringContaining('21:00:00'),
  ]);
});

test('days begin at local midnight', () => {
  expect(dayOf(now)).toBe(new Date(2026, 10, 23).getTime());
  expect(daysAfter(now, 1)).toBe(new Date(2026, 10, 24).getTime());
});

test.each([2 ** 53, 8.64e15 + 1, -8.64e15 - 1, Infinity, NaN, 8.64e15, -8.64e15])(
  'the extreme or invalid timestamp %d is formatted without throwing',
  (at) => {
    const words = [
      formatDay(at, now),
      formatWritten(at, now),
      formatBrief(at, now),
      formatTime(at),
      formatFull(at),
    ];
    expect(words.every((text) => text !== '')).toBe(true);
    expect(isoTime(at) === undefined).toBe(!(Math.abs(at) <= 8.64e15));
  },
);
