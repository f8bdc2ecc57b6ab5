/** The plan of the nemesis depends on nothing but its options. */
import { expect, test } from 'vitest';
import { drawPlan } from './processes/nemesis/plan.ts';

test('the same seed and length generate the same plan', () => {
  const options = { seed: 7, lastsMs: 60_000, peers: 5, kinds: ['kill', 'split'] as const };
  expect(drawPlan(options)).toEqual(drawPlan(options));
  expect(drawPlan({ ...options, seed: 8 })).not.toEqual(drawPlan(options));
});
