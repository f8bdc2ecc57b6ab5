import { createLogger } from '../../platform/logger.ts';
import { NewerSettingsError } from './settings-file.ts';
import {
  emptySettingsJson,
  type GroupSettings,
  settingsContentSchema,
  type SettingsJson,
} from './settings-schema.ts';
import { openSettingsStore } from './settings-store.ts';
import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
  type writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { has } from '../../platform/testing/needs.ts';

/** Simulates a nearly full disk, on which `writeSync` is short without throwing. */
vi.mock(import('node:fs'), async (original) => {
  const fs = await original();
  const half = (file: number, text: string): number =>
    fs.writeSync(file, text.slice(0, Math.floor(text.length / 2)));
  return { ...fs, writeSync: half as typeof writeSync };
});

const logger = createLogger({ level: 'silent' });

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-groups-'));
});

afterEach(() => {
  rmSync(root, { recursive: true });
});

function record(ref: string, openedAt: number): GroupSettings {
  const self = { id: 1, name: 'Ada', host: '0.0.0.0', port: 6001 };
  const seen = {
    openedAt,
    activeAt: openedAt,
    readTo: null,
    notificationLevel: null,
    joinedAt: 1,
    people: {},
    verifiedKeys: [],
    diverged: false,
  };
  return { ...self, ref, origin: 'aa', title: 'Ben', ...seen };
}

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
  groups.updateGroupNow('a', { notificationLevel: 'off' });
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
  groups.saveGroup(record('b', 2));
  groups.saveDraft('a', 'some words');
  groups.forgetGroup('a');
  for (const file of readdirSync(root)) {
    expect(readFileSync(join(root, file), 'utf8')).not.toMatch(/"ref": "a"|some words/);
  }
  expect(openSettingsStore(root, logger).groups()).toEqual([record('b', 2)]);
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
  expect(readFileSync(join(root, 'lockstep.json'), 'utf8')).not.toContain('a-group');
});

describe('unsent text is stored in only one file, so that it is gone once sent and deleted', () => {
  const unsentIn = (): readonly string[] =>
    readdirSync(root).filter((name) =>
      readFileSync(join(root, name), 'utf8').includes('some words'),
    );

  beforeEach(() => {
    const groups = openSettingsStore(root, logger);
    groups.saveGroup(record('a', 1));
    groups.saveDraft('a', 'some words, "place": 1');
    const message = '01890a5d-ac96-774b-bcce-b302099a8057';
    groups.saveDraftTarget('a', {
      kind: 'edit',
      message,
      text: 'some words',
      typed: 'some words more',
    });
    groups.flush();
  });

  test('when a group is remembered', () => {
    openSettingsStore(root, logger).saveGroup(record('b', 2));
    expect(unsentIn()).toEqual(['lockstep.json']);
  });

  test('after a crash, and after an older version that also wrote it to the backup', () => {
    const file = join(root, 'lockstep.json');
    for (const name of ['lockstep.copy.json', 'lockstep.json.new', 'lockstep.copy.json.new']) {
      copyFileSync(file, join(root, name));
    }
    expect(openSettingsStore(root, logger).draft('a')).toContain('some words');
    expect(unsentIn()).toEqual(['lockstep.json']);
    rmSync(file);
    expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
  });

  test.each([
    ['cut off', (text: string) => text.slice(0, text.indexOf('some words more') + 12)],
    ['otherwise damaged', (text: string) => text.replace('"version": 1', '"version": 0')],
  ])('when the file is %s', (_how, damage) => {
    const file = join(root, 'lockstep.json');
    writeFileSync(file, damage(readFileSync(file, 'utf8')));
    openSettingsStore(root, logger);
    expect(readFileSync(`${file}.damaged`, 'utf8')).toContain('"ref": "a"');
    expect(unsentIn()).toEqual([]);
  });
});

test.each(['lockstep.json', 'lockstep.copy.json'])(
  'a newer version’s %s is left unchanged, and reported as newer',
  (file) => {
    const text = '{"version":2,"groups":"elsewhere"}';
    writeFileSync(join(root, file), text);
    expect(() => openSettingsStore(root, logger)).toThrow(NewerSettingsError);
    expect(readdirSync(root)).toEqual([file]);
    expect(readFileSync(join(root, file), 'utf8')).toBe(text);
  },
);

test.each(['not JSON', '{"version":"?"}', '{"version":1,"groups":[{}]}'])(
  'a file containing %s is renamed, and does not prevent a start',
  (text) => {
    writeFileSync(join(root, 'lockstep.json'), text);
    expect(openSettingsStore(root, logger).groups()).toEqual([]);
    expect(readFileSync(join(root, 'lockstep.json.damaged'), 'utf8')).toBe(text);
  },
);

test('the file’s own keys are read under the code’s names, and written back in their order', () => {
  const answer = { seq: 3, sentAt: 4 };
  const reply = { kind: 'reply', message: '01890a5d-ac96-774b-bcce-b302099a8057' };
  const place = { x: 1, y: 2, width: 800, height: 600, maximized: false };
  const group = {
    ref: 'a',
    group: 'aa',
    id: 1,
    name: 'Ada',
    host: '0.0.0.0',
    port: 6001,
    title: 'Ben',
    openedAt: 1,
    activeAt: 1,
    readTo: null,
    answer,
    announced: 'calls',
    joinedAt: 1,
    people: {},
    compared: ['ben'],
    doorExplained: true,
    diverged: false,
  };
  const settings = v.parse(settingsContentSchema.entries.settings, emptySettingsJson.settings);
  expect(Object.keys(settings)).toEqual(
    expect.arrayContaining(['protocol', 'previews', 'showWriting', 'showReading', 'fileRoom']),
  );
  const json = {
    version: 1,
    groups: [group],
    joins: [],
    settings,
    hasTopicDrafts: true,
    drafts: { a: 'unsent' },
    aims: { a: reply },
    early: {},
    place,
    closingExplained: true,
    bookmarks: [],
  };
  const textOf = (content: object): string => `${JSON.stringify(content, null, 2)}\n`;
  const [file, copy] = [join(root, 'lockstep.json'), join(root, 'lockstep.copy.json')];

  // The second file is damaged, and is salvaged.
  for (const content of [json, { ...json, groups: [group, {}] }]) {
    writeFileSync(file, textOf(content));
    rmSync(copy, { force: true });
    const store = openSettingsStore(root, logger);
    expect(store.group('a')).toMatchObject({
      notificationLevel: 'calls',
      verifiedKeys: ['ben'],
      lastSentElsewhere: answer,
      hasSeenQuitWarning: true,
    });
    expect([store.draftTarget('a'), store.windowBounds()]).toEqual([reply, place]);
    rmSync(file);
    store.saveBookmarks([]);
    expect(readFileSync(file, 'utf8')).toBe(textOf(json));
    expect(readFileSync(copy, 'utf8')).toBe(textOf({ ...json, drafts: {}, aims: {} }));
  }
});

test('accepts a group with a key that only earlier versions have', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  const file = join(root, 'lockstep.json');
  const stored = JSON.parse(readFileSync(file, 'utf8')) as SettingsJson;
  const groups = stored.groups.map((group) => ({ ...group, friends: 'here' }));
  writeFileSync(file, JSON.stringify({ ...stored, groups }));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
  expect(readdirSync(root)).not.toContain('lockstep.json.damaged');
});

test('accepts a file without the list of joins', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  const file = join(root, 'lockstep.json');
  const { joins: _, ...older } = JSON.parse(readFileSync(file, 'utf8')) as { joins: unknown };
  writeFileSync(file, JSON.stringify(older));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
  expect(readdirSync(root)).not.toContain('lockstep.json.damaged');
});

test('reads early messages that were stored as plain texts', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  const file = join(root, 'lockstep.json');
  const stored = JSON.parse(readFileSync(file, 'utf8')) as object;
  writeFileSync(file, JSON.stringify({ ...stored, early: { lake: ['Hello'] } }));
  expect(openSettingsStore(root, logger).earlyMessages('lake')).toEqual([
    { kind: 'queued', text: 'Hello' },
  ]);
});

test('a chosen setting is on disk at once', () => {
  const store = openSettingsStore(root, logger);
  store.saveSettings({ ...store.settings(), language: 'de' });
  expect(openSettingsStore(root, logger).settings().language).toBe('de');
});

test('accepts settings of the first release, with defaults for later ones', () => {
  const groups = openSettingsStore(root, logger);
  const chosen = { ...groups.settings(), theme: 'dark', nearby: false } as const;
  groups.saveSettings(chosen);
  groups.flush();
  const file = join(root, 'lockstep.json');
  const remembered = JSON.parse(readFileSync(file, 'utf8')) as SettingsJson;
  const { fileRoom: _, linkPreviews: __, ...older } = remembered.settings;
  writeFileSync(file, JSON.stringify({ ...remembered, settings: older }));
  expect(openSettingsStore(root, logger).settings()).toEqual(chosen);
  expect(readdirSync(root)).not.toContain('lockstep.json.damaged');
});

test('recovers the groups from the backup if the file is missing', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  rmSync(join(root, 'lockstep.json'));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
});

test('closing is explained once', () => {
  const groups = openSettingsStore(root, logger);
  expect(groups.closingExplained()).toBe(false);
  groups.trackClosingExplained();
  expect(groups.closingExplained()).toBe(true);
  groups.flush();
  expect(openSettingsStore(root, logger).closingExplained()).toBe(true);
  expect(readdirSync(root)).toEqual(['lockstep.json']);
});

test.runIf(has('Linux'))(
  'a full disk leaves the file unchanged, until the last try at shutdown',
  async () => {
    const groups = openSettingsStore(root, logger);
    groups.saveGroup(record('a', 1));
    symlinkSync('/dev/full', join(root, 'lockstep.json.new'));
    groups.saveGroup(record('b', 2));

    expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
    expect(readdirSync(root)).toEqual(['lockstep.copy.json', 'lockstep.json']);
    expect(groups.writer.unsaved).toMatchObject([{ cause: 'full' }]);
    await groups.writer.close();
    expect(openSettingsStore(root, logger).groups()).toHaveLength(2);
  },
);

test('settings that are lost to damage disclose nothing, also after the next start', () => {
  const before = openSettingsStore(root, logger);
  before.saveGroup(record('a', 1));
  before.saveSettings({ ...before.settings(), readReceipts: false });
  before.flush();
  writeFileSync(join(root, 'lockstep.json'), '{"version": 1, "gro');
  const off = {
    readReceipts: false,
    typingIndicators: false,
    nearby: false,
    notificationPreviews: false,
  };
  for (const reported of [['lockstep.json'], []]) {
    const store = openSettingsStore(root, logger);
    expect(store.settings()).toMatchObject(off);
    expect(store.groups()).toEqual([record('a', 1)]);
    expect(store.damage.warnings.map(({ about }) => about)).toEqual(reported);
  }
});

test('a damaged backup is set aside, and written anew', () => {
  openSettingsStore(root, logger).saveGroup(record('a', 1));
  writeFileSync(join(root, 'lockstep.copy.json'), 'cut');
  openSettingsStore(root, logger);
  expect(readFileSync(join(root, 'lockstep.copy.json.damaged'), 'utf8')).toBe('cut');
  rmSync(join(root, 'lockstep.json'));
  expect(openSettingsStore(root, logger).groups()).toEqual([record('a', 1)]);
});
