import { STRANGERS_BYTES_PER_SECOND } from './limits.ts';
import { ReadBudgetShare } from './read-budget.ts';
import { expect, test } from 'vitest';

const second = STRANGERS_BYTES_PER_SECOND;
const nothing = { reads: 0, bytes: 0, frames: 0, sentBytes: 0 };

test('a peer that sends little is never paused', () => {
  const part = new ReadBudgetShare();
  for (let now = 0; now < 10_000; now += 250) {
    expect(part.use({ reads: 2, bytes: 300, frames: 2, sentBytes: 1_000 }, 9, now)).toBe(0);
  }
});

test.each([
  ['many bytes', { ...nothing, bytes: second }],
  ['many small pieces', { ...nothing, reads: second / 512 }],
  ['many frames', { ...nothing, frames: second / 1_024 }],
  ['questions with long answers', { ...nothing, sentBytes: 32 * second }],
])(
  'a peer that sends %s is paused, for longer the more peers share the budget',
  (_what, traffic) => {
    expect(new ReadBudgetShare().use(traffic, 1, 0)).toBe(1_000);
    expect(new ReadBudgetShare().use(traffic, 5, 0)).toBe(5_000);
  },
);
