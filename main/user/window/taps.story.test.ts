/** Taps that the renderer repeats after a restart, which may have come just before or just after they took effect. */
import { expect, test, vi } from 'vitest';
import {
  EXPIRY_REQUESTS,
  GROUP_INFO_REQUESTS,
  LIST_REQUESTS,
  MEMBERSHIP_REQUESTS,
  MESSAGE_REQUESTS,
  namesWith,
  TOPIC_REQUESTS,
} from '../../../shared/ipc/requests.ts';
import { sendFile } from '../../peer/mailbox/scenarios/testing/blobs.ts';
import { SILENT, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../devices/testing/apps.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import { answerRequest } from './request-router.ts';

const SITE = 'https://choir.test/plan';
const FILE = { name: 'a.bin', media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) };

async function choir(absent: readonly string[] = []) {
  const [ada, ...others] = await Promise.all(['Ada', ...absent].map((name) => TestApp.open(name)));
  await meet('Choir', ada, ...others);
  await until(() => expect(ada.status('Choir').voters).toHaveLength(1 + others.length));
  await Promise.all(others.map((app) => app.kill()));
  const { ref: group } = ada.group('Choir');
  const ask = (name, args) =>
    answerRequest(
      { name, args: { group, ...args } },
      { groups: ada.manager, controller: ada.session, user: ada.user },
      SILENT,
    );
  return { ada, ask, group };
}

test.each([
  ['final', []],
  ['pending', ['Ben', 'Cleo']],
])('a repeated tap writes nothing if its record is %s, even erased', async (_, absent) => {
  const { ada, ask } = await choir(absent);
  async function tapAll() {
    const send = async (name, args) => valueOf(await ask(name, { tap: name, ...args }));
    const message = await send('sendText', { text: 'Helo', replyTo: null });
    const changes = await Promise.all([
      send('editMessage', { message, text: 'Hello' }),
      send('react', { message, emoji: '👍', isOn: true }),
      send('pick', { message, option: 1, isOn: true }),
    ]);
    valueOf(await ask('beginFileImport', { size: 1 }));
    valueOf(await ask('appendToFileImport', { bytes: Uint8Array.of(1) }));
    const file = await send('sendFile', { ...FILE, text: 'The score', replyTo: null });
    return [file, message, ...changes, await send('deleteMessage', { message })];
  }
  // The second run begins while the first is under way.
  const early = ask('sendText', { text: 'Helo', replyTo: null, tap: 'sendText' });
  const first = await tapAll();
  expect(valueOf(await early)).toBe(first[1]);
  await ada.kill();
  const started = ada.start();
  expect(ada.manager.list()[0].phase.kind).toBe('opening');
  expect(await tapAll()).toEqual(first);
  await started;
  expect(await ask('findSentFile', { tap: 'sendFile' })).toBe(first[0]);
  expect(await ask('findSentFile', { tap: 'other' })).toBeNull();
  await until(() =>
    expect(ada.texts('Choir').filter((text) => text === 'The score')).toHaveLength(1),
  );
});

test('each journalled command of the peer writes once, and repeats its answer after a restart', async () => {
  const { ada, ask } = await choir();
  const topic = valueOf(await ask('getOrCreateTopic', { name: 'Songs' }));
  const message = valueOf(await ask('sendText', { text: `See ${SITE}`, replyTo: null }));
  const list = { style: 'list', isSingle: false, options: [{ label: 'Car', seats: 1 }] };
  const schedule = { isAllDay: false, start: Date.UTC(2040, 5, 1), end: null, place: 'Hall' };
  const event = valueOf(await ask('sendList', { ...list, text: 'Concert', schedule }));
  const preview = { address: SITE, title: 'Plan', site: '', picture: new Uint8Array() };
  const taps = Object.entries({
    forwardText: { text: 'Hello' },
    sendList: { ...list, text: 'Rehearsal', schedule, topic },
    addLinkPreview: { message, preview },
    editMessage: { message, text: 'Hello' },
    react: { message, emoji: '👍', isOn: true },
    pinMessage: { message, isOn: true },
    moveMessage: { message, topic },
    hideMessage: { message, isHidden: true },
    deleteMessage: { message },
    pick: { message: event, option: 1, isOn: true },
    addOption: { message: event, label: 'Bus', seats: 8 },
    moveEvent: { message: event, schedule: { ...schedule, place: 'Church' } },
    cancelEvent: { message: event },
    closeList: { message: event },
    renameTopic: { topic, name: 'Hymns' },
    closeTopic: { topic, isClosed: true },
    reserveForAnnouncements: { topic },
    setGroupDescription: { text: 'We sing' },
    restrictInfo: { isOn: true },
    restrictInvites: { isOn: true },
    setLifetime: { seconds: 604_800 },
    renameGroup: { name: 'Choir' },
  });
  const commands = {
    ...MESSAGE_REQUESTS,
    ...LIST_REQUESTS,
    ...TOPIC_REQUESTS,
    ...GROUP_INFO_REQUESTS,
    ...EXPIRY_REQUESTS,
    ...MEMBERSHIP_REQUESTS,
  };
  expect(taps.map(([name]) => name).sort()).toEqual(
    namesWith('journalled')
      .filter((name) => name in commands)
      .sort(),
  );
  async function tapAll() {
    const answers = [];
    for (const [name, args] of taps) answers.push([name, await ask(name, { ...args, tap: name })]);
    return answers;
  }
  const first = await tapAll();
  expect(first.filter(([, answer]) => !answer.ok)).toEqual([]);
  await ada.kill();
  await ada.start();
  expect(await tapAll()).toEqual(first);
});

test('a repeated end of a draft leaves what was typed since', async () => {
  const { ada, ask, group } = await choir();
  await ask('saveDraft', { text: 'Hel' });
  await ask('saveDraft', { text: '', tap: 'end' });
  await ask('saveDraft', { text: 'And then' });
  await ada.kill();
  await ada.start();
  await ask('saveDraft', { text: '', tap: 'end' });
  expect(ada.store.draft(group)).toBe('And then');
});

test('a tap that meets the end of the app is not refused, so the next start repeats it', async () => {
  const { ada, ask } = await choir();
  await ada.quit();
  const text = { text: 'Late', replyTo: null };
  const onAnswer = vi.fn();
  void ask('sendText', { ...text, tap: 'late' }).then(onAnswer);
  expect(await ask('sendText', text)).toMatchObject({ ok: false });
  await ada.start();
  expect(onAnswer).not.toHaveBeenCalled();
});

test('an early message stays queued until it is durable, and is sent once', async () => {
  const { ada, ask, group } = await choir();
  const queue = () => ask('queueEarlyMessage', { text: 'Hello', tap: 'early' });
  const queued = queue();
  const stored = ada.store.earlyMessages(group);
  expect(stored).toMatchObject([{ text: 'Hello' }]);
  await queued;
  await until(() => expect(ada.store.earlyMessages(group)).toEqual([]));
  // As a kill before its removal leaves it.
  ada.store.saveEarlyMessages(group, stored);
  await ada.kill();
  await ada.start();
  await queue();
  await ada.say('Choir', 'The end');
  await until(() => expect(ada.texts('Choir')).toEqual(['Hello', 'The end']));
  expect([ada.store.earlyMessages(group), ada.store.draft(group)]).toEqual([[], '']);
});

test('a leave that is replayed at the start appoints its successor, and waits for a member', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Choir', ada, ben);
  await ben.quit();
  const { ref: group } = ada.group('Choir');
  const successor = ada.status('Choir').members.find(({ name }) => name === 'Ben').key;
  for (const _ of ['the tap', 'its repetition']) {
    await ada.kill();
    const started = ada.start();
    valueOf(await ada.request('leaveGroup', { group, successor, wasOpen: true, tap: 'leave' }));
    await started;
    expect([ada.manager.list(), ada.user.view().leaving]).toMatchObject([[], [{ name: 'Choir' }]]);
  }
  await ben.start();
  await until(() => {
    expect(ben.people('Choir')).toEqual(['Ben']);
    expect(ben.status('Choir').members.find(({ name }) => name === 'Ben').admin).toBe(true);
  }, 120_000);
});

test('a repeated leave does not end a membership that has begun since', async () => {
  const [ada, ben] = [await TestApp.open('Ada'), await TestApp.open('Ben')];
  await meet('Choir', ada, ben);
  const tap = { group: ben.group('Choir').ref, wasOpen: true, tap: 'leave' };
  valueOf(await ben.request('leaveGroup', tap));
  await until(() => expect(ben.store.groups()).toEqual([]));
  const invite = valueOf(
    await ada.request('makeInvite', {
      group: ada.group('Choir').ref,
      until: Date.now() + 60_000,
      uses: 1,
    }),
  );
  await ben.join(invite.link, 'Choir', 'Ben');
  valueOf(await ben.request('leaveGroup', tap));
  expect([ben.groupNames, ben.user.view().leaving]).toEqual([['Choir'], undefined]);
});

test('a file that is forwarded while both groups open is sent once', async () => {
  const { ada, ask, group: from } = await choir();
  const message = await sendFile(peerIn(ada, 'Choir'), Uint8Array.of(1));
  await meet('Band', ada);
  const tap = { from, group: ada.group('Band').ref, message, text: 'The score', tap: 'forward' };
  const answers = [];
  for (const _ of ['the tap', 'its repetition']) {
    await ada.kill();
    const started = ada.start();
    answers.push(valueOf(await ask('forwardFile', tap)));
    await started;
  }
  expect(answers[1]).toBe(answers[0]);
  await until(() => expect(ada.texts('Band')).toEqual(['The score']));
});
