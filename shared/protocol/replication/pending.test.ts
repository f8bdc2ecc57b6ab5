/** The pending queue: its order, and which messages may be sent. */
import { idOf, messageOf } from '../testing/entries.ts';
import { PendingQueue } from './pending.ts';
import { expect, test } from 'vitest';

const [m1, m2, m3, m4] = [messageOf(1, 1), messageOf(2, 1, 1), messageOf(3, 2), messageOf(4, 2, 3)];
const order = (pending: PendingQueue): string[] => [...pending.ids()];

test('keeps the order of arrival, and each message once', () => {
  const pending = new PendingQueue([m1]);
  pending.add(m2, true);
  pending.add(m1, true);
  expect(order(pending)).toEqual([m1.id, m2.id]);
  expect([pending.size, pending.get(m2.id), pending.has(m3.id)]).toEqual([2, m2, false]);
});

test('puts truncated messages at the front, in their order', () => {
  const pending = new PendingQueue([m3]);
  pending.addFront([m1, m2, m3]);
  expect(order(pending)).toEqual([m1.id, m2.id, m3.id]);
});

test('does not send a message before it is durable', () => {
  const pending = new PendingQueue([m1]);
  pending.add(m2, false);
  pending.add(m3, true);
  expect([...pending.sendable()]).toEqual([m1, m3]);
  expect(pending.isSendable(m2.id)).toBe(false);
  pending.markDurable(m2.id);
  expect([...pending.sendable()]).toEqual([m1, m2, m3]);
});

test('reports whether a removed id was present', () => {
  const pending = new PendingQueue([m4]);
  expect([pending.remove(m4.id), pending.remove(m4.id), pending.size]).toEqual([true, false, 0]);
});

test('treats an unknown id as absent', () => {
  const pending = new PendingQueue([]);
  pending.markDurable(idOf(9));
  expect([pending.isSendable(idOf(9)), pending.size]).toEqual([false, 0]);
});
