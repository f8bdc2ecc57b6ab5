/** Floods from one source and from many. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SourceRateLimiter } from './rate-limit.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
});

afterEach(() => {
  vi.useRealTimers();
});

test('one source cannot use up the shared limit, and all sources together cannot exceed it', () => {
  const quota = new SourceRateLimiter({ fromOne: 3, fromAll: 5 });
  const taken = (place: string): number =>
    Array.from({ length: 100 }, () => quota.tryTake(place)).filter(Boolean).length;
  expect(['a', 'b', 'c'].map(taken)).toEqual([3, 2, 0]);
  vi.advanceTimersByTime(1_000);
  expect(['c', 'a'].map(taken)).toEqual([3, 2]);
});
