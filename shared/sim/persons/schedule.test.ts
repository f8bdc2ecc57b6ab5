/** A slice of the persons' simulation; e2e/sim/persons.ts runs any number of schedules. */
import { runPersonsSchedule } from './schedule.ts';
import { expect, test } from 'vitest';

test('all peers derive the same persons, seats and texts in 200 schedules, which link, retire, remove and inherit', () => {
  const outcomes = Array.from({ length: 200 }, (_, i) => ({
    seed: i + 1,
    ...runPersonsSchedule(i + 1),
  }));
  expect(outcomes.filter(({ failure }) => failure !== null)).toEqual([]);
  for (const achieved of ['linked', 'retired', 'removed', 'heirs', 'inheritedSeats'] as const) {
    expect(outcomes.filter((outcome) => outcome[achieved] > 0).length).toBeGreaterThan(20);
  }
});
