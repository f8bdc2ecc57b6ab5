/** A slice of the model of recovery; `npm run sim -- --recovery` runs any number of schedules. */
import { runRecoverySchedule } from './schedule.ts';
import { expect, test } from 'vitest';

test.for([5_226, 14_037, 18_165, 207_806])(
  'no device goes round between forks, with seed %i',
  (seed) => {
    expect(runRecoverySchedule(seed).failure).toBeNull();
  },
);

test.for([
  ['a tap covers a dismissed admin’s fork that an admin has followed', 18_666],
  ['a snapshot that is refused late awaits all witnesses', 200_259],
  ['a repair does not wait for a member whom the admin has removed', 313_151],
  ['the first tap leads to the rival that prevails', 313_939],
])('%s', ([, seed]) => {
  expect(runRecoverySchedule(seed).failure).toBeNull();
});

test('200 schedules end in one history, and need each kind of tap', () => {
  const outcomes = Array.from({ length: 200 }, (_, i) => ({
    seed: i + 1,
    ...runRecoverySchedule(i + 1),
  }));
  expect(outcomes.filter(({ failure }) => failure !== null)).toEqual([]);
  for (const offer of Object.keys(outcomes[0].taps))
    expect(outcomes.filter(({ taps }) => taps[offer] > 0).length, offer).toBeGreaterThan(0);
});
