/** Threads and muted topics between apps: what is shown, what is unread, and who has read what. */
import { expect, test } from 'vitest';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';
import { readersOf } from '../../renderer/store/conversation/holders.ts';
import { NO_TOPIC } from '../../shared/read-marks.ts';
import { UNREAD_MAX } from '../../shared/view/row.ts';
import { advance } from '../host/clock.ts';

type App = Awaited<ReturnType<typeof open>>[number];

async function say(app: App, text: string, place = {}): Promise<string> {
  const id = valueOf(await peerIn(app, 'Club').messages.sendText({ text, ...place }));
  await advance(2_000);
  return id;
}

const textsOf = (app: App) =>
  app
    .group('Club')
    .snapshot()
    .conversation.rows.flatMap((row) => row.text ?? []);

async function read(app: App, topic?: string): Promise<void> {
  const group = app.group('Club');
  group.readTracker.state.markRead({ seq: group.lastStatus.commit, topic });
  await advance(2_000);
}

async function readerCountOf(author: App, id: string): Promise<number> {
  const group = author.group('Club');
  const [row] = await group.openGroup.queries.findMessages({ messages: [id] });
  return readersOf({ deliveries: [], ...group.snapshot() }, row).length;
}

const listOf = async ({ session }: App) =>
  (await session.listings.getMentions({ limit: 9 })).messages;

test('an answer is news only in its thread, and only reading that thread marks it as read', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  const thread = await say(ada, 'Who drives?');
  const first = await say(ben, 'I do', { thread, isThreadOnly: true });
  await say(ben, 'At six', { thread, isThreadOnly: true });
  for (const app of [ada, cleo]) await read(app);
  const group = ada.group('Club');
  expect(textsOf(ada)).toEqual(['Who drives?']);
  expect(group.card()).toMatchObject({
    unread: 2,
    unreadThreads: [thread],
    newest: { text: 'Who drives?' },
  });
  expect(cleo.group('Club').card().unread).toBe(0);
  expect(await listOf(ada)).toMatchObject([{ id: first, unread: 2, threadTitle: 'Who drives?' }]);
  expect([await readerCountOf(ada, thread), await readerCountOf(ben, first)]).toEqual([1, 0]);

  group.readTracker.state.markThreadRead({ thread, seq: group.lastStatus.commit, pending: [] });
  await advance(2_000);
  expect([group.card().unread, await listOf(ada), await readerCountOf(ben, first)]).toEqual([
    0,
    [],
    1,
  ]);

  await say(ben, '@Cleo too?', { thread, isThreadOnly: true });
  expect([ada, cleo].map((app) => app.group('Club').card().unread)).toEqual([1, 1]);
  cleo.group('Club').groupListPreferences.markUnread({ isOn: false });
  await advance(2_000);
  expect(cleo.group('Club').card().unread).toBe(0);
  expect(await listOf(cleo)).toMatchObject([{ text: '@Cleo too?' }]);
});

test('a mention in a later answer has a line of its own, and the topic counts both answers', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const thread = await say(ada, 'Who drives?', { topic: { name: 'Trip' } });
  const [{ id: topic }] = ada.status('Club').topics;
  for (const text of ['I do', '@Ada, and you?'])
    await say(ben, text, { thread, topic, isThreadOnly: true });
  expect((await listOf(ada)).map(({ text }) => text)).toEqual(['@Ada, and you?', 'I do']);
  expect(ada.group('Club').topicUnread.unread).toEqual({ [topic]: 2 });
});

test('an answer goes to the topic in which its thread is now', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const thread = await say(ada, 'Build 17 has failed', { topic: { name: 'Inbox' } });
  const answer = await say(ben, 'Why?', { thread, isThreadOnly: true, topic: { name: 'Inbox' } });
  const { messages, topics } = peerIn(ada, 'Club');
  valueOf(await topics.moveMessage({ message: thread, topic: { name: 'Bugs' } }));
  await advance(2_000);
  const topic = ada.status('Club').topics.find(({ name }) => name === 'Bugs').id;
  for (const parent of [thread, answer])
    expect(await messages.threadOf(parent)).toEqual({ thread, topic });
});

test('a muted topic stays out of the view of all topics and unread, and its mentions are listed', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  await say(ada, 'Build 1', { topic: { name: 'CI' } });
  await read(ben);
  const group = ben.group('Club');
  const [{ id: topic }] = group.lastStatus.topics;
  await group.readTracker.state.setTopicLevel({ topic, level: 'calls' });
  const build = await say(ada, 'Build 2', { topic });
  await say(ada, '@Ben broke it', { topic });
  await say(ada, 'Lunch?');
  await read(ben);
  expect([textsOf(ben), group.topicUnread.unread, group.card().unread]).toEqual([
    ['Lunch?'],
    { [topic]: 2 },
    1,
  ]);
  expect(await listOf(ben)).toMatchObject([{ text: '@Ben broke it', unread: 1 }]);
  expect(await readerCountOf(ada, build)).toBe(0);
  await read(ben, topic);
  expect([group.card().unread, await readerCountOf(ada, build)]).toEqual([0, 1]);
  await group.readTracker.state.setTopicLevel({ topic, level: null });
  expect(textsOf(ben)).toEqual(['Build 1', 'Build 2', '@Ben broke it', 'Lunch?']);
});

/** Ben has muted the topics, and read on. Ada has then written in each. */
async function mutedTopics(count: number) {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const topics = [];
  for (let n = 0; n < count; n++)
    topics.push(valueOf(await peerIn(ada, 'Club').topics.getOrCreateTopic({ name: `CI ${n}` })));
  await advance(2_000);
  await read(ben);
  const group = ben.group('Club');
  for (const topic of topics)
    await group.readTracker.state.setTopicLevel({ topic, level: 'calls' });
  const builds = [];
  for (const topic of topics) builds.push(await say(ada, 'Build', { topic }));
  await say(ada, 'Lunch?');
  await read(ben);
  return { ada, ben, builds, group, topics };
}

test('nothing in a muted topic counts as read before it is opened, with many of them, or after unmuting', async () => {
  const { ada, ben, builds, group, topics } = await mutedTopics(20);
  const readers = () => Promise.all(builds.map((build) => readerCountOf(ada, build)));
  expect(await readers()).not.toContain(1);
  await group.readTracker.state.setTopicLevel({ topic: topics[0], level: null });
  await say(ada, 'Tea?');
  const seq = group.lastStatus.commit;
  group.readTracker.state.markRead({ seq, shown: { [NO_TOPIC]: seq } });
  await advance(2_000);
  expect([group.card().unread, group.topicUnread.unread[topics[0]]]).toEqual([1, 1]);
  expect(await readers()).not.toContain(1);
  await read(ben, topics[0]);
  expect((await readers()).slice(0, 2)).toEqual([1, 0]);
});

test('a muted topic is shown again once it is for announcements', async () => {
  const { ada, ben, group, topics } = await mutedTopics(1);
  valueOf(await peerIn(ada, 'Club').topics.reserveForAnnouncements({ topic: topics[0] }));
  await say(ada, 'Hear ye', { topic: topics[0] });
  expect([textsOf(ben), group.topicUnread.muted]).toEqual([['Build', 'Lunch?', 'Hear ye'], {}]);
});

test('a mention in a muted topic stays unread under a flood', async () => {
  const { ada, group, topics } = await mutedTopics(1);
  await say(ada, '@Ben look', { topic: topics[0] });
  const { messages } = peerIn(ada, 'Club');
  for (let n = 0; n <= UNREAD_MAX; n++) void messages.sendText({ text: 'ok', topic: topics[0] });
  await advance(10_000);
  expect(group.card().mentions).toBe(1);
});
