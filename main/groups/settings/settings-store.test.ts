import { createLogger } from '../../platform/logger.ts';
import { rows } from '#platform/rows';
import { refuseCommits } from './testing/full-disk.ts';
import { record } from './testing/groups.ts';
import { damageRow, filesWith } from './testing/stored.ts';
import { openSettingsStore } from './settings-store.ts';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const logger = createLogger({ level: 'silent' });

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-groups-'));
});

afterEach(() => {
  rmSync(root, { recursive: true });
});

test('saved state survives a restart, with the most recently opened group first', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('old', 1));
  groups.saveGroup(record('new', 2));
  const settings = { ...groups.settings(), theme: 'dark', startAtLogin: true } as const;
  groups.saveSettings(settings);
  groups.saveDraft('new', 'unfinished');
  const draftTarget = { kind: 'reply', message: '01890a5d-ac96-774b-bcce-b302099a8057' } as const;
  groups.saveDraftTarget('new', draftTarget);
  groups.saveWindowBounds({ x: 1, y: 2, width: 800, height: 600, maximized: false });
  groups.flush();

  const again = openSettingsStore(root, logger);
  expect(again.groups().map((group) => group.ref)).toEqual(['new', 'old']);
  expect(again.settings()).toEqual(settings);
  expect(again.draft('new')).toBe('unfinished');
  expect(again.draftTarget('new')).toEqual(draftTarget);
  expect(again.draft('old')).toBe('');
  expect(again.windowBounds()).toEqual({ x: 1, y: 2, width: 800, height: 600, maximized: false });
});

test('reopening a group does not duplicate it', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('a', 1));
  groups.saveGroup({ ...record('a', 3), port: 6005 });
  expect(groups.groups()).toEqual([{ ...record('a', 3), port: 6005 }]);
});

test('updates to a group survive a restart, and a crash loses only the newest', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('a', 1));
  groups.updateGroupLater('a', { readTo: 7, title: 'Ben and Cleo' });
  expect(openSettingsStore(root, logger).group('a')).toEqual(record('a', 1));
  groups.updateGroupNow('a', { diverged: true });
  groups.choose('a', 'mute', { notificationLevel: 'off' });
  const known = { readTo: 7, title: 'Ben and Cleo', diverged: true, notificationLevel: 'off' };
  expect(openSettingsStore(root, logger).group('a')).toEqual({ ...record('a', 1), ...known });
});

test('a page that is reloaded a second after a read mark keeps it', () => {
  vi.useFakeTimers();
  const groups = openSettingsStore(root, logger);
  groups.shortenWriteDelay();
  groups.saveGroup(record('a', 1));
  groups.updateGroupLater('a', { readTo: 7 });
  vi.advanceTimersByTime(1_000);
  vi.useRealTimers();
  expect(openSettingsStore(root, logger).group('a')?.readTo).toBe(7);
});

test('forgetting a group removes all its state, and no other group', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('a', 1));
  groups.saveGroup({ ...record('b', 2), origin: 'bb' });
  groups.saveDraft('a', 'some words');
  groups.choose('a', 'listPlace', 'archived');
  groups.flush();
  groups.forgetGroup('a');
  expect(groups.synced.rowsIn('aa')).toEqual([]);
  expect([filesWith(root, '"ref":"a"'), filesWith(root, 'some words')]).toEqual([[], []]);
  expect(openSettingsStore(root, logger).groups()).toEqual([{ ...record('b', 2), origin: 'bb' }]);
});

test('rejects a ref that escapes the groups folder', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('../../keys', 1));
  expect(openSettingsStore(root, logger).groups()).toEqual([]);
});

test('a sent draft is gone from the file without a last write', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveDraft('a', 'some words');
  groups.flush();
  expect(openSettingsStore(root, logger).draft('a')).toBe('some words');
  groups.saveDraft('a', '');
  expect(openSettingsStore(root, logger).draft('a')).toBe('');
});

test('an emptied draft leaves nothing behind', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveDraft('a-group', 'some words');
  groups.saveDraft('a-group', '');
  groups.flush();
  expect(filesWith(root, 'a-group')).toEqual([]);
});

test('a chosen setting is on disk at once', () => {
  const store = openSettingsStore(root, logger);
  store.saveSettings({ ...store.settings(), language: 'de' });
  expect(openSettingsStore(root, logger).settings().language).toBe('de');
});

test('recovers the groups from the backup if the store is missing', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  rmSync(join(root, 'user.db'));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
});

test('closing is explained once', () => {
  const groups = openSettingsStore(root, logger);
  expect(groups.closingExplained()).toBe(false);
  groups.trackClosingExplained();
  expect(groups.closingExplained()).toBe(true);
  groups.flush();
  expect(openSettingsStore(root, logger).closingExplained()).toBe(true);
  expect(readdirSync(root)).toEqual(['user.db']);
});

test('a full disk leaves the store unchanged, until the last try at shutdown', async () => {
  const groups = openSettingsStore(root, logger);
  groups.saveGroup(record('a', 1));
  const heal = refuseCommits(root);
  groups.saveGroup(record('b', 2));
  heal();
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
  expect(groups.writer.unsaved).toMatchObject([{ cause: 'full' }]);
  await groups.writer.close();
  expect(openSettingsStore(root, logger).groups()).toHaveLength(2);
});

test('unsent text is in the store alone', () => {
  const groups = openSettingsStore(root, logger);
  groups.saveDraft('a', 'some words');
  groups.saveGroup(record('a', 1));
  expect(filesWith(root, 'some words')).toEqual(['user.db']);
});

test('with 240 groups, a choice, a draft and a saved message each write one row', () => {
  const groups = openSettingsStore(root, logger);
  const bookmarks = ['1', '2', '3'].map((group) => ({
    group,
    message: '01890a5d-ac96-774b-bcce-b302099a8057',
  }));
  groups.store.batch(() => {
    for (let i = 0; i < 240; i++) groups.saveGroup(record(String(i), i));
    groups.saveBookmarks(bookmarks);
  });
  const copy = readFileSync(join(root, 'lockstep.copy.json'));
  const commit = vi.spyOn(rows, 'commit');
  groups.choose('7', 'listPlace', 'archived');
  groups.once('tap', () => groups.saveDraft('7', 'words'));
  groups.saveBookmarks(bookmarks.slice(1));
  const tables = commit.mock.calls.map(([, changes]) => changes.map(([table]) => table).join());
  commit.mockRestore();
  expect(tables).toEqual(['synced', 'taps,drafts', 'bookmarks']);
  expect(readFileSync(join(root, 'lockstep.copy.json')).equals(copy)).toBe(true);
  expect(openSettingsStore(root, logger).bookmarks()).toEqual(bookmarks.slice(1));
});

test('a damaged row of a group costs no other row, and its no to public servers stands', () => {
  const groups = openSettingsStore(root, logger);
  for (const ref of ['a', 'b']) groups.saveGroup(record(ref, 1));
  groups.updateGroupNow('a', { staysOut: true });
  groups.updateGroupNow('a', { readTo: 7, isMarkedUnread: true });
  groups.updateGroupNow('b', { blocked: [], verifiedKeys: ['ben'], readTo: 3 });
  damageRow(root, 'memberships', 'a');
  damageRow(root, 'preferences', 'b');
  const again = openSettingsStore(root, logger);
  expect(again.group('a')).toEqual(groups.group('a'));
  expect(again.group('b')).toEqual({ ...record('b', 1), readTo: 3 });
  expect(again.settings()).toEqual(groups.settings());
});

test.each([
  ['their row', () => damageRow(root, 'settings'), ['settings']],
  ['the whole file', () => writeFileSync(join(root, 'user.db'), ''), ['settings', 'synced']],
])(
  'settings that are lost with %s disclose nothing, also after the next start',
  (_, harm, lost) => {
    const before = openSettingsStore(root, logger);
    before.saveGroup(record('a', 1));
    before.saveSettings({ ...before.settings(), readReceipts: false });
    before.flush();
    harm();
    const off = {
      readReceipts: false,
      typingIndicators: false,
      nearby: false,
      notificationPreviews: false,
    };
    for (const reported of [lost, []]) {
      const store = openSettingsStore(root, logger);
      expect(store.settings()).toMatchObject(off);
      expect(store.groups()).toEqual([record('a', 1)]);
      expect(store.damage.warnings.map(({ about }) => about)).toEqual(reported);
    }
  },
);

test('after a damaged synced row, the privacy settings without a row are off, and a mute is that of the copy', () => {
  const before = openSettingsStore(root, logger);
  before.saveGroup(record('a', 1));
  before.saveSettings({ ...before.settings(), readReceipts: false, linkPreviews: true });
  before.choose('a', 'mute', { notificationLevel: 'off' });
  before.flush();
  for (const key of ['person/readReceipts/', 'aa/mute/']) damageRow(root, 'synced', key);
  const store = openSettingsStore(root, logger);
  store.synced.receive([['person/readReceipts/', { value: true, at: Date.now() - 60_000 }]]);
  const settings = { readReceipts: false, typingIndicators: false, linkPreviews: true };
  expect(store.settings()).toMatchObject(settings);
  expect(store.group('a').notificationLevel).toBe('off');
});

test('a choice that the disk refuses is taken back, with what is assembled from it', () => {
  const store = openSettingsStore(root, logger);
  store.saveGroup(record('a', 1));
  const before = [store.group('a'), store.settings()];
  refuseCommits(root);
  store.store.transact(() => {
    store.choose('a', 'listPlace', 'pinned');
    store.saveSettings({ ...store.settings(), readReceipts: false });
    expect([store.group('a').pinnedAt > 0, store.settings().readReceipts]).toEqual([true, false]);
  });
  expect([store.group('a'), store.settings()]).toEqual(before);
});

test('a damaged backup is set aside, and written anew', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  writeFileSync(join(root, 'lockstep.copy.json'), 'cut');
  openSettingsStore(root, logger);
  expect(readFileSync(join(root, 'lockstep.copy.json.damaged'), 'utf8')).toBe('cut');
  rmSync(join(root, 'user.db'));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
});
