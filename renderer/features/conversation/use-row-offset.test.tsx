/** Tests that the rows' container follows its rows and stays inside the list. */
import { renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useRowOffset } from './use-row-offset.ts';

/** The offset after each step. A step is the first of three rows, its start, and the list's height. */
function shiftsFor(...steps: readonly (readonly [number, number, number])[]): readonly number[] {
  const { rerender, result } = renderHook(
    ([first, start, height]) => {
      const items = [0, 1, 2].map((at) => ({ key: first + at, start: start + 50 * at }));
      return useRowOffset(items, height);
    },
    { initialProps: steps[0] ?? [0, 0, 0] },
  );
  return steps.map((step) => {
    rerender(step);
    return result.current;
  });
}

test('the container stays put while scrolling, and follows when a row above grows', () => {
  expect(shiftsFor([20, 1_000, 2_000], [19, 950, 2_000], [19, 980, 2_030])).toEqual([
    1_000, 1_000, 1_030,
  ]);
});

test('the container resets to the first row when it would lie past the end of the list', () => {
  expect(shiftsFor([20, 1_000, 2_000], [19, 950, 2_000], [18, 900, 2_000], [17, 850, 990])).toEqual(
    [1_000, 1_000, 1_000, 850],
  );
});
