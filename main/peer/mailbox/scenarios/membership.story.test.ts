/** Who gets into a group by mail, and whose mail counts. */
import { MAILBOX_KEY } from '../../../../shared/record/record-types.ts';
import { ok } from '../../../../shared/util/result.ts';
import { exportClosedFolder } from '../../../export/closed-folder.ts';
import { Outbox } from '../../runtime/outbox.ts';
import { linkOf, LONG_WAIT_MS, until, valueOf } from '../../testing/peers.ts';
import { signedMailKeys } from '../../sealing/mail-identity.ts';
import { MailAdmitter } from '../joining/mail-admitter.ts';
import { Subscriber } from '../nostr/subscriber.ts';
import {
  DAY_MS,
  finalTexts,
  letPass,
  namesAt,
  numberedTexts,
  pendingTexts,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { expect, onTestFinished, test, vi } from 'vitest';

test('an invite admits by mail once and during its grace, and the others learn that it has ended', async () => {
  const world = await World.create();
  const ada = world.person(9, 'Ada');
  let peer = await ada.startAndRead();
  const invite = async (end: number) =>
    valueOf(await peer.membership.makeInvite({ until: end, uses: 1 }));
  const [once, revoked] = [await invite(0), await invite(0)];
  const [inGrace, past] = [
    await invite(Date.now() + 2 * DAY_MS),
    await invite(Date.now() + DAY_MS / 2),
  ];
  valueOf(await peer.membership.revokeInvite({ inviteKey: revoked.key }));
  await quit(peer);

  await requestToJoin(world.person(1, 'First'), once.link);
  letPass(60_000);
  const late = world.person(5, 'In grace');
  const refused = [
    [world.person(2, 'Second'), once.link],
    [world.person(3, 'Revoked'), revoked.link],
    [world.person(4, 'Past'), past.link],
    // More refusals than refusal mails may be posted at once.
    [world.person(6, 'Third'), once.link],
    [world.person(7, 'Fourth'), once.link],
  ] as const;
  for (const [guest, link] of refused) await requestToJoin(guest, link);
  await requestToJoin(late, inGrace.link);

  letPass(4 * DAY_MS);
  peer = await ada.startAndRead();
  await until(() => expect(namesAt(peer)).toContain('In grace'));
  // The inviter is told who came too late, but not who has a link that she took back.
  await until(() => {
    const turnedAway = peer.status().turnedAway?.map(({ name, why }) => `${name}: ${why}`);
    expect(turnedAway?.toSorted()).toEqual([
      'Fourth: used',
      'Past: expired',
      'Second: used',
      'Third: used',
    ]);
  });
  await quit(peer);
  peer = await ada.startAndRead();
  expect(namesAt(peer).toSorted()).toEqual(['Ada', 'First', 'In grace']);
  await quit(peer);

  peer = await late.start({ inviteLink: inGrace.link });
  await until(() => expect(peer.status().mailbox?.state).toBe('on'));
  expect(JSON.stringify(late.events)).not.toContain('isRequestRefused');
  await peer.stop();

  for (const [guest, link] of refused) {
    const waiting = await guest.start({ inviteLink: link });
    await until(() => expect(waiting.status().mailbox?.isRequestRefused).toBe(true));
    await waiting.stop();
  }
  peer = await ada.start();
  const fresh = await linkOf(peer);
  await quit(peer);
  const again = await refused[0][0].startAndRead({ inviteLink: fresh });
  expect(again.status().mailbox).toMatchObject({ isRequestPosted: true });
  expect(again.status().mailbox?.isRequestRefused).toBeUndefined();
});

test('long after its invite has expired, a request waits for a new welcome or a notice', async () => {
  const world = await World.create();
  const [ada, mia, zoe] = [world.person(9, 'Ada'), world.person(1, 'Mia'), world.person(2, 'Zoe')];
  let host = await ada.startAndRead();
  const terms = { until: Date.now() + DAY_MS, uses: 0 };
  const { link: inviteLink } = valueOf(await host.membership.makeInvite(terms));
  await quit(host);
  await requestToJoin(mia, inviteLink);
  host = await ada.startAndRead();
  await until(() => expect(namesAt(host)).toContain('Mia'));
  await quit(host);
  await requestToJoin(zoe, inviteLink);

  letPass(20 * DAY_MS);
  for (const relay of world.relays) relay.lose();
  const guests = [await mia.startAndRead({ inviteLink }), await zoe.startAndRead({ inviteLink })];
  await until(() => expect(world.events).toHaveLength(2));
  for (const guest of guests) {
    await until(() => expect(guest.status().mailbox?.isUnanswered).toBe(true));
    expect(guest.status().mailbox?.isRequestRefused).toBeUndefined();
    await guest.stop();
  }

  host = await ada.startAndRead();
  await until(() => expect(host.status().turnedAway).toMatchObject([{ name: 'Zoe' }]));
  await quit(host);
  const [admitted, refused] = [await mia.start({ inviteLink }), await zoe.start({ inviteLink })];
  await until(() => expect(admitted.status().mailbox?.state).toBe('on'));
  await until(() => expect(refused.status().mailbox?.isRequestRefused).toBe(true));
  expect(JSON.stringify(mia.events)).not.toContain('isRequestRefused');
});

test('a newcomer without the history gets it over a later connection, with its own text once', async () => {
  const history = Array.from({ length: 300 }, (_, i) => `${i} ${'x'.repeat(200)}`);
  const [ada, ben] = await (await World.create()).pairByMail(history);
  let newcomer = await ben.startAndRead();
  valueOf(await newcomer.messages.sendText({ text: 'hello' }));
  expect(newcomer.status().commit).toBe(0);
  await quit(newcomer);

  const host = await ada.start();
  newcomer = await ben.start();
  await until(async () => expect(await finalTexts(newcomer)).toEqual([...history, 'hello']));
  expect(await numberedTexts(newcomer)).toEqual(await numberedTexts(host));
  await until(() => expect(newcomer.history.pending()).toEqual([]));
});

test('a later member can name one who has taken part by mail alone, and has left', async () => {
  const world = await World.create();
  const [ada, ben] = await world.pairByMail();
  const leaver = await ben.startAndRead();
  valueOf(await leaver.messages.sendText({ text: 'I bring the tent' }));
  await leaver.stop('depart');
  const host = await ada.startAndRead();
  const leavers = (peer) => peer.status().members.flatMap((one) => (one.departed ? one.name : []));
  await until(() => expect(leavers(host)).toEqual(['Ben']));
  const cleo = await world.person(3, 'Cleo').start({ inviteLink: await linkOf(host) });
  await until(() => expect(leavers(cleo)).toEqual(['Ben']));

  await quit(host);
  const names = await exportClosedFolder(ada.data, async (source) =>
    ok([...source.names.values()]),
  );
  expect(valueOf(names)).toContain('Ben');
});

test('a member with a key of low order gets no mail, is named, and stops nobody else’s', async () => {
  const [ada, ben, cleo] = await (await World.create()).threeVoters();
  const keys = await cleo.keys();
  const { publicKey: key } = keys.identity;
  const peers = [await ada.start(), await ben.start(), await cleo.startAndRead()] as const;
  // No command publishes such a key, so the record goes straight into her outbox.
  const send = vi.spyOn(Outbox.prototype, 'send');
  onTestFinished(() => send.mockRestore());
  void peers[2].info.renameSelf({ name: 'Cleo' });
  const outbox = send.mock.contexts.at(-1) as Outbox;
  const weak = signedMailKeys(
    { ...keys, box: '00'.repeat(32) },
    { id: 1, key, name: 'Cleo', address: '' },
    keys.box,
  );
  valueOf(await outbox.send(MAILBOX_KEY, { keys: weak }));
  valueOf(await peers[2].messages.sendText({ text: 'published' }));
  for (const one of peers)
    await until(async () => expect(await finalTexts(one)).toEqual(['published']));
  await Promise.all(peers.map((one) => one.close()));

  let peer = await ada.startAndRead();
  const message = valueOf(await peer.messages.sendText({ text: 'hello' }));
  await until(async () => {
    await peer.mailbox.flush();
    expect(peer.mailbox.deliveries().find((one) => one.message === message)?.leftFor).toHaveLength(
      1,
    );
  });
  expect(peer.status().mailbox?.unreachable).toEqual([key]);
  await quit(peer);
  peer = await ben.start();
  await until(() => expect(pendingTexts(peer)).toEqual(['hello']));
});

test('a fork is announced by mail, and those who stay ignore its entries', async () => {
  const [ada, ben] = await (await World.create()).threeVoters();
  const forker = await ada.start({ fork: { kind: 'create' } });
  valueOf(await forker.messages.sendText({ text: 'in the fork' }));
  await until(async () => expect(await finalTexts(forker)).toEqual(['in the fork']));
  const { commit, key } = forker.status();
  await quit(forker);

  const peer = await ben.start();
  await until(
    () =>
      expect(ben.events).toContainEqual(
        expect.objectContaining({ kind: 'fork-announced', by: key, followsAutomatically: false }),
      ),
    LONG_WAIT_MS,
  );
  expect([await finalTexts(peer), pendingTexts(peer)]).toEqual([[], []]);
  expect(peer.status().commit).toBeLessThan(commit - 1);
});

test('a peer that joined by mail under a voter’s id cannot fork with that id', async () => {
  const world = await World.create();
  const [ada, twin] = [world.person(2, 'Ada'), world.person(2, 'Twin')];
  let peer = await ada.start();
  const inviteLink = await linkOf(peer);
  await quit(peer);
  await requestToJoin(twin, inviteLink);
  await quit(await ada.startAndRead());
  peer = await twin.start({ inviteLink });
  await until(() => expect(peer.status().commit).toBeGreaterThan(0));
  const { groupId } = peer.status();
  await peer.stop();

  peer = await twin.start({ fork: { kind: 'create' } });
  expect(peer.status().groupId).toBe(groupId);
  expect(JSON.stringify(twin.events)).toContain('the id 2 belongs to another member');
});

test('requests with an invite that has ended are downloaded once, and handled again at a start', async () => {
  const world = await World.create();
  const ada = world.person(9, 'Ada');
  let peer = await ada.startAndRead();
  const { link } = valueOf(await peer.membership.makeInvite({ until: 0, uses: 1 }));
  await quit(peer);
  const posted = world.watch();
  for (const guest of [world.person(1, 'First'), world.person(2, 'Second')]) {
    await requestToJoin(guest, link);
    letPass(60_000);
  }
  const requests = posted().map(({ id }) => id);
  const turnedAway = () => peer.status().turnedAway?.map(({ name }) => name);
  const served = vi.spyOn(Subscriber.prototype, 'trackServed');
  onTestFinished(() => void vi.restoreAllMocks());
  const downloads = () => served.mock.calls.filter(([, id]) => requests.includes(id)).length;
  peer = await ada.startAndRead();
  await until(() => expect(turnedAway()).toEqual(['Second']));
  await quit(peer);
  // Once from each relay, although one of the authors has become a member.
  expect(downloads()).toBe(4);

  const receive = vi.spyOn(MailAdmitter.prototype, 'receive');
  await quit(await ada.startAndRead());
  expect(downloads()).toBe(4);
  expect(receive.mock.results.filter(({ value }) => value)).toHaveLength(2);
});
