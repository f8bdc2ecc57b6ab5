import { keyOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import { finalAt, linkOf, startPeer, until, valueOf } from '../testing/peers.ts';
import { LAG_THRESHOLD, RecentMessagesExchange } from './recent-exchange.ts';
import { decodeRecentFrame, encodeRecentFrame } from './recent-frames.ts';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

test('a newcomer reads the newest messages, with names, topics and hidings, before half of the history', async () => {
  const { peer: ada } = await startPeer(1, { name: 'Ada', groupName: 'Choir' });
  const topic = { name: 'Trip' };
  await finalAt(ada, ada.info.renameGroup({ name: 'Our choir' }));
  valueOf(await ada.topics.getOrCreateTopic(topic));
  for (let i = 0; i < LAG_THRESHOLD + 400; i++)
    ada.messages.enqueueText({ text: i < LAG_THRESHOLD ? 'x'.repeat(4_000) : 'y' }, () => {});
  const newest = valueOf(await ada.messages.sendText({ text: 'The newest' }));
  await finalAt(ada, ada.messages.hideMessage({ message: newest, isHidden: true }));
  const isNewest = ({ message }) => message?.id === newest;
  const seen = { finals: 0, status: null };
  let ben = null;
  const onEvent = ({ entries, kind }) => {
    if (kind !== 'final') return;
    if (ben?.events.some(isNewest) !== true) seen.finals += entries.length;
    else seen.status ??= ben.peer.status();
  };
  ben = await startPeer(2, { inviteLink: await linkOf(ada), onEvent });
  await until(() => expect(ben.peer.status().commit).toBeGreaterThan(LAG_THRESHOLD + 400));
  expect(seen.finals).toBeLessThan(LAG_THRESHOLD / 2);
  const detached = ben.events
    .filter(({ message }) => message?.isDetached)
    .map(({ message }) => message.payload);
  expect(detached.length).toBeLessThan(400);
  expect(detached.findIndex(({ kind }) => kind === 'hiding')).toBeGreaterThan(-1);
  expect(detached.at(-1)).toEqual({ kind: 'text', text: 'The newest' });
  expect(seen.status).toMatchObject({ groupName: 'Our choir', topics: [topic] });
  await until(() => expect(ben.peer.history.pending()).toEqual([]));
});

describe('the limits of the exchange', () => {
  function connect({ isAuthorised = true, isIntact = true, commitIndex = 10, joins = false } = {}) {
    const [sent, select, addUnlessLogged] = [[], vi.fn(async () => []), vi.fn(async () => {})];
    const exchange = new RecentMessagesExchange({
      guard: (work) => void work(),
      runner: { commitIndex },
      detachedMessages: { addUnlessLogged },
      group: {
        roster: { isAuthorised: () => isAuthorised },
        isIntact: () => isIntact,
        hasValidSignature: () => true,
      },
      network: {
        connections: {
          queuedBytes: () => 0,
          sendFrame: (_to, _subprotocol, bytes) => sent.push(decodeRecentFrame(bytes)),
        },
      },
      recentSource: { select },
    });
    if (joins) exchange.onGroupLearned();
    exchange.onConnected({ id: 2, key: keyOf(2) });
    const take = (frame) => exchange.handleFrame(2, encodeRecentFrame(frame));
    return { addUnlessLogged, exchange, select, sent, take };
  }
  const REPLY = { kind: 'reply', commit: 9_000, messages: [messageOf(1, 2)] };

  test('only a peer that is far behind asks, once', () => {
    const { exchange, sent } = connect();
    exchange.trackCommit(2, 10 + LAG_THRESHOLD);
    expect(sent).toEqual([]);
    exchange.trackCommit(2, 9_000);
    exchange.trackCommit(2, 9_000);
    expect(sent).toEqual([{ kind: 'request', after: 10 }]);
  });

  test('a peer that has just joined asks without waiting for a frame, once, and only that member', () => {
    const { addUnlessLogged, exchange, sent, take } = connect({ commitIndex: 0, joins: true });
    expect(sent).toEqual([{ kind: 'request', after: 0 }]);
    exchange.onConnected({ id: 3, key: keyOf(3) });
    exchange.trackCommit(2, 9_000);
    exchange.trackCommit(3, 9_000);
    expect(sent).toHaveLength(1);
    take(REPLY);
    expect(addUnlessLogged).toHaveBeenCalledOnce();
  });

  test('a joining peer asks again if that member was lost, or had a short history', () => {
    const [lost, short] = [0, 0].map((commitIndex) => connect({ commitIndex, joins: true }));
    lost.exchange.onDisconnected(2);
    lost.exchange.onConnected({ id: 2, key: keyOf(2) });
    short.exchange.trackCommit(2, 10);
    for (const { exchange } of [lost, short]) exchange.trackCommit(2, 9_000);
    expect([lost.sent.length, short.sent.length]).toEqual([2, 2]);
  });

  test('a short history is left to the catch-up', () => {
    const { select, take } = connect({ commitIndex: LAG_THRESHOLD });
    take({ kind: 'request', after: 0 });
    expect(select).not.toHaveBeenCalled();
  });

  test('the first request has a head start over a catch-up, which ends also without an answer', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { exchange } = connect();
    expect(exchange.headStart()).toBeNull();
    exchange.trackCommit(2, 9_000);
    const ended = vi.fn();
    void exchange.headStart().then(ended);
    await vi.advanceTimersByTimeAsync(2_000);
    expect(ended).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(ended).toHaveBeenCalled();
    exchange.trackCommit(2, 19_000);
    expect(exchange.headStart()).toBeNull();
  });

  test('a burst of requests gets two answers, and none if they are not a member’s', () => {
    const [member, other] = [true, false].map((isAuthorised) =>
      connect({ isAuthorised, commitIndex: 9_000 }),
    );
    for (let i = 0; i < 20; i++)
      for (const { take } of [member, other]) take({ kind: 'request', after: 0 });
    expect([member, other].map(({ select }) => select.mock.calls.length)).toEqual([2, 0]);
  });

  test('an unsolicited reply is ignored, and a damaged one ends the connection', () => {
    const { addUnlessLogged, exchange, take } = connect({ isIntact: false });
    expect(take(REPLY)).toBe(true);
    exchange.trackCommit(2, 9_000);
    expect([take(REPLY), exchange.handleFrame(2, new Uint8Array([7]))]).toEqual([false, false]);
    expect(addUnlessLogged).not.toHaveBeenCalled();
  });
});
