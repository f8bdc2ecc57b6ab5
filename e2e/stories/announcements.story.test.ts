/** A topic in which only admins write: through the JSON interface, in an app's notifications, by mail, and in pushes. */
import { expect, test } from 'vitest';
import { open } from '../../main/user/people/testing/people.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { letPass, quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { startClub } from '../../main/peer/push/testing/club.ts';
import { openLocalStore } from '../../main/peer/storage/testing/local-store.ts';
import {
  finalAt,
  joinPeer,
  linkPeer,
  startPeer,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { removeView } from '../../main/view/view-file.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { HeadlessGroup } from './headless-group.ts';

const NEWS = { name: 'News' };
const ANNOUNCING = { isClosed: true, isForAnnouncements: true };

test('only admins write in an announcement topic, and everybody reacts and takes seats', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const [admin, member] = [group.peer(1), group.peer(2)];
  await group.commit(2, { cmd: 'send', text: 'Mine', topic: 'Boats' });
  expect(await member.ask({ cmd: 'announce-topic', topic: 'Boats' })).toMatchObject({
    reason: 'not-admin',
  });

  await group.commit(1, { cmd: 'announce-topic', topic: 'News' });
  expect(member.peer.status().topics).toMatchObject([
    { isClosed: false },
    { ...NEWS, ...ANNOUNCING },
  ]);
  const message = await group.commit(1, {
    cmd: 'list',
    look: 'task',
    text: 'Who drives?',
    topic: 'News',
  });
  const own = await group.commit(
    2,
    { cmd: 'react', message, emoji: '👍' },
    { cmd: 'pick', message },
    'I do',
  );
  expect((await admin.ask({ cmd: 'result', message })).options[0].seated).toHaveLength(1);
  for (const command of [
    { cmd: 'send', text: 'Me too', topic: 'News' },
    { cmd: 'move', message: own, topic: 'News' },
  ])
    expect(await member.ask(command)).toMatchObject({ reason: 'not-admin' });

  await group.commit(1, { cmd: 'close-topic', topic: 'News', on: false });
  await group.commit(2, { cmd: 'send', text: 'Me too', topic: 'News' });
});

test('a member’s words stay out of a topic that an admin has taken over, at every reader', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  const say = async (app, text, topic) =>
    valueOf(await peerIn(app, 'Club').messages.sendText({ text, topic }));
  const [kept, edited] = [await say(ben, 'Kept', NEWS), await say(ben, 'Good idea', NEWS)];
  const outside = await say(ben, 'Outside');
  await ben.untilSettled('Club');
  await ben.quit();
  valueOf(await peerIn(ada, 'Club').topics.reserveForAnnouncements({ topic: NEWS }));
  await say(ada, 'Fees are due', NEWS);
  await ada.untilSettled('Club');
  await Promise.all([ada.quit(), cleo.quit()]);

  await ben.start();
  await say(ben, 'Late', NEWS);
  const { messages, topics } = peerIn(ben, 'Club');
  valueOf(await messages.editMessage({ message: edited, text: 'Training is cancelled' }));
  valueOf(await topics.moveMessage({ message: outside, topic: NEWS }));
  await Promise.all([ada.start(), cleo.start()]);
  const inNews = (app) =>
    app
      .group('Club')
      .snapshot()
      .conversation.rows.flatMap(({ kind, text, topic }) =>
        kind === 'text' ? [[text, !!topic]] : [],
      );
  const expected = [
    ['Kept', true],
    ['Training is cancelled', false],
    ['Outside', false],
    ['Fees are due', true],
    ['Late', false],
  ];
  await ben.untilSettled('Club');
  for (const app of [ada, ben, cleo]) await until(() => expect(inNews(app)).toEqual(expected));

  const [{ id: topic }] = ben.status('Club').topics;
  const reasonOf = async (outcome) => (await outcome).error?.reason;
  expect(await reasonOf(messages.editMessage({ message: kept, text: 'New' }))).toBe('not-admin');
  expect(await reasonOf(topics.closeTopic({ topic, isClosed: false }))).toBe('not-owner');
  valueOf(await messages.editMessage({ message: edited, text: 'Training is cancelled' }));

  // What counts is who was an admin then, also when the view is built again.
  const { membership } = peerIn(ada, 'Club');
  valueOf(await membership.setAdmin({ who: ben.status('Club').key, isAdmin: true }));
  await ada.untilSettled('Club');
  await ben.untilSettled('Club');
  valueOf(await topics.closeTopic({ topic, isClosed: false }));
  await ben.untilSettled('Club');
  const { ref } = cleo.group('Club');
  await cleo.quit();
  removeView(cleo.store.folderOf(ref));
  await cleo.start();
  await until(() => expect(inNews(cleo)).toEqual(expected));
});

test('with mentions and replies only, an app notifies of announcements alone, also if it was closed', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  for (const app of [ben, cleo]) {
    app.store.saveSettings({ ...app.store.settings(), notifications: 'calls' });
    app.read('Club');
  }
  await cleo.quit();
  const { messages, topics } = peerIn(ada, 'Club');
  valueOf(await topics.reserveForAnnouncements({ topic: NEWS }));
  valueOf(await messages.sendText({ text: 'Nice weather' }));
  valueOf(await messages.sendText({ text: 'We start at ten', topic: NEWS }));
  valueOf(await messages.sendText({ text: 'Nice boat', topic: { name: 'Boats' } }));
  await ada.untilSettled('Club');
  await cleo.start();
  for (const app of [ben, cleo]) {
    await until(() => expect(app.card('Club')).toMatchObject({ unread: 3, mentions: 1 }));
    await until(() =>
      expect([...app.ringing.values()].map(({ body }) => body)).toEqual(['Ada: We start at ten']),
    );
  }
});

test('phones that are never online together announce by mail, and ring for nothing else', async () => {
  const { addPhone, openLaptop } = await startClub();
  const ben = await addPhone('Ben');
  const cleo = await addPhone('Cleo', { level: 'calls' });
  const ada = await openLaptop();
  const who = ada.status().members.find(({ name }) => name === 'Ben').key;
  valueOf(await ada.membership.setAdmin({ who, isAdmin: true }));
  await quit(ada);

  // Without a quorum.
  const admin = await ben.open();
  await until(async () => valueOf(await admin.topics.reserveForAnnouncements({ topic: NEWS })));
  valueOf(await admin.messages.sendText({ text: 'We start at ten', topic: NEWS }));
  valueOf(await admin.messages.sendText({ text: 'Nice weather' }));
  await quit(admin);
  expect(cleo.rings()).toEqual(['Ben: We start at ten']);

  const member = await cleo.open();
  await until(() => expect(member.status().topics).toMatchObject([ANNOUNCING]));
  expect((await member.messages.sendText({ text: 'Me too', topic: NEWS })).ok).toBe(false);
});

test('an old reopening that arrives late does not end the announcements', async () => {
  const reopen = async ({ data, peer }) =>
    (await startPeer(peer.status().id, { data, openStore: openLocalStore })).peer;
  const laptop = await startPeer(3, { name: 'Ada' });
  const ben = await joinPeer(2, laptop.peer);
  const phone = await linkPeer(1, laptop.peer);
  const topic = valueOf(await laptop.peer.topics.getOrCreateTopic(NEWS));
  await finalAt(phone.peer, laptop.peer.topics.closeTopic({ topic, isClosed: true }));
  await Promise.all([ben.peer.close(), phone.peer.close()]);
  const old = valueOf(await laptop.peer.topics.closeTopic({ topic, isClosed: false }));
  await laptop.peer.close();
  letPass(DAY_MS);
  [ben.peer, phone.peer] = await Promise.all([reopen(ben), reopen(phone)]);
  await finalAt(ben.peer, phone.peer.topics.reserveForAnnouncements({ topic }));

  laptop.peer = await reopen(laptop);
  await finalAt(ben.peer, old);
  await until(() => expect(ben.peer.status().topics).toMatchObject([ANNOUNCING]));
});

test('a member does not answer in the thread of an announcement by naming another topic', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  await group.commit(1, { cmd: 'announce-topic', topic: 'News' });
  const thread = await group.commit(1, { cmd: 'send', text: 'Hear ye', topic: 'News' });
  const answer = { cmd: 'send', text: 'Me too', thread, threadOnly: true, topic: 'Chat' };
  expect(await group.peer(2).ask(answer)).toMatchObject({ reason: 'not-admin' });
});
