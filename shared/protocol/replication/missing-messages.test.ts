/** Requests for missing messages: each from one peer, in order, one request at a time. */
import { idOf } from '../testing/entries.ts';
import { MissingMessages } from './missing-messages.ts';
import { expect, test } from 'vitest';

const [a, b, c, d] = [idOf(1), idOf(2), idOf(3), idOf(4)];

test('requests the next ids only after the previous ones have arrived', () => {
  const wanted = new MissingMessages();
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

test('does not request an id from a second peer', () => {
  const wanted = new MissingMessages();
  wanted.add(1, [a, b], 0);
  wanted.add(2, [a, b, c], 0);
  expect(wanted.next(2, 9, 0)).toEqual([c]);
  wanted.drop(1);
  wanted.add(2, [a, b, c], 0);
  wanted.received(2, [c]);
  expect(wanted.next(2, 9, 0)).toEqual([a, b]);
});

test('does not treat a broadcast as a reply', () => {
  const wanted = new MissingMessages();
  wanted.add(1, [a, b, c], 0);
  wanted.next(1, 2, 0);
  wanted.received(1, [c]);
  expect([a, b, c].map((id) => wanted.has(id))).toEqual([true, true, false]);
  expect(wanted.next(1, 2, 0)).toEqual([]);
});

test('drops the ids that a reply skips', () => {
  const wanted = new MissingMessages();
  wanted.add(1, [a, b, c, d], 0);
  wanted.next(1, 9, 0);
  wanted.received(1, [a, c]);
  expect([wanted.has(b), wanted.next(1, 9, 0)]).toEqual([false, [d]]);
});

test('expires a peer that does not reply', () => {
  const wanted = new MissingMessages();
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

test('drops ids that turn out to be held already', () => {
  const wanted = new MissingMessages();
  wanted.add(1, [a, b, c], 0);
  wanted.forget(1, [a, c]);
  expect(wanted.next(1, 9, 0)).toEqual([b]);
});

test('caps the ids requested from one peer', () => {
  const wanted = new MissingMessages();
  expect(wanted.add(1, [a, b, c], 0, 2)).toEqual([a, b]);
  expect(wanted.next(1, 1, 0)).toEqual([a]);
  wanted.received(1, [a]);
  expect(wanted.add(1, [c, d], 0, 2)).toEqual([c]);
  expect(wanted.has(d)).toBe(false);
});
