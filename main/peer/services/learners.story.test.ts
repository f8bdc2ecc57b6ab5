/** Learners among real peers: their records, their ids, a founder's handover, and an admin's ban. */
import type { Peer } from '../assembly/peer.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  openTestPeer,
  startPeer,
  type TestPeer,
  until,
} from '../testing/peers.ts';
import { expect, test } from 'vitest';

function learnersAt(peer: Peer): readonly (readonly [number, string])[] {
  return peer.status().members.flatMap(({ id, learner, name }) => (learner ? [[id, name]] : []));
}

async function joinLearner(id: number, host: Peer): Promise<TestPeer> {
  const joined = await startPeer(id, {
    inviteLink: await linkOf(host),
    learner: true,
    name: 'Mia',
  });
  await finalAt(joined.peer, joined.peer.messages.sendText({ text: 'hello' }));
  return joined;
}

function errorsOf({ events }: Pick<TestPeer, 'events'>): readonly string[] {
  return events.flatMap((event) => (event.kind === 'error' ? [event.error.code] : []));
}

test('a learner writes without a vote, and keeps its name and id while it is away', async () => {
  const ada = await startPeer(1);
  const mia = await joinLearner(9, ada.peer);
  await mia.peer.close();
  const ben = await joinPeer(2, ada.peer);
  expect(ben.peer.status().voters).toEqual([1, 2]);
  expect([learnersAt(ada.peer), learnersAt(ben.peer)]).toEqual([[[9, 'Mia']], [[9, 'Mia']]]);
  const twin = await openTestPeer(9, { inviteLink: await linkOf(ada.peer) });
  await until(() => expect(errorsOf(twin)).toContain('ID_TAKEN'));
});

test('a learner has joined with its admission, so later messages are unread', async () => {
  const { peer } = await joinLearner(9, (await startPeer(1)).peer);
  const { admissionSeq, joinSeq } = peer.status().members.find(({ id }) => id === 9) ?? {};
  expect([admissionSeq, joinSeq]).toEqual([expect.any(Number), admissionSeq]);
});

test('a learner that founded a group hands its vote to the first other peer', async () => {
  const mia = await startPeer(1_000_000, { learner: true, name: 'Mia' });
  await finalAt(mia.peer, mia.peer.messages.sendText({ text: 'alone' }));
  const ada = await startPeer(5, { inviteLink: await linkOf(mia.peer) });
  await until(() => expect(ada.peer.status()).toMatchObject({ leader: 5, voterSets: [[5]] }));
  await finalAt(mia.peer, mia.peer.messages.sendText({ text: 'still here' }));
  expect(learnersAt(ada.peer)).toEqual([[1_000_000, 'Mia']]);
  await mia.peer.close();
  await finalAt(ada.peer, ada.peer.messages.sendText({ text: 'without her' }));
});

test('a learner that is started without the option withdraws its record, and gets a vote', async () => {
  const ada = await startPeer(2);
  const mia = await joinLearner(1, ada.peer);
  await mia.peer.close();
  await startPeer(1, { data: mia.data });
  await until(() =>
    expect([ada.peer.status().voterSets, learnersAt(ada.peer)]).toEqual([[[1, 2]], []]),
  );
});

test('only an admin forbids learners; they are then disconnected and not admitted', async () => {
  const ada = await startPeer(2);
  const ben = await joinPeer(1, ada.peer);
  const mia = await joinLearner(9, ada.peer);
  expect(await ben.peer.membership.allowBrowsers({ isAllowed: false })).toMatchObject({
    ok: false,
  });
  await finalAt(ben.peer, ada.peer.membership.allowBrowsers({ isAllowed: false }));
  expect(ben.peer.status().browsersForbidden).toBe(true);
  await until(() => {
    expect(errorsOf(mia)).toContain('BROWSERS_FORBIDDEN');
    expect(mia.peer.status().peers.filter(({ connected }) => connected)).toEqual([]);
  });
  const late = await openTestPeer(8, { inviteLink: await linkOf(ada.peer), learner: true });
  await until(() => expect(errorsOf(late)).toContain('BROWSERS_FORBIDDEN'));
  expect(ada.peer.membership.invites().map(({ used }) => used)).toEqual([1, 1, 0]);
  await finalAt(ben.peer, ada.peer.membership.allowBrowsers({ isAllowed: true }));
  expect(ben.peer.status().browsersForbidden).toBeUndefined();
  await joinLearner(7, ada.peer);
});
