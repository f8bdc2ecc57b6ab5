import { KeyedTokenBuckets, TokenBucket } from './token-bucket.ts';
import { expect, test } from 'vitest';

test('starts full, and refills at its rate up to its capacity', () => {
  const bucket = new TokenBucket({ rate: 2, capacity: 5 }, 1_000);
  expect(bucket.tryTake(5, 1_000)).toBe(true);
  expect([1_000, 1_500, 3_000, 60_000].map((now) => bucket.left(now))).toEqual([0, 1, 4, 5]);
});

test('tryTake takes nothing unless the reserve remains', () => {
  const bucket = TokenBucket.perSecond(5, 0);
  expect([bucket.tryTake(3, 0, 3), bucket.left(0)]).toEqual([false, 5]);
  expect([bucket.tryTake(2, 0, 3), bucket.left(0)]).toEqual([true, 3]);
});

test('take leaves a debt, and drain does not', () => {
  const [taken, drained] = [TokenBucket.perSecond(5, 0), TokenBucket.perSecond(5, 0)];
  taken.take(8);
  drained.drain(8);
  expect([taken.left(0), drained.left(0)]).toEqual([-3, 0]);
  expect([taken.left(1_000), drained.left(1_000)]).toEqual([2, 5]);
});

test('each key has its own bucket, which other keys neither empty nor refill', () => {
  const buckets = new KeyedTokenBuckets({ rate: 1, capacity: 2 });
  const tries = [
    ['a', 2, 0],
    ['a', 1, 0],
    ['b', 2, 500],
    ['a', 2, 1_000],
    ['b', 1, 2_000],
    ['a', 2, 2_000],
  ];
  expect(tries.map((one) => buckets.tryTake(...one))).toEqual([
    true,
    false,
    true,
    false,
    true,
    true,
  ]);
});
