/** Web Push among real peers, with a test relay and a mock push service. */
import type { Subscription } from '../../../shared/push/subscription.ts';
import { startTestRelay } from '../../server/testing/test-relay.ts';
import { MockPushService } from '../../platform/web-push/testing/mock-push-service.ts';
import type { Peer } from '../assembly/peer.ts';
import { createRelayPool } from '../mailbox/nostr/pool.ts';
import { letPass, Person, quit } from '../mailbox/scenarios/testing/world.ts';
import type { PeerOptions } from '../peer-options.ts';
import { finalAt, SILENT, startPeer, until, valueOf } from '../testing/peers.ts';
import { ringsAt, subscriptionAt, subscriptionOf } from './testing/phones.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

/** On a busy machine a request by mail may overtake the connection, and its welcome would ring. */
const withoutRelays = (link: string) => link.replaceAll(/&relay=[^&]*/g, '');

async function startGroup(readMark?: PeerOptions['readMark']) {
  const [relay, service] = await Promise.all([startTestRelay(), MockPushService.start()]);
  onTestFinished(() => relay.close());
  // Each peer has a rate limit of its own.
  const relays = async () => {
    const pool = createRelayPool({ allowed: [relay.url], logger: SILENT });
    pools.push(pool);
    return pool;
  };
  const pools = [];
  onTestFinished(() => Promise.all(pools.map((pool) => pool.close())));
  const mailbox = { relays, choose: [relay.url] };
  const host = await startPeer(3, { name: 'Ada', groupName: 'Lake', mailbox, readMark });
  const ada = host.peer;
  const folders = new Map([[ada, host.data]]);
  // The subscription may come with the join request, before the phone's mail keys. Closed then, the phone would get no mail.
  const knows = (reader: Peer, phone: Peer) =>
    !reader.status().mailbox.unreachable.includes(phone.status().key) &&
    subscriptionAt(folders.get(reader), phone.status().key) !== '';
  const inviteLink = valueOf(await ada.membership.makeInvite({ until: 0, uses: 50 })).link;
  const join = async (id: number, learner: boolean) => {
    const { data, peer } = await startPeer(id, {
      inviteLink: withoutRelays(inviteLink),
      learner,
      mailbox,
    });
    folders.set(peer, data);
    return peer;
  };
  const link = async (id: number, owner: Peer, learner: boolean) => {
    const deviceLink = valueOf(await owner.devices.makeInvite({ kind: 'link' })).link;
    return (await startPeer(id, { deviceLink: withoutRelays(deviceLink), learner, mailbox })).peer;
  };
  /** Resolves once Ada has the subscription. */
  const joinPhone = async (id: number, wishes: Partial<Subscription> = {}, owner?: Peer) =>
    subscribe(owner === undefined ? await join(id, true) : await link(id, owner, true), wishes);
  const subscribe = async (peer: Peer, wishes: Partial<Subscription> = {}) => {
    const target = await service.newTarget();
    await peer.ownSubscription.publish(subscriptionOf(target, wishes));
    await until(() => expect(knows(ada, peer)).toBe(true));
    const bodies = () => ringsAt(service, target);
    return { peer, bodies, target };
  };
  return {
    ada,
    invite: inviteLink,
    join,
    knows,
    joinPhone,
    person: (id: number, name: string) => new Person(id, name, [relay.url]),
    service,
    subscribe,
    restart: () => startPeer(3, { data: host.data, mailbox }),
  };
}

test('one of two computers notifies the closed pages that want to hear of a message', async () => {
  const { ada, join, joinPhone, knows, service } = await startGroup();
  const [closed, open, quiet, withdrawn, removed] = [
    await joinPhone(11),
    await joinPhone(12),
    await joinPhone(13, { level: 'calls' }),
    await joinPhone(14),
    await joinPhone(15),
  ] as const;
  const ben = await join(2, false);
  await until(async () => {
    // Six joins in a row use up Ada's rate limit. Unflushed, she would first refill her reserve, which takes 18 s.
    await ada.mailbox.flush();
    for (const { peer } of [closed, open, quiet, removed]) expect(knows(ben, peer)).toBe(true);
  });
  await withdrawn.peer.ownSubscription.publish(null);
  await until(async () => expect([ada, ben].some((one) => knows(one, withdrawn.peer))).toBe(false));
  await Promise.all([closed, quiet, withdrawn, removed].map(({ peer }) => peer.close()));
  await finalAt(ben, ada.membership.removeMember({ who: removed.peer.status().key }));

  await finalAt(ben, ada.messages.sendText({ text: 'Who brings bread?' }));
  await until(() => expect(closed.bodies()).toEqual(['Ada: Who brings bread?']));
  await ada.messages.sendText({ text: 'You, @peer_13?' });
  await until(() => expect(quiet.bodies()).toEqual(['Ada: You, @peer_13?']));
  expect(service.statuses).toEqual([201, 201]);
  const log = await ada.history.entries(1, ada.status().commit);
  expect(log.some(({ body }) => Buffer.from(body).includes(closed.target.vapidKey))).toBe(false);
});

test('a push tells of a message that will expire, but not what it says', async () => {
  const { ada, joinPhone } = await startGroup();
  const phone = await joinPhone(11, { notice: 'New message' });
  await phone.peer.close();
  valueOf(await ada.expiries.setLifetime({ seconds: 600 }));
  await ada.messages.sendText({ text: 'secret' });
  await until(() => expect(phone.bodies()).toEqual(['Ada: New message']));
});

test('a timed mute holds back pushes, also of mentions, until it is over', async () => {
  const { ada, joinPhone, service } = await startGroup();
  const muted = await joinPhone(11, { mutedUntil: Date.now() + 3_600_000 });
  const over = await joinPhone(12, { mutedUntil: Date.now() });
  await Promise.all([muted.peer.close(), over.peer.close()]);
  await ada.messages.sendText({ text: 'You, @peer_11?' });
  await until(() => expect(over.bodies()).toEqual(['Ada: You, @peer_11?']));
  expect(service.statuses).toEqual([201]);
});

test('nothing is pushed while the mailbox is switched off', async () => {
  const [off, on] = [await startGroup(), await startGroup()];
  vi.stubEnv('LOCKSTEP_PUSH', `${off.service.origin},${on.service.origin}`);
  const [silent, rung] = [await off.joinPhone(11), await on.joinPhone(11)];
  await Promise.all([silent.peer.close(), rung.peer.close()]);
  await finalAt(off.ada, off.ada.mailbox.servers.chooseRelays({ relays: [] }));
  await finalAt(off.ada, off.ada.messages.sendText({ text: 'Unheard' }));
  await finalAt(off.ada, off.ada.messages.sendText({ text: 'Still unheard' }));
  // It is posted after the other group's messages.
  await on.ada.messages.sendText({ text: 'Heard' });
  await until(() => expect(rung.bodies()).toEqual(['Ada: Heard']));
  expect(off.service.statuses).toEqual([]);
});

test('a restarted computer without a quorum still notifies', async () => {
  const { ada, join, joinPhone, restart } = await startGroup();
  const others = [await join(1, false), await join(2, false)];
  await until(() => expect(ada.status().voterSets).toEqual([[1, 2, 3]]));
  const phone = await joinPhone(11);
  await Promise.all([ada, ...others, phone.peer].map((peer) => peer.close()));
  const { peer } = await restart();
  await peer.messages.sendText({ text: 'Anybody there?' });
  await until(() => expect(phone.bodies()).toEqual(['Ada: Anybody there?']));
  expect(peer.status().established).toBe(false);
});

test('a phone stays silent if its person has read the message on another device, also without read receipts', async () => {
  let localReadMark = 0;
  const readMark = () => ({ readTo: localReadMark, receipt: { kind: 'read-receipt', seq: 0 } });
  const { ada, join, joinPhone, knows, service } = await startGroup(readMark);
  const [ben, cleo, dora] = [await join(1, false), await join(2, false), await join(14, true)];
  const phones = [
    await joinPhone(11, {}, ada),
    await joinPhone(12, {}, dora),
    await joinPhone(13, {}, cleo),
  ];
  await until(async () => {
    for (const { peer } of phones) expect(knows(ben, peer)).toBe(true);
  });
  await Promise.all(phones.map(({ peer }) => peer.close()));
  await finalAt(ada, ben.messages.sendText({ text: 'Who brings bread?' }));
  // Ada reads on her computer, which tells nobody. Dora reads in a browser, which sends no pushes. Cleo does not read.
  localReadMark = ada.status().commit;
  dora.sendReadReceipt({ kind: 'read-receipt', seq: localReadMark });
  await until(() => expect(phones[2].bodies()).toEqual(['peer_1: Who brings bread?']));
  expect(service.statuses).toEqual([201]);
});

test('a computer that catches up pushes once, and not what a phone has or another computer has rung for', async () => {
  const {
    ada,
    invite: inviteLink,
    joinPhone,
    person,
    restart,
    service,
    subscribe,
  } = await startGroup();
  const [ben, lena, mia] = [person(1, 'Ben'), person(11, 'Lena'), person(12, 'Mia')];
  const computer = await ben.start({ inviteLink });
  const writer = await lena.start({ inviteLink, learner: true });
  const reader = await subscribe(await mia.start({ inviteLink, learner: true }));
  const sleeper = await joinPhone(13);
  const peers = [ada, computer, writer, reader.peer, sleeper.peer];
  await until(async () => {
    await ada.mailbox.flush();
    for (const { peer } of [reader, sleeper])
      expect(subscriptionAt(ben.data, peer.status().key)).not.toBe('');
    for (const peer of peers)
      expect(peer.status()).toMatchObject({
        commit: ada.status().commit,
        mailbox: { state: 'on', unreachable: [] },
      });
  });
  await Promise.all(peers.map((peer) => peer.close()));

  const write = async (peer: Peer, texts: readonly string[]) => {
    for (const text of texts) valueOf(await peer.messages.sendText({ text }));
    await quit(peer);
  };
  const withoutForwarder = { learner: true, pushTransport: null };
  await write(await ben.startAndRead(), ['From a computer']);
  letPass(60_000);
  await write(await lena.startAndRead(withoutForwarder), ['One', 'Two', 'Three']);
  await quit(await mia.startAndRead(withoutForwarder));
  const { peer: back } = await restart();
  const first = 'Ben: From a computer';
  await until(() => expect(sleeper.bodies()).toEqual([first, '3 new messages\nLena: Three']));
  expect(back.status().mailbox.phonesNeedComputer).toBe(true);
  await quit(back);
  letPass(60_000);
  await quit(await ben.startAndRead());
  expect([reader.bodies(), service.statuses]).toEqual([[first], [201, 201, 201]]);
});

test('a program’s message rings under its mark, also on the phone of its member', async () => {
  const { ada, joinPhone } = await startGroup();
  const phones = [await joinPhone(11), await joinPhone(12, {}, ada)];
  for (const { peer } of phones) await peer.close();
  await ada.messages.sendText({ text: 'Disk full', program: 'Ben' });
  for (const { bodies } of phones)
    await until(() => expect(bodies()).toEqual(['Program “Ben” via Ada: Disk full']));
});
