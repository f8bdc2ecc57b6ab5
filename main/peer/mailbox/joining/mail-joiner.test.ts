/** When a joining peer sends the join push to the inviter’s phone. */
import { MailMachine } from '../../../../shared/mailbox/machine.ts';
import { freshState } from '../../../../shared/mailbox/state.ts';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import { createIdentity } from '../../keys/identity.ts';
import { createInvite, bearerInviteOf } from '../../keys/invite.ts';
import { sealJoinPushes } from '../guests/sealed-join-pushes.ts';
import { mailIdentityOf } from '../../sealing/mail-identity.ts';
import { MailJoiner } from './mail-joiner.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

const ada = createIdentity();
const bearerInvite = bearerInviteOf(ada, createInvite(ada, { until: 0, uses: 0 }));
const tokens = [{ expiresAt: 2_000, authorization: 'vapid t=a.b.c, k=d' }];
const joinPush = {
  name: 'Ada',
  endpoint: 'https://push.invalid/1',
  topic: 'doorbell',
  body: 'AAAA',
  tokens,
};
const dated = { joinPushes: [joinPush], writtenAt: 1 };

/** The relays store a request at once. The join pushes are read from `a` and `b` when the test says so, and `c` is down. */
function guest({ answering = ['a', 'b'], isPageHidden = false, requestedAt = 0, ...joining } = {}) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const relays = ['a', 'b', 'c'];
  const data = { ...freshState(0), joining: { relays, requestedAt, ...joining } };
  const machine = new MailMachine(data);
  machine.setHidden(isPageHidden);
  const [send, subscribe] = [vi.fn(async (pushes) => pushes), vi.fn(() => ({ close: vi.fn() }))];
  const joiner = new MailJoiner({
    guard: (work) => void work(),
    isRecorded: () => false,
    joinPushes: { send },
    greetings: { addQueued: vi.fn(), markPosted: () => [], markUnposted: vi.fn() },
    stage: { kind: 'invited', parsedLink: { groupId: new Uint8Array(32), relays, bearerInvite } },
    checkedOptions: { protocol: 5 },
    keys: mailIdentityOf(createIdentity()),
    relays: {
      subscribe,
      post: async () => ({ storedAt: ['a', 'b'] }),
      statusOf: (url) => ({ state: url === 'c' ? 'unreachable' : 'ok' }),
    },
    mailStore: {
      data,
      machine,
      scheduleSave: vi.fn(),
      updateJoin: (to) => Object.assign(data.joining, to),
    },
    onChange: vi.fn(),
  });
  onTestFinished(() => joiner.close());
  const read = async (relay, pushes?) => {
    const [[, listener], [, otherGuests]] = subscribe.mock.calls;
    for (const one of answering) otherGuests.synced(one);
    await vi.advanceTimersByTimeAsync(100);
    if (pushes) listener.event(sealJoinPushes(pushes, bearerInvite, ada));
    listener.synced(relay);
    await vi.advanceTimersByTimeAsync(0);
  };
  return { joiner, read, send };
}

test('a flush waits for the join pushes, and sends them', async () => {
  const { joiner, read, send } = guest();
  const sentAtEnd = joiner.flush().then(() => send.mock.calls.length);
  await read('a');
  await read('b', dated);
  expect(await sentAtEnd).toBe(1);
});

test('a flush ends if no relay has join pushes', async () => {
  const { joiner, read, send } = guest();
  await Promise.all([joiner.flush(), read('a').then(() => read('b'))]);
  expect(send).not.toHaveBeenCalled();
});

test('a page that was hidden before its mailbox started pushes at once', async () => {
  const { read, send } = guest({ isPageHidden: true });
  await read('a', dated);
  expect(send).toHaveBeenCalledOnce();
});

test('a relay that is slow to list the other guests delays the push only briefly', async () => {
  const { read, send } = guest({ answering: ['a'], isPageHidden: true });
  await read('a', dated);
  expect(send).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1_500);
  expect(send).toHaveBeenCalledOnce();
});

test('an open page gives the members time to answer', async () => {
  const { joiner, read, send } = guest();
  await read('a', dated);
  joiner.trackUnanswered(true);
  await vi.advanceTimersByTimeAsync(6_000);
  expect(send).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2_000);
  expect(send).toHaveBeenCalledOnce();
});

test('a request of an earlier run pushes only once the relays have shown no welcome', async () => {
  const { joiner, read, send } = guest({ requestedAt: Date.now() });
  await read('a', dated);
  await joiner.flush();
  expect(send).not.toHaveBeenCalled();
  joiner.trackUnanswered(true);
  await joiner.flush();
  expect(send).toHaveBeenCalledOnce();
});

test.each([
  [1, 0],
  [3, 1],
])('a guest who returns after %i days pushes %i more times', async (days, pushes) => {
  const { joiner, read, send } = guest({
    requestedAt: Date.now() - days * DAY_MS,
    notified: ['Ada'],
  });
  await read('a', dated);
  joiner.trackUnanswered(true);
  await joiner.flush();
  expect(send).toHaveBeenCalledTimes(pushes);
});
