/** The choices that releases have stored outside the synced table move into it. See e2e/processes/testdata/README.md. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { backupFilesOf } from '../data-root.ts';
import { openSettingsStore } from '../settings-store.ts';
import { damageRow } from '../testing/stored.ts';
import { copyOfFolder, SILENT, temporaryFolder } from '../../../peer/testing/peers.ts';
import { rows } from '#platform/rows';
import {
  frozenData,
  type Release,
  releasesSince,
  toldIn,
} from '../../../../e2e/processes/releases.ts';

const rootOf = (release: Release, kind: string, name: string) =>
  copyOfFolder(join(frozenData(release, kind), name));
const open = (root: string) => openSettingsStore(root, SILENT);

function restored(from: string): string {
  const root = temporaryFolder();
  mkdirSync(join(root, 'groups'));
  for (const [name, text] of backupFilesOf(from)) writeFileSync(join(root, name), text);
  return root;
}

/** Changes a row as the release would have. */
function edit(root: string, table: string, fields: object): void {
  const [, key, text] = rows.read(root).rows.find(([name]) => name === table);
  rows.commit(root, [[table, key, JSON.stringify({ ...JSON.parse(text), ...fields })]]);
}

test.each(releasesSince('2a780de3d'))(
  'the choices of %s are in the synced table alone, also after a backup',
  (release) => {
    const root = rootOf(release, 'everyday', 'ada');
    const { topics } = toldIn(frozenData(release, 'everyday'));
    for (const folder of [restored(root), root, root, restored(root)]) {
      const store = open(folder);
      expect(store.settings()).toMatchObject({ readReceipts: false, typingIndicators: false });
      expect(store.groups()).toMatchObject([{ notificationLevel: 'calls', muted: [topics.trips] }]);
      expect(store.damage.warnings).toEqual([]);
      const others = rows
        .read(folder)
        .rows.filter(([name]) => /^(settings|preferences)$/.test(name));
      expect(others.join()).not.toMatch(/readReceipts|notificationLevel|muted/);
    }
  },
);

test('a choice that was never stamped replaces the value before it, and yields to a newer one of another device', () => {
  const root = rootOf('72161344e', 'everyday', 'tablet');
  edit(root, 'settings', { readReceipts: true, linkPreviews: true });
  edit(root, 'preferences', { notificationLevel: 'off', muted: [], pinnedAt: 7 });
  const store = open(root);
  const [{ origin, ref }] = store.groups();
  expect(store.settings()).toMatchObject({ readReceipts: true, linkPreviews: true });
  expect(store.group(ref)).toMatchObject({ notificationLevel: 'off', pinnedAt: 7 });
  expect(store.group(ref).muted).toBeUndefined();

  const ada = open(rootOf('72161344e', 'everyday', 'ada'));
  for (const scope of ['person', origin]) store.synced.receive(ada.synced.rowsIn(scope));
  expect(store.settings()).toMatchObject({ readReceipts: true, typingIndicators: false });
  expect(store.group(ref).notificationLevel).toBe('calls');
  expect(store.group(ref).muted).toBeUndefined();
  const at = ada.synced.get('person', 'readReceipts').at + 2;
  store.synced.receive([['person/readReceipts/', { value: false, at }]]);
  expect(open(root).settings().readReceipts).toBe(false);
});

test('an archived group stays archived', () => {
  const root = rootOf('72161344e', 'everyday', 'tom');
  edit(root, 'preferences', { isArchived: true });
  for (const store of [open(root), open(root)]) expect(store.groups()[0].isArchived).toBe(true);
});

test('an opt-out that only a damaged old row had still holds', () => {
  const root = rootOf('72161344e', 'everyday', 'tablet');
  edit(root, 'settings', { typingIndicators: false });
  damageRow(root, 'settings');
  expect(open(root).settings().typingIndicators).toBe(false);
});
