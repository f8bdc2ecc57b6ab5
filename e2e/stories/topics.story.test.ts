/** What a window is told of a group's topics, and what a message in a topic takes. */
import { expect, test, vi } from 'vitest';
import { advance } from '../host/clock.ts';
import { applyEvent, INITIAL_STATE } from '../../renderer/store/reducer.ts';
import { expectFile, sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import {
  finalAt,
  joinPeer,
  startPeer,
  temporaryFolder,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { UnreadRows } from '../../main/view/unread.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';
import { EventBatcher } from '../../main/user/window/event-batcher.ts';

test('a change in one topic is counted for that topic alone, and sends no other to the window', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { messages, topics } = peerIn(ada, 'Club');
  const say = async (name: string, text = 'Hi') =>
    valueOf(await messages.sendText({ text, topic: { name } }));
  for (const name of ['Trip', 'Food', 'Boats']) await say(name);
  await advance(2_000);
  const group = ben.group('Club');
  ben.session.select(group.ref);
  const snapshot = await ben.session.getSnapshot({ group: group.ref });
  let screen = applyEvent(INITIAL_STATE, {
    kind: 'snapshot-loaded',
    app: ben.session.view(),
    snapshot,
  });
  const [trip, food, boats] = screen.status.topics;

  const sent = vi.spyOn(EventBatcher.prototype, 'push');
  const finderFor = Reflect.get(UnreadRows.prototype, 'finderFor');
  const counted = new Set();
  vi.spyOn(UnreadRows.prototype, 'finderFor').mockImplementation(function (query, limit) {
    const find = finderFor.call(this, query, limit);
    return (topic) => (counted.add(topic), find(topic));
  });
  const { state } = group.readTracker;
  for (const change of [
    () => say('Trip'),
    () => say('Trip', '@Ben, hi'),
    () => state.markRead({ topic: trip.id, seq: group.lastStatus.commit }),
    () => topics.renameTopic({ topic: trip.id, name: 'Tour' }),
    () => state.setTopicLevel({ topic: trip.id, level: 'calls' }),
    () => state.setTopicLevel({ topic: trip.id, level: null }),
    () => say('Races'),
  ]) {
    const before = screen;
    await change();
    await advance(2_000);
    const events = sent.mock.calls
      .flat()
      .filter((event) => event.group === group.ref || event.payload.selected === group.ref);
    sent.mockClear();
    screen = events.reduce(applyEvent, screen);
    const { status, topicUnread } = group.snapshot();
    expect([screen.status.topics, screen.topicUnread]).toEqual([status.topics, topicUnread]);
    expect([before.status.topics, before.topicUnread]).not.toEqual([status.topics, topicUnread]);
    // A mute renumbers the view of all topics, whose rows are then sent again.
    const isRenumbered = screen.conversation.rowGeneration !== before.conversation.rowGeneration;
    const others = events.filter(({ kind }) => !isRenumbered || kind !== 'rows-changed');
    expect(JSON.stringify([others, [...counted]])).not.toMatch(
      new RegExp(`${food.id}|${boats.id}`),
    );
    expect(screen.status.topics[1]).toBe(food);
  }
  expect(counted).toContain(trip.id);
});

test('a topic is marked while a mention in it is unread, also if it is muted, and a hit names it', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { messages } = peerIn(ada, 'Club');
  const group = ben.group('Club');
  const { state } = group.readTracker;
  for (const name of ['Trip', 'Food'])
    valueOf(await messages.sendText({ text: 'Hi', topic: { name } }));
  await advance(2_000);
  const [trip, food] = group.lastStatus.topics.map(({ id }) => id);
  await state.setTopicLevel({ topic: food, level: 'calls' });
  valueOf(await messages.sendText({ text: '@Ben, soup?', topic: { name: 'Food' } }));
  await advance(2_000);
  const { mentioned, unread } = group.topicUnread;
  expect([unread, mentioned]).toEqual([{ [trip]: 1, [food]: 2 }, { [food]: true }]);
  const found = await ben.session.listings.searchAllGroups({ query: 'soup', limit: 10 });
  expect(found.messages).toMatchObject([{ topicName: 'Food' }]);

  state.markRead({ topic: food, seq: group.lastStatus.commit });
  await advance(2_000);
  expect(group.topicUnread.mentioned).toEqual({});
});

test('a text, a list and a file in a topic take one number each, and work after a restart', async () => {
  const data = temporaryFolder();
  const first = await startPeer(1, { data });
  const { lists, messages, topics } = first.peer;
  const topic = valueOf(await topics.getOrCreateTopic({ name: 'Trip' }));
  await finalAt(first.peer, messages.sendText({ text: 'Before' }));
  const before = first.peer.status().commit;
  const bytes = Buffer.from('The plan');
  const poll = { style: 'poll', isSingle: true, options: [{ label: 'Yes', seats: 0 }] };
  await finalAt(first.peer, messages.sendText({ text: 'Hi', topic }));
  const list = await finalAt(first.peer, messages.sendList({ ...poll, text: 'Go?', topic }));
  const files = [];
  for (const placement of [{ topic }, { topic, thread: list, isThreadOnly: true }])
    files.push(
      await finalAt(
        first.peer,
        await sendFile(
          first.peer,
          Buffer.concat([bytes, Buffer.from([files.length])]),
          {},
          placement,
        ),
      ),
    );
  expect(first.peer.status().commit).toBe(before + 4);
  await finalAt(first.peer, lists.checkedPick({ message: list, option: 1, isOn: true }));
  await first.peer.close();

  const { peer } = await startPeer(1, { data });
  expect((await peer.lists.resultOf(list)).list.options[0].by).toHaveLength(1);
  const ben = await joinPeer(2, peer);
  for (const [index, file] of files.entries())
    await expectFile(ben.peer, file, Buffer.concat([bytes, Buffer.from([index])]));
});
