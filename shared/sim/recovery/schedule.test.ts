/** A slice of the model of recovery; `npm run sim -- --recovery` runs any number of schedules. */
import { runRecoverySchedule } from './schedule.ts';
import { expect, test } from 'vitest';

test('200 schedules end in one history, and need each kind of tap', () => {
  const outcomes = Array.from({ length: 200 }, (_, i) => ({
    seed: i + 1,
    ...runRecoverySchedule(i + 1),
  }));
  expect(outcomes.filter(({ failure }) => failure !== null)).toEqual([]);
  for (const offer of Object.keys(outcomes[0].taps))
    expect(outcomes.filter(({ taps }) => taps[offer] > 0).length, offer).toBeGreaterThan(0);
});
