/** What the user chooses to ring: topics' levels, their own words, quiet hours, and reminders of messages. */
import { expect, test } from 'vitest';
import { finalAt, until, valueOf } from '../../main/peer/testing/peers.ts';
import { linkedApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';
import { HOUR_MS } from '../../shared/util/durations.ts';
import { ownZone, wallTimeOf } from '../../shared/util/zones.ts';
import { advance, skip } from '../host/clock.ts';

const bodiesAt = (app) =>
  [...app.ringing.values()].map(({ body }) => body.replaceAll(/\p{Cf}/gu, ''));
const choose = ({ store }, part) => store.saveSettings({ ...store.settings(), ...part });

async function club() {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  ben.read('Club');
  const peer = peerIn(ada, 'Club');
  const send = (text, more = {}) => finalAt(peer, peer.messages.sendText({ text, ...more }));
  /** Resolves with what rings for Ben, who then reads everything. */
  const say = async (text, more = {}) => {
    await send(text, more);
    await advance(6_000);
    const bodies = bodiesAt(ben);
    ben.group('Club').readTracker.state.markAllRead();
    await advance(1_000);
    return bodies;
  };
  return { ben, peer, say, send };
}

test('a topic’s level overrules the group’s', async () => {
  const { ben, say } = await club();
  const [trip, food] = ['Trip', 'Food'].map((name) => ({ topic: { name } }));
  for (const topic of [trip, food]) await say('Hi', topic);
  const group = ben.group('Club');
  const [tripId, foodId] = group.lastStatus.topics.map(({ id }) => id);
  group.setNotificationLevel({ notificationLevel: 'calls' });
  await group.readTracker.state.setTopicLevel({ topic: tripId, level: 'all' });
  await group.readTracker.state.setTopicLevel({ topic: foodId, level: 'off' });
  expect(await say('At ten', trip)).toEqual(['Ada: At ten']);
  expect(await say('Anybody?')).toEqual([]);
  expect(await say('@Ben, soup?', food)).toEqual([]);
});

test('a word rings in a muted topic and in any thread, also behind much chatter', async () => {
  const { ben, say, send } = await club();
  const food = { topic: { name: 'Food' } };
  await say('Hi', food);
  const group = ben.group('Club');
  await group.readTracker.state.setTopicLevel({
    topic: group.lastStatus.topics[0].id,
    level: 'calls',
  });
  group.setNotificationLevel({ notificationLevel: 'calls' });
  await send('Cold pizza');
  await advance(1_000);
  choose(ben, { ownWords: 'Crème brûlée, pizza' });
  await advance(1_000);
  expect(bodiesAt(ben)).toEqual([]);
  group.readTracker.state.markAllRead();
  expect(await say('Soup', food)).toEqual([]);
  expect(await say('Or creme brulee?', food)).toEqual(['Ada: Or creme brulee?']);
  const thread = await send('Plans');
  expect(await say('Pizza!', { thread, isThreadOnly: true })).toEqual(['Ada: Pizza!']);
  await send('More pizza');
  for (let count = 0; count < 30; count++) await send('Chatter');
  expect(await say('Chatter')).toEqual(['Ada: More pizza']);
});

test('a message in quiet hours rings neither then nor later', async () => {
  const { ben, say, send } = await club();
  const timeIn = (ms) =>
    new Date(wallTimeOf(Date.now() + ms, ownZone())).toISOString().slice(11, 16);
  choose(ben, { quietHours: `${timeIn(0)}-${timeIn(120_000)}` });
  await send('@Ben, awake?');
  await advance(130_000);
  expect([bodiesAt(ben), ben.card('Club').unread]).toEqual([[], 1]);
  expect(await say('Good morning')).toEqual(['Ada: Good morning']);
});

test('a reminder reaches the other device, outlasts restarts, rings once on each, and stays until it is removed', async () => {
  const { ben, send } = await club();
  const tablet = await linkedApp('Tablet', ben);
  const message = await send('Book the hall');
  const at = Date.now() + 180_000;
  ben.group('Club').setNotificationLevel({ notificationLevel: 'off' });
  ben.group('Club').bookmarks.remindOfMessage({ message, at });
  const saved = async (app) => (await app.session.listings.getBookmarks({ limit: 5 })).messages;
  await until(async () =>
    expect(await saved(tablet)).toMatchObject([{ id: message, remindsAt: at }]),
  );
  await ben.quit();
  await ben.start();
  await advance(at - Date.now() - 1_000);
  expect([ben, tablet].flatMap(bodiesAt)).toEqual([]);
  await advance(2_000);
  for (const app of [ben, tablet]) expect(bodiesAt(app)).toEqual(['Reminder · Ada: Book the hall']);
  await ben.kill();
  ben.ringing.clear();
  await ben.start();
  await advance(130_000);
  expect(bodiesAt(ben)).toEqual([]);
  tablet.read('Club');
  expect(bodiesAt(tablet)).toHaveLength(1);
  ben.group('Club').bookmarks.remindOfMessage({ message, at: null });
  await until(() => expect(bodiesAt(tablet)).toEqual([]));
  expect((await saved(tablet)).map(({ id, remindsAt }) => [id, remindsAt])).toEqual([
    [message, undefined],
  ]);
});

test('a device that was off does not undo the move of a reminder', async () => {
  const { ben, send } = await club();
  const tablet = await linkedApp('Tablet', ben);
  const message = await send('Book the hall');
  const remind = (at) => ben.group('Club').bookmarks.remindOfMessage({ message, at });
  const remindersAt = (app) => app.group('Club').bookmarks.reminders;
  remind(Date.now() + 60_000);
  await until(() => expect(remindersAt(tablet)).toEqual(remindersAt(ben)));
  await tablet.quit();
  const later = Date.now() + HOUR_MS;
  remind(later);
  await advance(180_000);
  await tablet.start();
  await advance(70_000);
  expect([ben, tablet].map(remindersAt)).toEqual([{ [message]: later }, { [message]: later }]);
});

test('a reminder that was due while the app was closed rings at its start, unless its message is deleted', async () => {
  const { ben, peer, send } = await club();
  const [kept, deleted] = [await send('Book the hall'), await send('Book the boat')];
  await advance(1_000);
  ben.read('Club');
  for (const message of [kept, deleted])
    ben.group('Club').bookmarks.remindOfMessage({ message, at: Date.now() + HOUR_MS });
  valueOf(await peer.messages.deleteMessage({ message: deleted }));
  await advance(2_000);
  await ben.quit();
  await skip(2 * HOUR_MS);
  await ben.start();
  await until(() => expect(bodiesAt(ben)).toEqual(['Reminder · Ada: Book the hall']));
  expect([ben.card('Club').isMarkedUnread, ben.group('Club').bookmarks.messages]).toEqual([
    true,
    [kept],
  ]);
});
