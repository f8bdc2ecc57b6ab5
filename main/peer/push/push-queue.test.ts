import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PushOutcome } from '../platform/push.ts';
import { Timeouts } from '../clock.ts';
import { GRACE_MS, PAUSE_MS, PushQueue, type QueuedMessage } from './push-queue.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const HOUR = 3_600_000;

function setUp(outcome: PushOutcome = 'sent') {
  const state = {
    isSender: true,
    isConnected: false,
    ringsElsewhere: false,
    isCatchingUp: false,
    confirmed: 0,
    holds: () => false,
  };
  const pushed: string[] = [];
  const queue = new PushQueue(new Timeouts(), {
    state: () => state,
    push: ({ text }) => {
      pushed.push(text);
      return Promise.resolve(outcome);
    },
  });
  const add = (text: string, seq: number | null = null) =>
    queue.add({ id: text, author: 'ada', text, seq });
  return { add, pushed, queue, state };
}

test('a burst is one push of its newest message, and the next waits for the pause', async () => {
  const { add, pushed } = setUp();
  for (let i = 1; i <= 1_000; i++) add(`${i}`);
  await vi.advanceTimersByTimeAsync(GRACE_MS);
  add('later');
  await vi.advanceTimersByTimeAsync(PAUSE_MS - 1);
  expect(pushed).toEqual(['1000']);
  await vi.advanceTimersByTimeAsync(HOUR);
  expect([pushed, vi.getTimerCount()]).toEqual([['1000', 'later'], 0]);
});

test('a confirmed or deleted message is not pushed', async () => {
  const { add, pushed, queue, state } = setUp();
  add('confirmed', 5);
  add('deleted', 6);
  state.confirmed = 5;
  queue.remove('deleted');
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(pushed).toEqual([]);
});

test('a backlog that comes in parts is one push, without what a late receipt covers', async () => {
  const { add, pushed, state } = setUp();
  state.isCatchingUp = true;
  for (const text of ['first', 'second', 'received']) {
    add(text);
    await vi.advanceTimersByTimeAsync(GRACE_MS);
  }
  Object.assign(state, {
    isCatchingUp: false,
    holds: ({ id }: QueuedMessage) => id === 'received',
  });
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(pushed).toEqual(['second']);
});

test('a catch-up that never ends only delays a push', async () => {
  const { add, pushed, state } = setUp();
  state.isCatchingUp = true;
  add('late');
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(pushed).toEqual(['late']);
});

test('a page that stays connected gets no push, and one that turns out to be frozen does', async () => {
  const { add, pushed, state } = setUp();
  state.isConnected = true;
  add('on screen');
  await vi.advanceTimersByTimeAsync(HOUR);
  state.isConnected = false;
  await vi.advanceTimersByTimeAsync(HOUR);
  state.isConnected = true;
  add('in the pocket');
  await vi.advanceTimersByTimeAsync(2 * GRACE_MS);
  state.isConnected = false;
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(pushed).toEqual(['in the pocket']);
});

test('a computer does not push what another was the sender for', async () => {
  const { add, pushed, state } = setUp();
  state.isSender = false;
  add('theirs');
  await vi.advanceTimersByTimeAsync(GRACE_MS);
  state.isSender = true;
  await vi.advanceTimersByTimeAsync(HOUR);
  expect(pushed).toEqual([]);
});

test('a failed push is tried four times, with back-off', async () => {
  const { add, pushed } = setUp('failed');
  add('unlucky');
  await vi.advanceTimersByTimeAsync(GRACE_MS + 2 * PAUSE_MS - 1);
  expect(pushed).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(HOUR);
  expect([pushed.length, vi.getTimerCount()]).toEqual([4, 0]);
});

test('while another device of the person is online, a message waits over ten seconds to be read there', async () => {
  const { add, pushed, state } = setUp();
  state.ringsElsewhere = true;
  add('read', 5);
  await vi.advanceTimersByTimeAsync(10_000);
  state.confirmed = 5;
  await vi.advanceTimersByTimeAsync(HOUR);
  add('unread', 6);
  await vi.advanceTimersByTimeAsync(4 * GRACE_MS);
  expect(pushed).toEqual(['unread']);
});
