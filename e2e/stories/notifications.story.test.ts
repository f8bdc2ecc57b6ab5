/** What an app's notifications show while messages come, change and are read. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { readersOf } from '../../renderer/store/conversation/holders.ts';
import { eventListOf } from '../../shared/i18n/event-text.ts';
import { quit } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { startClub } from '../../main/peer/push/testing/club.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { linkedApp, type TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { open } from '../../main/user/people/testing/people.ts';

async function club() {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  ben.read('Club');
  const { messages } = peerIn(ada, 'Club');
  const say = async (text: string, place = {}) =>
    valueOf(await messages.sendText({ text, ...place }));
  return { ada, ben, messages, say };
}

function untilShowing(app: TestApp, ...bodies: readonly string[]): Promise<void> {
  const showing = () => [...app.ringing.values()].map(({ body }) => body).toSorted();
  return until(() => expect(showing()).toEqual(bodies), 30_000);
}

test('a mention outlasts any chatter, and follows its edit and its hiding', async () => {
  const { ben, messages, say } = await club();
  const message = await say('@Ben, at six');
  await untilShowing(ben, 'Ada: @Ben, at six');
  for (let i = 1; i < 50; i++) await say(`Chatter ${i}`);
  const last = await say('Chatter 50');
  await untilShowing(ben, '50 new messages\nAda: Chatter 50', 'Ada: @Ben, at six');
  valueOf(await messages.editMessage({ message, text: '@Ben, at seven' }));
  valueOf(await messages.deleteMessage({ message: last }));
  await untilShowing(ben, '49 new messages\nAda: Chatter 49', 'Ada: @Ben, at seven');
  valueOf(await messages.hideMessage({ message, isHidden: true }));
  await untilShowing(ben, '49 new messages\nAda: Chatter 49');
  ben.read('Club');
  await untilShowing(ben);
});

test('a new event tells its time before its agenda', async () => {
  const { ben, messages } = await club();
  const schedule = { isAllDay: true, start: Date.UTC(2127, 0, 7), end: null, place: 'Hall' };
  valueOf(await messages.sendList({ ...eventListOf(0), text: 'Meeting\n\nBoats', schedule }));
  await until(() => expect(ben.texts('Club')).toEqual(['Meeting\n\nBoats']));
  await untilShowing(ben, expect.stringMatching(/^Ada: Meeting · .*2127 · Hall\n\nBoats$/));
});

test('a series in Berlin has its reader’s dates in Los Angeles, wherever a notice shows', async () => {
  vi.stubEnv('TZ', 'America/Los_Angeles');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { ada, ben, messages } = await club();
  const { lists } = peerIn(ada, 'Club');
  // Tuesday at 7 in Berlin is Monday at 22 in Los Angeles.
  const first = { isAllDay: false, start: Date.UTC(2127, 0, 14, 6), end: null, place: '' };
  const schedule = {
    ...first,
    rule: { every: 'month-weekday', zone: 'Europe/Berlin', last: null },
  };
  const message = valueOf(await messages.sendList({ ...eventListOf(0), text: 'Swim', schedule }));
  await untilShowing(
    ben,
    expect.stringMatching(/Mon.* 13 Jan.* on the second Tuesday \(time zone Europe\/Berlin\)$/),
  );
  const moved = { ...first, start: Date.UTC(2127, 0, 15, 6), place: 'Lake' };
  for (const [change, words] of [
    [
      () => lists.moveEvent({ message, occurrence: 1, schedule: moved }),
      /^Mon,? 13 Jan 2127 is moved to Tue,? 14 Jan 2127, 22:00 · new place$/,
    ],
    [() => lists.cancelEvent({ message, occurrence: 2 }), /^Cancelled: Mon,? 10 Feb 2127, 22:00$/],
    [
      () => lists.cancelEvent({ message, occurrence: 4, endsSeries: true }),
      /^The series ends with Mon,? 10 Mar 2127$/,
    ],
  ]) {
    ben.read('Club');
    await untilShowing(ben);
    valueOf(await change());
    await ada.untilSettled('Club');
    await until(() => expect(ben.card('Club').newest.text).toMatch(words));
    const { text } = ben.card('Club').newest;
    await untilShowing(ben, `Ada: ${text}`);
    const found = await ben.request('searchAllGroups', { query: '2127', limit: 10 });
    expect(found.messages.map((hit) => hit.text)).toContain(text);
  }
});

test.each(['unread', 'read'])(
  'an edit that adds a mention to a message that is %s notifies, once',
  async (state) => {
    const { ada, ben, messages, say } = await club();
    ben.group('Club').setNotificationLevel({ notificationLevel: 'calls' });
    const message = await say('Who has the key?');
    await ada.untilSettled('Club');
    await until(() => expect(ben.card('Club').unread).toBe(1));
    if (state === 'read') ben.read('Club');
    valueOf(await messages.editMessage({ message, text: '@Ben has the key?' }));
    await untilShowing(ben, 'Ada: @Ben has the key?');
    ben.read('Club');
    await untilShowing(ben);
    valueOf(await messages.editMessage({ message, text: '@Ben has the keys?' }));
    await say('@Ben, thanks');
    await untilShowing(ben, 'Ada: @Ben, thanks');
  },
);

test('reading one topic withdraws its notifications on all devices, and its author learns of that alone', async () => {
  const { ada, ben, say } = await club();
  const tablet = await linkedApp('Tablet', ben);
  await say('Lovely weather');
  await say('@Ben, the hall is closed', { topic: { name: 'News' } });
  for (const app of [ben, tablet])
    await untilShowing(app, 'Ada: @Ben, the hall is closed', 'Ada: Lovely weather');
  const { conversation, status } = ben.group('Club').snapshot();
  const topic = status.topics[0].id;
  ben.group('Club').readTracker.state.markRead({ seq: conversation.seq, topic });
  for (const app of [ben, tablet]) await untilShowing(app, 'Ada: Lovely weather');

  const readCounts = () => {
    const snapshot = { deliveries: new Map(), ...ada.group('Club').snapshot() };
    const texts = snapshot.conversation.rows.filter(({ kind }) => kind === 'text');
    return texts.map((row) => readersOf(snapshot, row).length);
  };
  await until(() => expect(readCounts()).toEqual([0, 1]));
  // He has not seen a message that is moved there later.
  const { id: message } = conversation.rows.find(({ text }) => text === 'Lovely weather');
  valueOf(await peerIn(ada, 'Club').topics.moveMessage({ message, topic }));
  await until(() => expect(ben.group('Club').topicUnread.unread).toEqual({ [topic]: 1 }));
  expect(readCounts()).toEqual([0, 1]);
});

test('on a closed phone chatter replaces no mention, and an edit rings only for whom it adds', async () => {
  const { addPhone, openLaptop, service } = await startClub();
  const [ben, cleo] = [await addPhone('Ben'), await addPhone('Cleo')];
  const onLaptop = async (act) => {
    const ada = await openLaptop();
    const message = valueOf(await act(ada.messages));
    await quit(ada);
    return message;
  };
  /** A push replaces the notification with its tag. */
  const showing = ({ target }) => {
    const pushes = service.received.filter(({ endpoint }) => endpoint === target.endpoint);
    const shown = pushes.slice(1).map(({ text }) => JSON.parse(text).notification);
    return [...new Map(shown.map(({ body, tag }) => [tag, body])).values()];
  };
  const message = await onLaptop((messages) => messages.sendText({ text: '@Ben, the key?' }));
  await onLaptop((messages) => messages.sendText({ text: 'Lovely weather' }));
  await onLaptop((messages) => messages.editMessage({ message, text: '@Ben @Cleo, the key?' }));
  expect(showing(ben)).toEqual(['Ada: @Ben, the key?', 'Ada: Lovely weather']);
  expect(showing(cleo)).toEqual(['Ada: Lovely weather', 'Ada: @Ben @Cleo, the key?']);
});
