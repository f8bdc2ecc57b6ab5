import {
  copyFileSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
  type writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { createLogger } from '../../platform/logger.ts';
import { NewerFile } from './settings-file.ts';
import type { GroupRecord } from './settings-schema.ts';
import { openSettingsStore } from './settings-store.ts';

/** A disk that is nearly full takes a part of a write, and says so by its count only. */
vi.mock(import('node:fs'), async (original) => {
  const fs = await original();
  const half = (file: number, text: string): number =>
    fs.writeSync(file, text.slice(0, Math.floor(text.length / 2)));
  return { ...fs, writeSync: half as typeof writeSync };
});

const log = createLogger({ level: 'silent' });

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-groups-'));
});

afterEach(() => {
  rmSync(root, { recursive: true });
});

function record(ref: string, openedAt: number): GroupRecord {
  const self = { id: 1, name: 'Ada', host: '0.0.0.0', port: 6001 };
  const seen = {
    openedAt,
    activeAt: openedAt,
    readTo: null,
    announced: null,
    joinedAt: 1,
    people: {},
    compared: [],
    diverged: false,
  };
  return { ...self, ref, group: 'aa', title: 'Ben', ...seen };
}

test('what was saved is there after a restart, the group opened last first', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('old', 1));
  groups.rememberGroup(record('new', 2));
  const settings = { ...groups.settings(), theme: 'dark', startAtLogin: true } as const;
  groups.saveSettings(settings);
  groups.saveDraft('new', 'unfinished');
  const aim = { kind: 'reply', message: '01890a5d-ac96-774b-bcce-b302099a8057' } as const;
  groups.saveAim('new', aim);
  groups.savePlace({ x: 1, y: 2, width: 800, height: 600, maximized: false });
  groups.flush();

  const again = openSettingsStore(root, log);
  expect(again.groups().map((group) => group.ref)).toEqual(['new', 'old']);
  expect(again.settings()).toEqual(settings);
  expect(again.draft('new')).toBe('unfinished');
  expect(again.aim('new')).toEqual(aim);
  expect(again.draft('old')).toBe('');
  expect(again.place()).toEqual({ x: 1, y: 2, width: 800, height: 600, maximized: false });
});

test('a group opened again stays one group', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('a', 1));
  groups.rememberGroup({ ...record('a', 3), port: 6005 });
  expect(groups.groups()).toEqual([{ ...record('a', 3), port: 6005 }]);
});

test('what changes in a group is there after a restart, and a crash takes only the newest of it', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('a', 1));
  groups.note('a', { readTo: 7, title: 'Ben and Cleo' });
  expect(openSettingsStore(root, log).group('a')).toEqual(record('a', 1));
  groups.noteDiverged('a');
  groups.announce('a', 'off');
  const known = { readTo: 7, title: 'Ben and Cleo', diverged: true, announced: 'off' };
  expect(openSettingsStore(root, log).group('a')).toEqual({ ...record('a', 1), ...known });
});

test('a group that is forgotten leaves nothing behind, and no other goes with it', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('a', 1));
  groups.rememberGroup(record('b', 2));
  groups.saveDraft('a', 'some words');
  groups.forgetGroup('a');
  for (const file of readdirSync(root)) {
    expect(readFileSync(join(root, file), 'utf8')).not.toMatch(/"ref": "a"|some words/);
  }
  expect(openSettingsStore(root, log).groups()).toEqual([record('b', 2)]);
});

test('a name that leads out of the folder of groups is none', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('../../keys', 1));
  expect(openSettingsStore(root, log).groups()).toEqual([]);
});

test('an emptied draft leaves nothing behind', () => {
  const groups = openSettingsStore(root, log);
  groups.saveDraft('a-group', 'some words');
  groups.saveDraft('a-group', '');
  groups.flush();
  expect(readFileSync(join(root, 'lockstep.json'), 'utf8')).not.toContain('a-group');
});

describe('unsent text stands in one file alone, so that it is gone when it was sent and deleted', () => {
  const unsentIn = (): readonly string[] =>
    readdirSync(root).filter((name) =>
      readFileSync(join(root, name), 'utf8').includes('some words'),
    );

  beforeEach(() => {
    const groups = openSettingsStore(root, log);
    groups.rememberGroup(record('a', 1));
    groups.saveDraft('a', 'some words, "place": 1');
    const message = '01890a5d-ac96-774b-bcce-b302099a8057';
    groups.saveAim('a', { kind: 'edit', message, text: 'some words', typed: 'some words more' });
    groups.flush();
  });

  test('when a group is remembered', () => {
    openSettingsStore(root, log).rememberGroup(record('b', 2));
    expect(unsentIn()).toEqual(['lockstep.json']);
  });

  test('after a crash, and after an older version, which had it in the copy as well', () => {
    const file = join(root, 'lockstep.json');
    for (const name of ['lockstep.copy.json', 'lockstep.json.new', 'lockstep.copy.json.new']) {
      copyFileSync(file, join(root, name));
    }
    expect(openSettingsStore(root, log).draft('a')).toContain('some words');
    expect(unsentIn()).toEqual(['lockstep.json']);
    rmSync(file);
    expect(openSettingsStore(root, log).groups()).toEqual([record('a', 1)]);
  });

  test.each([
    ['cut off', (text: string) => text.slice(0, text.indexOf('some words more') + 12)],
    ['otherwise damaged', (text: string) => text.replace('"version": 1', '"version": 0')],
  ])('when the file is %s', (_how, damage) => {
    const file = join(root, 'lockstep.json');
    writeFileSync(file, damage(readFileSync(file, 'utf8')));
    openSettingsStore(root, log);
    expect(readFileSync(`${file}.damaged`, 'utf8')).toContain('"ref": "a"');
    expect(unsentIn()).toEqual([]);
  });
});

test.each(['lockstep.json', 'lockstep.copy.json'])(
  'a newer version’s %s is left alone, and said to be one',
  (file) => {
    const text = '{"version":2,"groups":"elsewhere"}';
    writeFileSync(join(root, file), text);
    expect(() => openSettingsStore(root, log)).toThrow(NewerFile);
    expect(readdirSync(root)).toEqual([file]);
    expect(readFileSync(join(root, file), 'utf8')).toBe(text);
  },
);

test.each(['not JSON', '{"version":"?"}', '{"version":1,"groups":[{}]}'])(
  'a file that says %s is set aside, not a reason not to start',
  (text) => {
    writeFileSync(join(root, 'lockstep.json'), text);
    expect(openSettingsStore(root, log).groups()).toEqual([]);
    expect(readFileSync(join(root, 'lockstep.json.damaged'), 'utf8')).toBe(text);
  },
);

test('a file from before joins were remembered is whole', () => {
  openSettingsStore(root, log).rememberGroup(record('a', 1));
  const file = join(root, 'lockstep.json');
  const { joins: _, ...older } = JSON.parse(readFileSync(file, 'utf8')) as { joins: unknown };
  writeFileSync(file, JSON.stringify(older));
  expect(openSettingsStore(root, log).groups()).toEqual([record('a', 1)]);
  expect(readdirSync(root)).not.toContain('lockstep.json.damaged');
});

test('settings of the first release are whole, and what came later is as at first', () => {
  const groups = openSettingsStore(root, log);
  const chosen = { ...groups.settings(), theme: 'dark', nearby: false } as const;
  groups.saveSettings(chosen);
  groups.flush();
  const file = join(root, 'lockstep.json');
  const remembered = JSON.parse(readFileSync(file, 'utf8')) as { settings: Settings };
  const { fileRoom: _, linkPreviews: __, ...older } = remembered.settings;
  writeFileSync(file, JSON.stringify({ ...remembered, settings: older }));
  expect(openSettingsStore(root, log).settings()).toEqual(chosen);
  expect(readdirSync(root)).not.toContain('lockstep.json.damaged');
});

test('without the file the groups are known all the same', () => {
  openSettingsStore(root, log).rememberGroup(record('a', 1));
  rmSync(join(root, 'lockstep.json'));
  expect(openSettingsStore(root, log).groups()).toEqual([record('a', 1)]);
});

test('closing is explained once', () => {
  const groups = openSettingsStore(root, log);
  expect(groups.closingExplained()).toBe(false);
  groups.noteClosingExplained();
  expect(groups.closingExplained()).toBe(true);
  groups.flush();
  expect(openSettingsStore(root, log).closingExplained()).toBe(true);
  expect(readdirSync(root)).toEqual(['lockstep.json']);
});

test.runIf(process.platform === 'linux')('a disk that is full leaves the file as it was', () => {
  const groups = openSettingsStore(root, log);
  groups.rememberGroup(record('a', 1));
  symlinkSync('/dev/full', join(root, 'lockstep.json.new'));
  groups.rememberGroup(record('b', 2));

  expect(openSettingsStore(root, log).groups()).toEqual([record('a', 1)]);
  expect(readdirSync(root)).toEqual(['lockstep.copy.json', 'lockstep.json']);
});
