/** Which of two devices' values holds. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TIME_MAX } from '../../../shared/model.ts';
import { backupFilesOf } from '../../groups/settings/data-root.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { NOTE_BYTES_MAX } from '../../peer/note.ts';
import { SILENT, temporaryFolder } from '../../peer/testing/peers.ts';
import { decodeNote, encodeNote } from '../common/note-format.ts';
import { deviceNote } from './device-note.ts';
import { PERSON } from '../../groups/synced/synced-values.ts';
import { notesWith } from './value-sync.ts';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const CLUB = 'c'.repeat(32);

function device(root = temporaryFolder()) {
  const settingsStore = openSettingsStore(root, SILENT);
  return { settingsStore, synced: settingsStore.synced };
}

test('devices agree, in whatever order and however often they hear of each other', () => {
  const { settingsStore, synced } = device();
  // Few different times, so that ties are common.
  const stamped = fc.record({ value: fc.boolean(), at: fc.nat(2) }, { noNullPrototype: true });
  const key = fc.constantFrom('person/readReceipts/', 'person/later/a');
  const rows = fc.array(fc.tuple(key, stamped), { maxLength: 3 });
  const after = (...heard) => {
    synced.forget(() => true);
    for (const one of heard) synced.receive(one);
    return synced.rowsIn(PERSON);
  };
  settingsStore.store.batch(() =>
    fc.assert(
      fc.property(rows, rows, rows, (a, b, c) => {
        expect(after(c, a, b, a)).toEqual(after(a, b, c));
      }),
    ),
  );
});

test('a choice replaces the one that the user saw, also on a device whose clock is behind', () => {
  const app = device();
  const ahead = ['person/readReceipts/', { value: false, at: Date.now() + 60_000 }];
  app.synced.receive([ahead]);
  app.settingsStore.saveSettings({ ...app.settingsStore.settings(), readReceipts: true });
  app.synced.receive([ahead]);
  expect(app.synced.get(PERSON, 'readReceipts').value).toBe(true);
});

test('a window that has not heard of an opt-out does not undo it by saving another setting', () => {
  const app = device();
  const shown = app.settingsStore.settings();
  app.synced.receive([['person/readReceipts/', { value: false, at: Date.now() }]]);
  app.settingsStore.saveSettings({ ...shown, theme: 'dark' }, ['theme']);
  expect(shown.readReceipts).toBe(true);
  expect(app.settingsStore.settings()).toMatchObject({ readReceipts: false, theme: 'dark' });
});

test('a device on which the user has chosen nothing overrides nothing', () => {
  const app = device();
  app.settingsStore.saveSettings({ ...app.settingsStore.settings(), theme: 'dark' });
  expect(app.synced.rowsIn(PERSON)).toEqual([]);
});

test.each([
  ['a wrong value', 'person/readReceipts/', { value: 'no', at: 5 }],
  ['a wrong id', `${CLUB}/block/nobody`, { value: true, at: 5 }],
  ['a wrong scope', `${CLUB}/readReceipts/`, { value: false, at: 5 }],
  ['a time that nothing outdates', 'person/readReceipts/', { value: false, at: TIME_MAX }],
  ['a value that could outgrow a note', 'person/later/', { value: 'x'.repeat(5_000), at: 5 }],
])('a row with %s is dropped alone', (_, key, stamped) => {
  const valid = ['person/linkPreviews/', { value: true, at: 5 }];
  expect(device().synced.receive([[key, stamped], valid])).toEqual([valid]);
});

test('values of an unknown kind are kept, also in a backup, and are passed on in notes that each fit', () => {
  const { settingsStore, synced } = device();
  const rows = Array.from({ length: 900 }, (_, n) => [
    `${CLUB}/later/${1_000 + n}`,
    { value: { ä: n }, at: 5 },
  ]);
  synced.receive(rows);
  const root = temporaryFolder();
  mkdirSync(join(root, 'groups'));
  for (const [name, text] of backupFilesOf(dirname(settingsStore.folder)))
    writeFileSync(join(root, name), text);
  const notes = notesWith(device(root).synced.rowsIn(CLUB)).map(encodeNote);
  expect(Math.max(...notes.map(({ length }) => length))).toBeLessThanOrEqual(NOTE_BYTES_MAX);
  expect(notes.flatMap((bytes) => decodeNote(deviceNote, bytes).values)).toEqual(rows);
});
