import { expect, test } from 'vitest';
import { ticksBetween } from './processor-time.mjs';

/** Each process as [pid, own, reaped]. */
const sampleWith = (...processes: number[][]) =>
  new Map(processes.map(([pid, own, reaped]) => [pid, { own, reaped }]));

const BEFORE = sampleWith([1, 10, 0], [2, 50, 5]);

test.each([
  ['running processes add what they have used since', sampleWith([1, 12, 0], [2, 53, 5]), 5],
  ['a new process adds all its time', sampleWith([1, 10, 0], [2, 50, 5], [3, 7, 1]), 8],
  ['a child that no sample has seen counts', sampleWith([1, 10, 4], [2, 50, 5]), 4],
  ['a child that was waited for counts once', sampleWith([1, 10, 58]), 3],
  ['an orphan that has ended takes nothing back', sampleWith([1, 12, 0]), 2],
])('%s', (_, now, ticks) => {
  expect(ticksBetween(BEFORE, now)).toBe(ticks);
});
