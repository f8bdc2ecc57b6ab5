/** Apps with different protocol numbers in one group, over connections and by mail. */
import { newerMembersOf, olderMembersOf, PROTOCOL } from '../../../../shared/protocol-number.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  openTestPeer,
  startPeer,
  startVoter,
  until,
  valueOf,
} from '../../testing/peers.ts';
import {
  earlyStore,
  finalTexts,
  letPass,
  namesAt,
  pendingTexts,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { describe, expect, test } from 'vitest';

const OLDER = { protocol: PROTOCOL - 1 };
const NEWER = { protocol: PROTOCOL + 1 };

const idsOf = (members) => members.map(({ id }) => id);
const errorsIn = (events) => events.flatMap((event) => (event.kind === 'error' ? event.error : []));
const mismatchIn = (events) => errorsIn(events).find(({ code }) => code === 'VERSION');
const textsAt = async (peer) => [...(await finalTexts(peer)), ...pendingTexts(peer)];

describe('over a connection', () => {
  test('a voter that has not updated counts as away, both sides know why, and its texts arrive after the update', async () => {
    const ada = await startPeer(1);
    const [ben, cleo] = [await joinPeer(2, ada.peer), await joinPeer(3, ada.peer)];
    await until(() => expect(ada.peer.status().members[2]?.protocol).toBe(PROTOCOL));
    await Promise.all([ben.peer.close(), cleo.peer.close()]);

    const newBen = await startPeer(2, { data: ben.data, ...NEWER });
    await until(() => expect(idsOf(newerMembersOf(ada.peer.status()))).toEqual([2]));
    expect(mismatchIn(ada.events)).toMatchObject({ outdated: 'this', fatal: false });
    await until(() => expect(mismatchIn(newBen.events)?.outdated).toBe('other'));
    await ada.peer.messages.sendText({ text: 'Before my update' });
    const newCleo = await startPeer(3, { data: cleo.data, ...NEWER });
    await finalAt(newCleo.peer, newBen.peer.messages.sendText({ text: 'Without Ada' }));
    expect(await finalTexts(newCleo.peer)).toEqual(['Without Ada']);

    await ada.peer.close();
    const newAda = await startPeer(1, { data: ada.data, ...NEWER });
    for (const { peer } of [newAda, newBen, newCleo])
      await until(async () =>
        expect(await finalTexts(peer)).toEqual(['Without Ada', 'Before my update']),
      );
    await until(() =>
      expect(newBen.peer.status().members.map(({ protocol }) => protocol)).toEqual(
        [1, 2, 3].map(() => NEWER.protocol),
      ),
    );
  });

  test('the log says who must update, also while that member is away', async () => {
    const ada = await startPeer(2, OLDER);
    const ben = await startVoter(1, { inviteLink: await linkOf(ada.peer), ...OLDER });
    await finalAt(ada.peer, ben.peer.messages.sendText({ text: 'Hello' }));
    await Promise.all([ada.peer.close(), ben.peer.close()]);
    const { peer } = await startPeer(2, { data: ada.data });
    await until(() => expect(idsOf(olderMembersOf(peer.status()))).toEqual([1]));
  });

  test('an older guest is told to update, and its single-use link works afterwards', async () => {
    const ada = await startPeer(1);
    const inviteLink = await linkOf(ada.peer);
    const old = await openTestPeer(2, { inviteLink, name: 'Otto', ...OLDER });
    await until(() =>
      expect(mismatchIn(old.events)).toMatchObject({ outdated: 'this', fatal: true }),
    );
    await until(() =>
      expect(ada.peer.status().turnedAway).toMatchObject([{ name: 'Otto', why: 'too-old' }]),
    );
    // In another folder, so with another key.
    await startVoter(3, { inviteLink });
    expect(idsOf(ada.peer.status().members)).toEqual([1, 3]);
  });

  test('a newer guest waits, and gets in once the member has updated', async () => {
    const ada = await startPeer(1);
    const guest = await openTestPeer(2, { inviteLink: await linkOf(ada.peer), ...NEWER });
    await until(() =>
      expect(mismatchIn(guest.events)).toMatchObject({ outdated: 'other', fatal: false }),
    );
    await until(() => expect(ada.peer.status().turnedAway).toMatchObject([{ why: 'too-new' }]));
    await ada.peer.close();
    await startPeer(1, { data: ada.data, ...NEWER });
    await until(() => expect(guest.peer.status().voterSets).toEqual([[1, 2]]), 120_000);
  });
});

describe('by mail', () => {
  test('a member is told to update for as long as it has not, and nothing is lost either way', async () => {
    const world = await World.create();
    const [ada, ben] = await world.pairByMail();
    let peer = await ada.startAndRead(NEWER);
    await peer.messages.sendText({ text: 'From the new app' });
    await quit(peer);

    peer = await ben.startAndRead();
    expect(idsOf(newerMembersOf(peer.status()))).toEqual([2]);
    await peer.messages.sendText({ text: 'From the old app' });
    expect(await textsAt(peer)).toEqual(['From the old app']);
    await quit(peer);
    for (const relay of world.relays) relay.disappear();
    peer = await ben.start();
    await until(() => expect(idsOf(newerMembersOf(peer.status()))).toEqual([2]));
    await peer.stop();
    for (const relay of world.relays) relay.reappear();

    const both = ['From the new app', 'From the old app'];
    peer = await ada.startAndRead(NEWER);
    await until(async () => expect(await finalTexts(peer)).toEqual(both));
    await quit(peer);
    await quit(await ben.startAndRead(NEWER));
    await quit(await ada.startAndRead(NEWER));
    peer = await ben.startAndRead(NEWER);
    await until(async () => expect(await finalTexts(peer)).toEqual(both));
  });

  test('an older guest is told to update, and then gets in with its link and its greeting', async () => {
    const world = await World.create();
    const [ada, otto] = [world.person(2, 'Ada'), world.person(1, 'Otto')];
    let peer = await ada.start();
    const inviteLink = await linkOf(peer);
    await quit(peer);
    const earlyMessages = earlyStore('Hello');
    await requestToJoin(otto, inviteLink, { earlyMessages, ...OLDER });
    peer = await ada.startAndRead();
    await until(() =>
      expect(peer.status().turnedAway).toMatchObject([{ name: 'Otto', why: 'too-old' }]),
    );
    expect(namesAt(peer)).toEqual(['Ada']);
    await quit(peer);

    peer = await otto.start({ inviteLink, earlyMessages, ...OLDER });
    await until(() => expect(mismatchIn(otto.events)).toMatchObject({ outdated: 'this' }));
    await peer.stop();
    peer = await otto.startAndRead({ inviteLink, earlyMessages });
    await peer.stop();
    expect(mismatchIn(otto.events)).toBeUndefined();
    peer = await ada.startAndRead();
    await until(async () => expect(await finalTexts(peer)).toEqual(['Hello']));
  });

  test.each([
    ['open', 0],
    ['used up', 2],
  ])(
    'after an update, only unanswered requests are reported, with a link that is %s',
    async (_, uses) => {
      const world = await World.create();
      const ada = world.person(9, 'Ada');
      const [ben, cleo, ned, otto] = ['Ben', 'Cleo', 'Ned', 'Otto'].map((name, at) =>
        world.person(at + 1, name),
      );
      let peer = await ada.startAndRead(OLDER);
      const { link } = valueOf(await peer.membership.makeInvite({ until: 0, uses, asks: true }));
      await quit(peer);
      for (const guest of [ben, cleo, ned]) await requestToJoin(guest, link, OLDER);
      peer = await ada.startAndRead(OLDER);
      await until(() => expect(peer.status().applicants).toHaveLength(3));
      const keyOf = (name) => peer.status().applicants.find((one) => one.name === name).key;
      const [admitted, declined] = [['Ben', 'Cleo'].map(keyOf), [keyOf('Ned')]];
      valueOf(await peer.approvals.answerApplicants({ applicants: declined, isAccepted: false }));
      valueOf(await peer.approvals.answerApplicants({ applicants: admitted, isAccepted: true }));
      await quit(peer);
      // Requests are handled by their age, so Otto's is the last.
      letPass(60_000);
      await requestToJoin(otto, link, OLDER);

      peer = await ada.startAndRead();
      await until(() => expect(peer.status().turnedAway?.at(-1).name).toBe('Otto'));
      expect(peer.status().turnedAway).toHaveLength(1);
    },
  );

  test('a guest who was too old is no longer reported once he is a member', async () => {
    const world = await World.create();
    const ada = await world.person(2, 'Ada').startAndRead();
    const [inviteLink, otto] = [await linkOf(ada), world.person(1, 'Otto')];
    const old = await otto.start({ inviteLink, ...OLDER });
    await until(() => expect(ada.status().turnedAway).toMatchObject([{ name: 'Otto' }]));
    await old.stop();
    await otto.start({ inviteLink });
    await until(() => expect(namesAt(ada)).toContain('Otto'));
    expect(ada.status().turnedAway).toBeUndefined();
  });
});
