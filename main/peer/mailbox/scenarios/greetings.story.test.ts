/** What a joining peer writes before its admission travels with its request. */
import { TestApp } from '../../../user/devices/testing/apps.ts';
import { MailServerProvider } from '../../../groups/mailbox/mail-server-provider.ts';
import { finalAt, linkOf, SILENT, until, valueOf } from '../../testing/peers.ts';
import {
  earlyStore,
  finalTexts,
  namesAt,
  numberedTexts,
  pendingTexts,
  type Person,
  quit,
  requestToJoin,
  World,
} from './testing/world.ts';
import { expect, test } from 'vitest';

async function inviteOf(host: Person, history: readonly string[] = []) {
  const peer = await host.start();
  for (const text of history) void peer.messages.sendText({ text });
  const invite = await linkOf(peer);
  await quit(peer);
  return invite;
}

const LONG_HISTORY = Array.from({ length: 300 }, (_, i) => `${i} ${'x'.repeat(200)}`);

test.each([
  ['short', ['before']],
  ['long', LONG_HISTORY],
])('greetings arrive while their author is away, and once (%s history)', async (_, history) => {
  const world = await World.create();
  const [ada, mia] = [world.person(2, 'Ada'), world.person(1, 'Mia')];
  const inviteLink = await inviteOf(ada, history);
  const earlyMessages = earlyStore('hi');
  await requestToJoin(mia, inviteLink, { earlyMessages });
  const tooLong = { kind: 'queued', text: 'y'.repeat(6_000) } as const;
  const after = { kind: 'queued', text: 'short, but later' } as const;
  earlyMessages.write([...earlyMessages.read(), { kind: 'queued', text: 'hi' }, tooLong, after]);
  await requestToJoin(mia, inviteLink, { earlyMessages });
  const posted = { kind: 'greeting', text: 'hi', isPosted: true };
  expect(earlyMessages.read()).toMatchObject([posted, posted, tooLong, after]);

  let host = await ada.start();
  await until(async () => expect(await finalTexts(host)).toEqual([...history, 'hi', 'hi']));
  valueOf(await host.messages.sendText({ text: 'welcome' }));
  await quit(host);

  const guest = await mia.start({ inviteLink, earlyMessages });
  await until(async () =>
    expect([...(await finalTexts(guest)), ...pendingTexts(guest)]).toContain('welcome'),
  );
  expect(earlyMessages.read()).toEqual([tooLong, after]);
  expect(JSON.stringify(mia.events)).not.toContain('isUnanswered');
  expect(
    [...(await finalTexts(guest)), ...pendingTexts(guest)].filter((text) => text === 'hi'),
  ).toHaveLength(2);
  const delivered = { deliveredTo: [host.status().key] };
  await until(() =>
    expect(guest.mailbox.deliveries().slice(0, 2)).toMatchObject([delivered, delivered]),
  );
  valueOf(await guest.messages.sendText({ text: 'thanks' }));
  host = await ada.start();
  const all = [...history, 'hi', 'hi', 'welcome', 'thanks'];
  await until(async () => expect(await finalTexts(guest)).toEqual(all));
  expect(await numberedTexts(host)).toEqual(await numberedTexts(guest));
  await until(() => expect(guest.history.pending()).toEqual([]));
});

test('without a quorum a greeting is pending at every member, and then final once', async () => {
  const world = await World.create();
  const [ada, ben] = await world.threeVoters();
  const invite = await inviteOf(ada);
  await requestToJoin(world.person(4, 'Mia'), invite, { earlyMessages: earlyStore('hi') });
  for (const member of [ada, ben]) {
    const peer = await member.start();
    await until(() => expect(pendingTexts(peer)).toEqual(['hi']));
    await until(() => expect(namesAt(peer)).toContain('Mia'));
    await quit(peer);
  }
  for (const peer of [await ada.start(), await ben.start()]) {
    await until(async () => expect(await finalTexts(peer)).toEqual(['hi']));
    await until(() => expect(peer.history.pending()).toEqual([]));
  }
});

test('a greeting arrives in a fork', async () => {
  const world = await World.create();
  const [ada] = await world.threeVoters();
  const forked = await ada.start({ fork: { kind: 'create' } });
  await until(() => expect(forked.status().established).toBe(true));
  const invite = await linkOf(forked);
  await quit(forked);
  await requestToJoin(world.person(4, 'Mia'), invite, { earlyMessages: earlyStore('hi') });
  const host = await ada.start();
  await until(async () => expect(await finalTexts(host)).toEqual(['hi']));
});

test('texts that are written in a row share one request', async () => {
  const world = await World.create();
  const inviteLink = await inviteOf(world.person(2, 'Ada'));
  const [earlyMessages, posted] = [earlyStore(), world.watch()];
  const guest = await world.person(1, 'Mia').start({ inviteLink, earlyMessages });
  await guest.mailbox.flush();
  await until(() => expect(guest.status().mailbox?.isRequestPosted).toBe(true));
  for (let i = 0; i < 10; i++) {
    earlyMessages.write([...earlyMessages.read(), { kind: 'queued', text: `${i}` }]);
    guest.mailbox.postGreetings();
  }
  await until(() =>
    expect(earlyMessages.read().at(-1)).toMatchObject({ text: '9', isPosted: true }),
  );
  expect(posted()).toHaveLength(2);
});

test('a peer whose host has lost its greetings still writes', async () => {
  const world = await World.create();
  const [ada, mia] = [world.person(2, 'Ada'), world.person(1, 'Mia')];
  const inviteLink = await inviteOf(ada);
  await requestToJoin(mia, inviteLink, { earlyMessages: earlyStore('hi') });
  const host = await ada.start();
  await until(async () => expect(await finalTexts(host)).toEqual(['hi']));
  const guest = await mia.start({ inviteLink });
  valueOf(await guest.messages.sendText({ text: 'again' }));
  await until(async () => expect(await finalTexts(guest)).toEqual(['hi', 'again']));
});

test('a greeting on one of two relays is not called sent, and is posted again when the other is back', async () => {
  const world = await World.create();
  const inviteLink = await inviteOf(world.person(2, 'Ada'));
  world.relays[0]?.disappear();
  const earlyMessages = earlyStore('hi');
  const guest = await world.person(1, 'Mia').start({ inviteLink, earlyMessages });
  await until(() => expect(guest.status().mailbox?.isRequestPosted).toBe(true));
  expect(earlyMessages.read()).toMatchObject([{ kind: 'greeting', isPosted: false }]);
  world.relays[0]?.reappear();
  await until(() => expect(earlyMessages.read()).toMatchObject([{ isPosted: true }]));
});

test('a second invite for a waiting join admits one person, with one greeting', async () => {
  const world = await World.create();
  const ada = world.person(9, 'Ada');
  const [first, second] = [await inviteOf(ada), await inviteOf(ada)];
  const allowed = world.relays.map(({ url }) => url);
  const mailbox = new MailServerProvider({ allowed, candidates: [], logger: SILENT });
  const { manager, session } = await TestApp.open('Mia', { mailbox });
  const form = { id: null, name: 'Mia', host: '127.0.0.1', port: 0, seed: '', code: '' };
  const untilPosted = () =>
    until(async () => {
      await manager.flushMail();
      expect(session.view().groups).toMatchObject([{ earlyMessages: [{ isPosted: true }] }]);
    });
  valueOf(await session.startScreen.joinGroup({ ...form, inviteLink: first }));
  session.drafts.queueEarlyMessage({ group: session.selected ?? '', text: 'hi' });
  await untilPosted();
  const posted = world.watch();
  valueOf(await session.startScreen.joinGroup({ ...form, inviteLink: second }));
  await until(() => expect(posted()).not.toEqual([]));
  await untilPosted();

  const host = await ada.startAndRead();
  await until(async () => expect(await finalTexts(host)).toContain('hi'));
  await finalAt(host, host.messages.sendText({ text: 'welcome' }));
  expect((await finalTexts(host)).toSorted()).toEqual(['hi', 'welcome']);
  expect(namesAt(host).toSorted()).toEqual(['Ada', 'Mia']);
});

test('a forbidden browser gets no text in by a request that denies being one', async () => {
  const world = await World.create();
  const [ada, mia] = [world.person(2, 'Ada'), world.person(1, 'Mia')];
  const invite = await inviteOf(ada);
  await requestToJoin(mia, invite, { learner: true });
  let host = await ada.start();
  await until(() => expect(namesAt(host)).toContain('Mia'));
  await finalAt(host, host.membership.allowBrowsers({ isAllowed: false }));
  await quit(host);
  for (const relay of world.relays) relay.lose();
  await requestToJoin(mia, invite, { earlyMessages: earlyStore('despite the ban') });
  host = await ada.startAndRead();
  await finalAt(host, host.messages.sendText({ text: 'later' }));
  expect([await finalTexts(host), pendingTexts(host)]).toEqual([['later'], []]);
});

test('waiting guests read each other, but nobody who has been welcomed', async () => {
  const world = await World.create();
  const ada = world.person(9, 'Ada');
  const founder = await ada.startAndRead();
  const { link: inviteLink } = valueOf(await founder.membership.makeInvite({ until: 0, uses: 50 }));
  await quit(founder);
  await requestToJoin(world.person(1, 'Ben'), inviteLink, {
    earlyMessages: earlyStore('regretted'),
  });
  const host = await ada.start();
  await until(async () => expect(await finalTexts(host)).toEqual(['regretted']));
  await quit(host);

  await requestToJoin(world.person(2, 'Cleo'), inviteLink, { earlyMessages: earlyStore('before') });
  const mia = await world.person(3, 'Mia').start({ inviteLink, earlyMessages: earlyStore('own') });
  const read = () =>
    mia.status().mailbox?.otherGreetings?.map(({ name, text }) => `${name}: ${text}`);
  await until(() => expect(read()).toEqual(['Cleo: before']));
  await requestToJoin(world.person(4, 'Dev'), inviteLink, { earlyMessages: earlyStore('live') });
  await until(() => expect(read()).toEqual(['Cleo: before', 'Dev: live']));
});
