/** An event's times, as people type them in Berlin. */
import { parseSchedule } from './lists-and-topics.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

beforeEach(() => void vi.stubEnv('TZ', 'Europe/Berlin'));
afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['-20:00', 2],
  [' – 20:00', 2],
  ['/20:00', 2],
  ['-00:00', 6],
  ['/2031-06-15 02:00', 8],
])('18:00%s lasts %d hours', (end, hours) => {
  const start = Date.parse('2031-06-14T16:00Z');
  expect(parseSchedule(` 2031-06-14 18:00${end} | Hall`).value).toMatchObject({
    start,
    end: start + hours * 3_600_000,
  });
});

test.each([
  '2031-06-14 22:00-02:00',
  '2031-06-14 18:00-20',
  '2031-06-14T09:00-11:00',
  '2027-03-28 02:30',
])('%s is refused', (typed) => {
  expect(parseSchedule(typed).error?.message).toMatch(/local times|clocks/);
});

test('a monthly series can go by weekday', () => {
  const parsed = (by) =>
    parseSchedule(`2031-06-27 18:00 by ${by} until 2031-08-29 | Hall`, 'month');
  expect(parsed('last-weekday').value.rule).toMatchObject({ every: 'month-last-weekday', last: 3 });
  expect(parsed('moon').error.message).toMatch(/^months go by/);
});
