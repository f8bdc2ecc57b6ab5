import { CongestionWindow } from './congestion-window.ts';
import { expect, test } from 'vitest';

/** The window size after many repetitions of these round-trip times. */
function after(answersMs: readonly number[]): number {
  const window = new CongestionWindow();
  for (let i = 0; i < 200; i++) window.addSample(answersMs[i % answersMs.length] ?? 0);
  return window.bytes;
}

test('the window is small on a congested connection and large on an idle one, even on a busy computer', () => {
  expect(after([1])).toBe(4 * 1024 * 1024);
  expect(after([1, 60, 2, 3])).toBe(4 * 1024 * 1024);
  expect(after([1, ...Array<number>(199).fill(40)])).toBe(4 * 1024);
});

test('one very late PING reply shrinks the window', () => {
  const window = new CongestionWindow();
  window.addSample(1);
  const before = window.bytes;
  window.addSample(300);
  expect(window.bytes).toBe(before / 2);
});
