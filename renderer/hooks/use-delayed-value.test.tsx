/** Tests of which values are shown at once and which are delayed. */
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useDelayedValue } from './use-delayed-value.ts';

beforeEach(() => vi.useFakeTimers());

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** Negative numbers are transient, and so delayed, unless one is already shown. */
function show(first: number) {
  return renderHook(
    ({ value }) => useDelayedValue(value, (next, shown) => (next < 0 && shown >= 0 ? 300 : 0)),
    {
      initialProps: { value: first },
    },
  );
}

function pass(ms: number): void {
  act(() => void vi.advanceTimersByTime(ms));
}

test('the initial value is always shown', () => {
  expect(show(-1).result.current).toBe(-1);
});

test('a non-transient value is shown at once', () => {
  const { result, rerender } = show(1);
  rerender({ value: 2 });
  expect(result.current).toBe(2);
});

test('a value that ends within its delay is never shown', () => {
  const { result, rerender } = show(1);
  rerender({ value: -1 });
  pass(299);
  expect(result.current).toBe(1);
  rerender({ value: 2 });
  expect(result.current).toBe(2);
  pass(1000);
  expect(result.current).toBe(2);
});

test('after the delay the latest value is shown, and later ones follow at once', () => {
  const { result, rerender } = show(1);
  rerender({ value: -1 });
  pass(200);
  rerender({ value: -2 });
  expect(result.current).toBe(1);
  pass(100);
  expect(result.current).toBe(-2);
  rerender({ value: -3 });
  expect(result.current).toBe(-3);
});

test('each new transient period restarts the delay', () => {
  const { result, rerender } = show(1);
  for (const value of [-1, 2, -1]) {
    rerender({ value });
    pass(200);
  }
  expect(result.current).toBe(2);
  pass(100);
  expect(result.current).toBe(-1);
});

test('values with different delays do not restart it', () => {
  const { result, rerender } = renderHook(({ value }) => useDelayedValue(value, (next) => next), {
    initialProps: { value: 0 },
  });
  for (const value of [300, 400, 300]) {
    rerender({ value });
    pass(100);
  }
  expect(result.current).toBe(300);
});
