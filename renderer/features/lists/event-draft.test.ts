import { expect, test } from 'vitest';
import { BLANK_SCHEDULE, startsInPast } from './event-draft.ts';

const NOW = new Date(2026, 5, 10, 12, 30, 40).getTime();

test.each([
  ['2026-06-10', '12:29', false, true],
  ['2026-06-10', '12:30', false, false],
  ['2026-06-09', '', true, true],
  ['2026-06-10', '', true, false],
  ['2026-06-09', '', false, false],
  // A year that is still being typed.
  ['0020-06-10', '12:00', false, false],
])('%s %s, all day: %s, is in the past: %s', (date, time, isAllDay, isPast) => {
  expect(startsInPast({ ...BLANK_SCHEDULE, isAllDay, start: { date, time } }, NOW)).toBe(isPast);
});
