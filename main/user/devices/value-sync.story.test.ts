/** Where the synced values travel, and how often. */
import { expect, test } from 'vitest';
import { until } from '../../peer/testing/peers.ts';
import { sleep } from '../../util/clock.ts';
import { decodeNote } from '../common/note-format.ts';
import { deviceNote } from './device-note.ts';
import { linkedApp, TestApp } from './testing/apps.ts';
import { meet, peerIn } from '../direct/testing/chats.ts';
import { PERSON } from '../../groups/synced/synced-values.ts';

/** The keys in each note with values that `app` can read in a group. */
async function keysIn(app: TestApp, group: string): Promise<string[][]> {
  const notes = await peerIn(app, group).notes.read('devices');
  return notes
    .map(({ content }) => decodeNote(deviceNote, content))
    .flatMap((note) => (note.kind === 'values' ? [note.values.map(([key]) => key)] : []));
}

test('a group’s value causes one note, in that group alone, and nothing names a withheld group', async () => {
  const [laptop, desktop] = [await TestApp.open('Laptop'), await TestApp.open('Desktop')];
  await desktop.startGroup('Diary');
  for (const name of ['Choir', 'Family']) await laptop.startGroup(name);
  await laptop.link(desktop);
  await desktop.untilSettled('Choir', 'Family');
  const [choir, diary] = ['Choir', 'Diary'].map((name) => desktop.card(name).sharedId);
  const closing = { kind: 'succession', isOn: false, at: 5, successor: choir };
  desktop.store.synced.set(PERSON, 'closing', diary, closing);
  for (const name of ['Diary', 'Choir'])
    desktop.group(name).setNotificationLevel({ notificationLevel: 'off' });
  await until(() => expect(laptop.card('Choir').notificationLevel).toBe('off'));
  await sleep(5_000);
  expect(await keysIn(laptop, 'Choir')).toEqual([[`${choir}/mute/`]]);
  expect(await keysIn(laptop, 'Family')).toEqual([]);
});

test('a value of a later version reaches a device that is linked later', async () => {
  const laptop = await TestApp.open('Laptop');
  await laptop.startGroup('Choir');
  const row = ['person/later/', { value: 7, at: 5 }];
  laptop.store.synced.receive([row]);
  const desktop = await linkedApp('Desktop', laptop);
  await until(() => expect(desktop.store.synced.rowsIn(PERSON)).toEqual([row]));
});

const placeAt = (app: TestApp, group: string) => {
  const { isArchived, isPinned } = app.card(group);
  return [isPinned && 'pinned', isArchived && 'archived'].filter(Boolean).join();
};

test('pinned and archived groups are the same on all devices, also on one that is linked later', async () => {
  const laptop = await TestApp.open('Laptop');
  for (const name of ['Choir', 'Family', 'Work']) await laptop.startGroup(name);
  const desktop = await linkedApp('Desktop', laptop);
  const tap = (app: TestApp, request: string, name: string, isOn = true) =>
    app.request(request, { group: app.group(name).ref, isOn });
  const listAt = (app: TestApp) =>
    app.manager.list().map((one) => `${one.card().name} ${placeAt(app, one.card().name)}`);
  await tap(laptop, 'archiveGroup', 'Work');
  for (const name of ['Family', 'Choir']) await tap(desktop, 'pinGroup', name).then(() => sleep(5));
  const tablet = await linkedApp('Tablet', desktop);
  for (const app of [laptop, desktop, tablet])
    await until(() =>
      expect(listAt(app)).toEqual(['Family pinned', 'Choir pinned', 'Work archived']),
    );
  await tap(tablet, 'archiveGroup', 'Family');
  await tap(tablet, 'archiveGroup', 'Work', false);
  await until(() => expect(listAt(laptop)).toEqual(['Choir pinned', 'Work ', 'Family archived']));
});

test('a device that reads a message late leaves the group in the archive into which the user has put it since', async () => {
  const [laptop, ben] = [await TestApp.open('Laptop'), await TestApp.open('Ben')];
  await meet('Choir', laptop, ben);
  const desktop = await linkedApp('Desktop', laptop);
  const archive = () => laptop.group('Choir').groupListPreferences.archiveGroup({ isOn: true });
  archive();
  await until(() => expect(placeAt(desktop, 'Choir')).toBe('archived'));
  await desktop.quit();
  await ben.say('Choir', 'Who sings?');
  await until(() => expect(placeAt(laptop, 'Choir')).toBe(''));
  await sleep(5_000);
  archive();
  await desktop.start();
  const tablet = await linkedApp('Tablet', laptop);
  const all = [laptop, desktop, tablet];
  for (const app of all) await until(() => expect(app.texts('Choir')).toEqual(['Who sings?']));
  await sleep(60_000);
  expect(all.map((app) => placeAt(app, 'Choir'))).toEqual(all.map(() => 'archived'));
  await ben.say('Choir', 'Anybody?');
  await until(() => expect(all.map((app) => placeAt(app, 'Choir'))).toEqual(['', '', '']));
});
