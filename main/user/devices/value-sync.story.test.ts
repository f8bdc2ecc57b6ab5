/** Where the synced values travel, and how often. */
import { expect, test } from 'vitest';
import { until } from '../../peer/testing/peers.ts';
import { sleep } from '../../util/clock.ts';
import { decodeNote } from '../common/note-format.ts';
import { deviceNote } from './device-note.ts';
import { linkedApp, TestApp } from './testing/apps.ts';
import { peerIn } from '../direct/testing/chats.ts';
import { syncedValuesOf } from '../synced/open.ts';
import { PERSON } from '../synced/synced-values.ts';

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
  syncedValuesOf(desktop.store).set(PERSON, 'closing', diary, closing);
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
  syncedValuesOf(laptop.store).receive([row]);
  const desktop = await linkedApp('Desktop', laptop);
  await until(() => expect(syncedValuesOf(desktop.store).rowsIn(PERSON)).toEqual([row]));
});
