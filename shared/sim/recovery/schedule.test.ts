/** A slice of the model of recovery; `npm run sim -- --recovery` runs any number of schedules. */
import { runRecoverySchedule } from './schedule.ts';
import { expect, test } from 'vitest';

const PLAIN = { hasTypedIds: false, membersFork: false, adminsTapAtOnce: false };

test.for([5_226, 14_037, 18_165, 207_806])(
  'no device goes round between forks, with seed %i',
  (seed) => {
    expect(runRecoverySchedule(seed, undefined, PLAIN).failure).toBeNull();
  },
);

test.for([
  ['a tap covers a dismissed admin’s fork that an admin has followed', 18_666],
  ['a snapshot that is refused late awaits all attesters', 200_259],
  ['a repair does not wait for a member whom the admin has removed', 313_151],
  ['the first tap leads to the rival that prevails', 313_939],
  ['two admins’ forks are ranked alike on both sides', 1_026_221],
  ['an older group name does not answer a repeat', 77_012_047],
])('%s', ([, seed]) => {
  expect(runRecoverySchedule(seed, undefined, PLAIN).failure).toBeNull();
});

test.for([
  ['with typed ids, a tap covers a fork that a second member follows later', 31_066],
  ['with typed ids, a sole voter in doubt goes on after it has removed its attester', 31_943],
  ['a tap covers the rival of one who is an admin only in the other order', 5_001_098],
  ['with typed ids, both sides give up their order', 7_036_908],
  ['with typed ids, nobody is left who has the first entry of the fork', 43_014_946],
  ['a tap covers a member’s later fork that a second member has followed', 28_068_229],
  ['a removed member’s later fork does not hide the one that others have followed', 44_083_529],
  ['two forks of a removed member do not replace each other for ever', 44_051_591],
  ['a repair waits for the copy of a member who has left', 44_067_346],
  ['a copy in doubt repeats no decision', 43_984],
  ['a vote of the lost original in another fork raises a new doubt', 8_003_729],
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
