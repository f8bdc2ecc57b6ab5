/** The faults that a seed draws for the checker of cuts leave nothing out. */
import { expect, test } from 'vitest';
import { FAULTS, fits, planOf } from './year/cuts/faults.ts';
import { isJournalled } from './year/cuts/tap.ts';
import { CASES } from './year/cuts/taps.ts';

test.for([1, 2, 3])('seed %i meets every tap, every fault and every pair', (seed) => {
  const plan = [...planOf(CASES, seed)];
  expect(plan.filter(([, drawn]) => drawn.length === 0)).toEqual([]);
  expect(plan.filter(([one, drawn]) => drawn.some((faults) => !fits(one, faults)))).toEqual([]);
  const all = plan.flatMap(([, drawn]) => drawn.map((faults) => faults.join()));
  // The two futures make no pair.
  const combinations = (FAULTS.length * (FAULTS.length + 1)) / 2 - 1;
  expect(new Set(all).size).toBe(combinations);
  const journalled = plan.flatMap(([{ tap }, drawn]) => (isJournalled(tap) ? drawn : []));
  expect(journalled).toEqual(expect.arrayContaining(FAULTS.map((fault) => [fault])));
  expect(all.length).toBeLessThan(CASES.length + combinations);
});
