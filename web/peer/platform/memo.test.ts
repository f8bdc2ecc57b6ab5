import { expect, test, vi } from 'vitest';
import { createMemo } from './memo.ts';

test('computes a key once, also if the result is false', () => {
  const [memo, compute] = [createMemo(2), vi.fn(() => false)];
  expect([memo('a', compute), memo('a', compute)]).toEqual([false, false]);
  expect(compute).toHaveBeenCalledOnce();
});

test('evicts the oldest key when it is full', () => {
  const memo = createMemo(2);
  for (const key of ['a', 'b', 'c']) memo(key, () => 'first');
  expect(['c', 'b', 'a'].map((key) => memo(key, () => 'again'))).toEqual([
    'first',
    'first',
    'again',
  ]);
});
