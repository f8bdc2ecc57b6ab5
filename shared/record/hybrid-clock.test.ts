import { CLOCK_LEAD_MAX_MS, HybridClock } from './hybrid-clock.ts';
import { expect, test } from 'vitest';

const NOW = 1_800_000_000_000;

function after(...times: readonly number[]): HybridClock {
  const clock = new HybridClock();
  for (const time of times) clock.observe(time, NOW);
  return clock;
}

test('is the wall clock while that is ahead of every record', () => {
  expect(after(NOW - 1).next(NOW)).toBe(NOW);
});

test.each([0, 120_000, CLOCK_LEAD_MAX_MS - 1])('passes a record that is %i ms ahead', (lead) => {
  expect(after(NOW + lead, NOW - 5).next(NOW)).toBe(NOW + lead + 1);
});

test('ignores a record beyond the bound, and still passes the others', () => {
  expect(after(NOW + 50, NOW + CLOCK_LEAD_MAX_MS).next(NOW)).toBe(NOW + 51);
});

test('passes a record that arrives within the millisecond of its last one', () => {
  const clock = after();
  clock.observe(clock.next(NOW), NOW);
  expect(clock.next(NOW)).toBe(NOW + 1);
});

test('goes on while it is ahead, but no faster than the wall clock', () => {
  const clock = after(NOW + 50);
  const times = [0, 0, 0, 1, 9, 99].map((passed) => clock.next(NOW + passed) - NOW);
  expect(times).toEqual([51, 51, 51, 52, 53, 99]);
});

test('returns to a wall clock that was set back by more than the bound', () => {
  const clock = after();
  clock.next(NOW + 2 * CLOCK_LEAD_MAX_MS);
  clock.observe(NOW + 50, NOW);
  expect(clock.next(NOW)).toBe(NOW + 51);
});
