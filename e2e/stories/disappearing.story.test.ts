/** Messages that disappear: from every screen and disk, and only at their time. */
import { readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyApp } from '../../main/backup/snapshot.ts';
import { sendFileAt } from '../../main/cli/files.ts';
import { temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn, writeTo } from '../../main/user/direct/testing/chats.ts';
import { addable, linkTo, open, requestsOf } from '../../main/user/people/testing/people.ts';
import { PINS_MAX } from '../../shared/record/group-info-limits.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { advance, asTask, skip } from '../host/clock.ts';
import { ownClock } from '../host/own-clock.ts';

const peerOf = (app: TestApp) => peerIn(app, 'Club');
const say = async (app: TestApp, text: string, place = {}) =>
  valueOf(await peerOf(app).messages.sendText({ text, ...place }));
const setLifetime = async (app: TestApp, seconds: number) => {
  valueOf(await peerOf(app).expiries.setLifetime({ seconds }));
  await advance(500);
};

/** What the conversation shows of its messages. */
function shown(app: TestApp, place = {}) {
  const group = app.group('Club').ref;
  return app
    .request('loadRows', { group, from: 1, limit: 500, ...place })
    .then((rows) => rows.flatMap((row) => (row.kind === 'erased' ? '(gone)' : (row.text ?? []))));
}

/** The number and the chain hash of the last final entry. */
async function endOfLog(app: TestApp) {
  const [{ hash, seq }] = await peerOf(app).history.entries(app.status('Club').commit, 1);
  return { seq, hash: [...hash] };
}

function filesWith(app: Pick<TestApp, 'root'>, text: string): readonly string[] {
  return readdirSync(app.root, { recursive: true, withFileTypes: true })
    .filter(
      (file) => file.isFile() && readFileSync(join(file.parentPath, file.name)).includes(text),
    )
    .map(({ name }) => name);
}

/** Moves the wall clock of every app that runs. Returns the function that sets it right. */
function setClockAhead(ms: number): () => void {
  const { now } = Date;
  const setRight = () => void (Date.now = now);
  Date.now = () => now() + ms;
  onTestFinished(setRight);
  return setRight;
}

async function sendSecretFile(app: TestApp) {
  const path = join(temporaryFolder(), 'zqsecret.txt');
  await asTask(() => writeFile(path, 'zqsecret in a file'));
  valueOf(await sendFileAt(peerOf(app), path, { text: '' }));
}

function startEditing(app: TestApp, message: string) {
  const draftTarget = { kind: 'edit', message, text: 'zqsecret', typed: 'zqsecret typed' } as const;
  return app.request('saveDraftTarget', { group: app.group('Club').ref, draftTarget });
}

/** Returns the codes of the warnings that the app reports from now on. */
function watchWarnings(app: TestApp): readonly string[] {
  const codes: string[] = [];
  app.manager.subscribe({
    onGroupEvent: (_, { kind, payload }) => kind === 'error-reported' && codes.push(payload.code),
  });
  return codes;
}

async function club(...names: readonly string[]) {
  const [host, ...guests] = await open(...names);
  await meet('Club', host, ...guests);
  return [host, ...guests];
}

test('a message goes from every screen and disk with all that amends it, and the numbers stay', async () => {
  const apps = await club('Ada', 'Ben');
  const [ada, ben] = apps;
  const earlier = await say(ben, 'stays for good');
  expect(await peerOf(ben).expiries.setLifetime({ seconds: 60 })).toMatchObject({ ok: false });
  expect(await peerOf(ada).expiries.setLifetime({ seconds: 4 })).toMatchObject({ ok: false });
  await setLifetime(ada, 60);
  expect(ben.status('Club').lifetime).toBe(60);
  const message = await say(ben, 'zqsecret first');
  await sendSecretFile(ben);
  await say(ben, 'zqsecret for @Ada');
  const warnings = watchWarnings(ben);
  await advance(30_000);
  valueOf(await peerOf(ada).info.pinMessage({ message, isOn: true }));
  await ada.request('bookmarkMessage', { group: ada.group('Club').ref, message, isOn: true });
  await startEditing(ben, message);
  valueOf(await peerOf(ben).messages.editMessage({ message, text: 'zqsecret edited' }));
  valueOf(await peerOf(ada).messages.react({ message, emoji: '🦩', isOn: true }));
  valueOf(await peerOf(ben).messages.editMessage({ message: earlier, text: 'stays, edited' }));
  await say(ada, 'a later answer', { replyTo: message });
  await advance(29_000);
  const texts = ['zqsecret edited', '', 'zqsecret for @Ada'];
  expect(await shown(ada)).toEqual(['stays, edited', ...texts, 'a later answer']);
  const copiesAt = async (app: TestApp) =>
    Object.entries({
      notifications: [...app.ringing.values()],
      mentions: await app.request('getMentions', { limit: 10 }),
      saved: await app.request('getBookmarks', { limit: 10 }),
      found: await app.request('searchAllGroups', { query: 'zqsecret', limit: 10 }),
      window: app.group('Club').snapshot(),
      pins: app.group('Club').lastStatus.pins?.map(() => 'zqsecret'),
    }).flatMap(([place, value = null]) =>
      JSON.stringify(value).includes('zqsecret') ? place : [],
    );
  expect(await copiesAt(ada)).toHaveLength(6);
  expect(filesWith(ada, 'zqsecret in a file')).not.toEqual([]);
  const end = await endOfLog(ada);
  await advance(1_500);
  for (const app of apps) expect(await shown(app)).toEqual(['stays, edited', 'a later answer']);
  for (const app of apps) expect(await copiesAt(app)).toEqual([]);
  await advance(9_000);
  for (const app of apps) {
    expect([...filesWith(app, 'zqsecret'), ...filesWith(app, '🦩')]).toEqual([]);
    expect(await endOfLog(app)).toEqual(end);
  }
  await advance(60_000);
  for (const app of apps) expect(await shown(app)).toEqual(['stays, edited']);
  expect([ada.card('Club').newest.text, warnings]).toEqual(['stays, edited', []]);
});

test('a device that was off erases before it shows anything, and a newcomer gets only tombstones', async () => {
  const [ada, ben] = await club('Ada', 'Ben');
  await setLifetime(ada, 3_600);
  await say(ada, 'zqsecret');
  await setLifetime(ada, 0);
  await say(ada, 'stays');
  await until(() => expect(ben.texts('Club')).toEqual(['zqsecret', 'stays']));
  await Promise.all([ada.kill(), ben.kill()]);
  await skip(HOUR_MS);
  for (const app of [ada, ben]) {
    await app.start();
    expect(app.texts('Club')).toEqual(['stays']);
  }
  await ada.untilSettled('Club');
  const [cleo] = await open('Cleo');
  await cleo.join(await linkTo(ada, 'Club'), 'Club', 'Cleo');
  await advance(10_000);
  expect(await shown(cleo)).toEqual(['stays']);
  expect(await endOfLog(cleo)).toEqual(await endOfLog(ada));
  for (const app of [ada, ben, cleo]) expect(filesWith(app, 'zqsecret')).toEqual([]);
});

test('a message without a quorum disappears too, and its tombstone gets a number later', async () => {
  const [ada, ben, cleo] = await club('Ada', 'Ben', 'Cleo');
  await setLifetime(ada, 10);
  await Promise.all([ben.kill(), cleo.kill()]);
  const warnings = watchWarnings(ada);
  await startEditing(ada, await say(ada, 'zqsecret'));
  await advance(2_000);
  await say(ada, 'zqsecret, too');
  await advance(20_000);
  expect([ada.texts('Club'), warnings]).toEqual([[], ['UNDELIVERED']]);
  expect(filesWith(ada, 'zqsecret')).toEqual([]);
  await Promise.all([ben.start(), cleo.start()]);
  await ada.untilSettled('Club');
  await setLifetime(ada, 0);
  await say(ada, 'stays');
  await until(async () => expect(await shown(cleo)).toEqual(['stays']));
});

test('a thread keeps its place while a later answer stays in it', async () => {
  const [ada] = await club('Ada');
  await setLifetime(ada, 60);
  const thread = await say(ada, 'Who rows?');
  await advance(30_000);
  await say(ada, 'I do', { thread, isThreadOnly: true });
  await advance(40_000);
  const places = () => Promise.all([shown(ada), shown(ada, { thread })]);
  expect(await places()).toEqual([['(gone)'], ['(gone)', 'I do']]);
  ada.group('Club').openGroup.conversation.reread();
  await advance(1_000);
  expect(await places()).toEqual([['(gone)'], ['(gone)', 'I do']]);
  await advance(30_000);
  expect(await shown(ada)).toEqual([]);
});

test('an event counts from its end, and can’t be moved beyond its expiry', async () => {
  const [ada] = await club('Ada');
  await setLifetime(ada, 4 * 3_600);
  const start = Date.now() + 10 * HOUR_MS;
  const schedule = { isAllDay: false, start, end: start + HOUR_MS, place: 'zqsecret' };
  const list = { style: 'poll', isSingle: true, options: [{ label: 'Going', seats: 0 }] };
  const message = valueOf(
    await peerOf(ada).messages.sendList({ text: 'Regatta', schedule, ...list }),
  );
  const moveBy = (ms: number) =>
    peerOf(ada).lists.moveEvent({
      message,
      schedule: { ...schedule, start: start + ms, end: start + ms },
    });
  expect(await moveBy(6 * HOUR_MS)).toMatchObject({ ok: false });
  valueOf(await moveBy(2 * HOUR_MS));
  const shownAfter = async (ms: number) => {
    await ada.quit();
    await skip(ms);
    await ada.start();
    await advance(1_000);
    return shown(ada);
  };
  expect(await shownAfter(14 * HOUR_MS)).toHaveLength(2);
  expect(await shownAfter(2 * HOUR_MS)).toEqual([]);
  expect(filesWith(ada, 'zqsecret')).toEqual([]);
});

test('a clock that was ahead takes nothing for good, also not from a member that has caught up from it', async () => {
  const [ada, ben, cleo] = await club('Ada', 'Ben', 'Cleo');
  await setLifetime(ada, 86_400);
  await cleo.kill();
  await say(ada, 'for a day');
  await until(() =>
    expect(ben.status('Club').pendingCount + ada.status('Club').pendingCount).toBe(0),
  );
  await until(async () => expect(await shown(ben)).toEqual(['for a day']));
  await ada.kill();
  const setRight = setClockAhead(7 * DAY_MS);
  await advance(10_000);
  expect(await shown(ben)).toEqual([]);
  setRight();
  await cleo.start();
  await until(() =>
    expect(cleo.status('Club').commit).toBeGreaterThanOrEqual(ben.status('Club').commit),
  );
  await ada.start();
  for (const app of [ada, ben, cleo])
    await until(async () => expect(await shown(app)).toEqual(['for a day']));
  setClockAhead(DAY_MS);
  await advance(10_000);
  for (const app of [ada, ben, cleo]) expect(filesWith(app, 'for a day')).toEqual([]);
});

test('thousands that expire at once leave the screen and the disk, and add no entry', async () => {
  const [ada] = await club('Ada');
  await say(ada, 'stays');
  await setLifetime(ada, 60);
  await Promise.all(Array.from({ length: 2_100 }, (_, n) => say(ada, `zqsecret ${n}`)));
  await advance(1_000);
  const { commit } = ada.status('Club');
  setClockAhead(70_000);
  await advance(10_000);
  expect(await shown(ada)).toEqual(['stays']);
  expect([filesWith(ada, 'zqsecret'), ada.status('Club').commit]).toEqual([[], commit]);
});

test('a pin of an expired message takes no slot', async () => {
  const [ada] = await club('Ada');
  const pin = async (text: string) =>
    peerOf(ada).info.pinMessage({ message: await say(ada, text), isOn: true });
  for (let n = 1; n < PINS_MAX; n++) valueOf(await pin(`stays ${n}`));
  await setLifetime(ada, 10);
  valueOf(await pin('goes'));
  await setLifetime(ada, 0);
  expect(await pin('too many')).toMatchObject({ ok: false });
  await advance(10_000);
  valueOf(await pin('fits'));
  await ada.quit();
  await ada.start();
  expect(ada.status('Club').pins).toHaveLength(PINS_MAX);
});

test('what expires while the computer sleeps is gone when it wakes, and its author is told once', async () => {
  const [ada, ben, cleo] = await club('Ada', 'Ben', 'Cleo');
  await setLifetime(ada, 600);
  await say(ada, 'zqsecret, final');
  await advance(1_000);
  await Promise.all([ben.kill(), cleo.kill()]);
  await advance(60_000);
  await say(ada, 'zqsecret, pending');
  const warnings = watchWarnings(ada);
  for (const _ of ['night', 'next night']) {
    await ada.peers.suspend();
    await skip(HOUR_MS);
    await ada.peers.resume();
    await advance(100);
    expect([ada.texts('Club'), ada.card('Club').newest]).toEqual([[], null]);
    expect([filesWith(ada, 'zqsecret'), warnings]).toEqual([[], ['UNDELIVERED']]);
  }
});

test('a removed member’s copy expires too', async () => {
  const [ada, ben] = await club('Ada', 'Ben');
  await setLifetime(ada, 60);
  await sendSecretFile(ada);
  await until(() => expect(filesWith(ben, 'zqsecret in a file')).not.toEqual([]));
  const session = ben.group('Club');
  valueOf(await peerOf(ada).membership.removeMember({ who: ben.status('Club').key }));
  await until(() => expect(session.hasMembershipEnded).toBe(true));
  await advance(70_000);
  expect([session.card().newest, filesWith(ben, 'zqsecret')]).toEqual([null, []]);
});

test('a restore erases what is due, and a new backup has nothing that is', async () => {
  const [ada] = await club('Ada', 'Ben');
  await say(ada, 'stays');
  await setLifetime(ada, 600);
  await sendSecretFile(ada);
  await ada.untilSettled('Club');
  await ada.quit();
  const [early, late] = [temporaryFolder(), temporaryFolder()];
  await copyApp(ada.root, early);
  expect(filesWith({ root: early }, 'zqsecret in a file')).not.toEqual([]);
  await advance(590_000);
  await advance(20_000);
  await copyApp(ada.root, late);
  const restored = await TestApp.open('Ada', {}, early);
  expect(restored.texts('Club')).toEqual(['stays']);
  await advance(10_000);
  expect([filesWith({ root: late }, 'zqsecret'), filesWith(restored, 'zqsecret')]).toEqual([
    [],
    [],
  ]);
});

test('a chat’s first text that will expire is in no note, and a successor keeps the timer', async () => {
  const [ada, ben] = await club('Ada', 'Ben');
  await setLifetime(ada, 86_400);
  valueOf(await writeTo(ada, 'Club', 'Ben'));
  const { expiries, messages } = peerIn(ada, 'Ben');
  valueOf(await messages.sendText({ text: 'stays' }));
  valueOf(await expiries.setLifetime({ seconds: 60 }));
  valueOf(await messages.sendText({ text: 'zqsecret' }));
  await advance(10_000);
  expect(ben.direct.view().invitations).toMatchObject([{ texts: [{ text: 'stays' }] }]);
  const [succeeds, people] = [ben.group('Club').ref, await addable(ben, ['Ada'])];
  valueOf(await requestsOf(ben).startGroupWith({ groupName: 'New club', people, succeeds }));
  expect(ben.status('New club').lifetime).toBe(86_400);
});

test('a device that starts with its clock ahead gets everything back once that is set right', async () => {
  const [ada, ben] = await club('Ada', 'Ben');
  await setLifetime(ada, 86_400);
  await say(ada, 'for a day');
  await until(async () => expect(await shown(ben)).toEqual(['for a day']));
  await ben.quit();
  const clock = ownClock(7 * DAY_MS);
  ben.given = clock.options;
  await clock.run(() => ben.start());
  await advance(10_000);
  expect([await shown(ada), filesWith(ben, 'for a day')]).toEqual([['for a day'], []]);
  clock.offsetMs = 0;
  await until(async () => expect(await shown(ben)).toEqual(['for a day']));
});

test.each([
  ['a week ahead', 7 * DAY_MS],
  ['hours ahead', 5 * HOUR_MS],
  ['a week behind', -7 * DAY_MS],
])(
  'a leader whose clock is %s neither shortens nor lengthens the others’ messages',
  async (_, offsetMs) => {
    const apps = await club('Ada', 'Ben', 'Cleo', 'Dan');
    await setLifetime(apps[0], 300);
    const [leader, author, reader, absent] = apps.toSorted(
      (a, b) => b.status('Club').id - a.status('Club').id,
    );
    await Promise.all([leader.kill(), absent.kill()]);
    const clock = ownClock(offsetMs);
    leader.given = clock.options;
    await clock.run(() => leader.start());
    await until(() =>
      expect(author.status('Club')).toMatchObject({
        established: true,
        leader: leader.status('Club').id,
      }),
    );
    await clock.run(() => say(leader, 'by its own clock'));
    await advance(1_000);
    await say(author, 'zqsecret');
    await advance(1_000);
    await absent.start();
    const others = [author, reader, absent];
    for (const app of others)
      await until(async () => expect(await shown(app)).toContain('zqsecret'));
    await advance(310_000);
    for (const app of others) expect(filesWith(app, 'zqsecret')).toEqual([]);
  },
);
