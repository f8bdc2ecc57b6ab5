/**
 * Which peer is asked for which message: each message of one peer, in order, one answer at a time.
 */
import { expect, test } from 'vitest';
import { idOf } from '../testing/entries.ts';
import { Wanted } from './missing-messages.ts';

const [a, b, c, d] = [idOf(1), idOf(2), idOf(3), idOf(4)];

test('asks for the next only when the last ones have come', () => {
  const wanted = new Wanted();
  wanted.add(1, [a, b, c], 0);
  expect(wanted.next(1, 2, 0)).toEqual([a, b]);
  expect(wanted.next(1, 2, 0)).toEqual([]);
  wanted.received(1, [d]);
  expect(wanted.next(1, 2, 0)).toEqual([]);
  wanted.received(1, [a, b]);
  expect(wanted.next(1, 2, 0)).toEqual([c]);
  wanted.received(1, [c]);
  expect([wanted.next(1, 2, 0), wanted.has(c)]).toEqual([[], false]);
});

test('asks nobody for what another peer is asked for', () => {
  const wanted = new Wanted();
  wanted.add(1, [a, b], 0);
  wanted.add(2, [a, b, c], 0);
  expect(wanted.next(2, 9, 0)).toEqual([c]);
  wanted.drop(1);
  wanted.add(2, [a, b, c], 0);
  wanted.received(2, [c]);
  expect(wanted.next(2, 9, 0)).toEqual([a, b]);
});

test('does not take what is told to everybody for an answer', () => {
  const wanted = new Wanted();
  wanted.add(1, [a, b, c], 0);
  wanted.next(1, 2, 0);
  wanted.received(1, [c]);
  expect([a, b, c].map((id) => wanted.has(id))).toEqual([true, true, false]);
  expect(wanted.next(1, 2, 0)).toEqual([]);
});

test('takes what an answer leaves out for what the peer has no more', () => {
  const wanted = new Wanted();
  wanted.add(1, [a, b, c, d], 0);
  wanted.next(1, 9, 0);
  wanted.received(1, [a, c]);
  expect([wanted.has(b), wanted.next(1, 9, 0)]).toEqual([false, [d]]);
});

test('waits for nobody for ever', () => {
  const wanted = new Wanted();
  wanted.add(1, [a], 0);
  wanted.add(2, [b], 0);
  wanted.next(1, 9, 0);
  wanted.next(2, 9, 100);
  wanted.dropIfSilent(2, 50);
  wanted.expire(50);
  expect([wanted.has(a), wanted.has(b)]).toEqual([false, true]);
  wanted.clear();
  expect(wanted.has(b)).toBe(false);
});

test('forgets what turned out to be here', () => {
  const wanted = new Wanted();
  wanted.add(1, [a, b, c], 0);
  wanted.forget(1, [a, c]);
  expect(wanted.next(1, 9, 0)).toEqual([b]);
});

test('does not ask one peer for more than it may offer', () => {
  const wanted = new Wanted();
  expect(wanted.add(1, [a, b, c], 0, 2)).toEqual([a, b]);
  expect(wanted.next(1, 1, 0)).toEqual([a]);
  wanted.received(1, [a]);
  expect(wanted.add(1, [c, d], 0, 2)).toEqual([c]);
  expect(wanted.has(d)).toBe(false);
});
