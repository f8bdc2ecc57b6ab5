/** The element that holds the rows moves with them, and stays inside the list. */
import { renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useShift } from './use-row-offset.ts';

/** The shift after each of these steps: the first of three rows, where it starts, and the height of the list. */
function shiftsFor(...steps: readonly (readonly [number, number, number])[]): readonly number[] {
  const { rerender, result } = renderHook(
    ([first, start, height]) => {
      const items = [0, 1, 2].map((at) => ({ key: first + at, start: start + 50 * at }));
      return useShift(items, height);
    },
    { initialProps: steps[0] ?? [0, 0, 0] },
  );
  return steps.map((step) => {
    rerender(step);
    return result.current;
  });
}

test('the element stays while somebody scrolls, and follows when a row above grows', () => {
  expect(shiftsFor([20, 1_000, 2_000], [19, 950, 2_000], [19, 980, 2_030])).toEqual([
    1_000, 1_000, 1_030,
  ]);
});

test('the element moves back to the first row when it would lie below the end of the list', () => {
  expect(shiftsFor([20, 1_000, 2_000], [19, 950, 2_000], [18, 900, 2_000], [17, 850, 990])).toEqual(
    [1_000, 1_000, 1_000, 850],
  );
});
