import { files } from '#platform/files';
import { rows } from '#platform/rows';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createLogger } from '../../../platform/logger.ts';
import { hasLostRows } from '../../store/losses.ts';
import { Table } from '../../store/table.ts';
import { NewerDataError } from '../../store/user-store.ts';
import { backupFilesOf } from '../data-root.ts';
import { openSettingsStore } from '../settings-store.ts';
import { refuseCommits } from '../testing/full-disk.ts';
import { record } from '../testing/groups.ts';
import { damageRow, filesWith, stageText, storedText } from '../testing/stored.ts';
import { emptySettingsJson } from './settings-json.ts';
import { DEFAULT_SETTINGS } from '../../../../shared/ipc/contract.ts';

const logger = createLogger({ level: 'silent' });
const MESSAGE = '01890a5d-ac96-774b-bcce-b302099a8057';
const GROUP = {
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
  announced: null,
  joinedAt: 1,
  people: {},
  compared: [],
  diverged: false,
};
const FILE = {
  ...emptySettingsJson,
  groups: [GROUP],
  drafts: { a: 'some words, "place": 1' },
  aims: { a: { kind: 'edit', message: MESSAGE, text: 'some words', typed: 'some words more' } },
};
const SERVICES = ['jobs', 'devices', 'direct', 'people', 'labels', 'profile', 'recovery'];

let home: string;
let root: string;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'lockstep-old-files-'));
  root = mkdtempSync(join(home, 'root-'));
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(home, { recursive: true });
});

const open = (folder = root) => openSettingsStore(folder, logger);
const put = (name: string, json: object) =>
  writeFileSync(join(root, name), JSON.stringify(json, null, 2));
const namesIn = (folder: string) =>
  readdirSync(folder, { encoding: 'utf8', recursive: true }).sort();

describe('a folder with all old files', () => {
  const MIGRATED = ['groups', 'lockstep.copy.json', 'user.db'];
  let whole;

  beforeEach(() => {
    // A crash, and a version that also wrote drafts to the copy.
    for (const name of ['lockstep.json', 'lockstep.copy.json'])
      for (const ending of ['', '.new']) put(name + ending, FILE);
    for (const name of SERVICES) stageText(root, name, JSON.stringify({ jobs: [{ kind: name }] }));
    whole = backupFilesOf(root);
  });

  test('enters the store whole, and leaves unsent text nowhere else', () => {
    const store = open();
    expect([store.groups(), store.draft('a'), store.takeFirstStart()]).toEqual([
      [record('a', 1)],
      FILE.drafts.a,
      false,
    ]);
    for (const name of SERVICES) expect(storedText(root, name)).toContain(name);
    expect([namesIn(root), filesWith(root, 'some words')]).toEqual([MIGRATED, ['user.db']]);
    expect(store.damage.warnings).toEqual([]);
  });

  test('gives the same store wherever the migration is cut', () => {
    const images: string[] = [];
    const steps = [
      [rows, 'rewrite'],
      [rows, 'commit'],
      [files.documents, 'write'],
      [files.documents, 'remove'],
    ];
    for (const [owner, method] of steps) {
      const step = owner[method];
      vi.spyOn(owner, method).mockImplementation((...args) => {
        images.push(join(home, `image-${images.length}`));
        cpSync(root, images.at(-1), { recursive: true });
        return step(...args);
      });
    }
    open();
    vi.restoreAllMocks();
    // The commit, the copy, eight files, and the commit that forgets them.
    expect(images).toHaveLength(11);
    writeFileSync(join(images[0], 'user.db.new'), 'half of some words');
    for (const image of images) {
      expect(open(image).damage.warnings).toEqual([]);
      expect([backupFilesOf(image), namesIn(image)]).toEqual([whole, MIGRATED]);
    }
  });

  test('stays as it is on a full disk, while the app runs, and is migrated once there is room', async () => {
    const before = namesIn(root);
    const heal = refuseCommits(root);
    const store = open();
    store.saveGroup(record('b', 2));
    expect(store.writer.unsaved).toMatchObject([{ cause: 'full' }]);
    expect([namesIn(root), backupFilesOf(root)]).toEqual([before, whole]);
    heal();
    await store.writer.retry();
    expect([namesIn(root), open().groups().length]).toEqual([MIGRATED, 2]);
  });

  test('does not enter again over later changes if its files could not be removed', () => {
    vi.spyOn(files.documents, 'remove').mockImplementation(() => {
      throw new Error('EBUSY');
    });
    open().saveDraft('a', '');
    vi.restoreAllMocks();
    expect([open().draft('a'), namesIn(root)]).toEqual(['', MIGRATED]);
  });
});

test.each([
  ['cut off', (text: string) => text.slice(0, text.indexOf('some words more') + 12)],
  ['otherwise damaged', (text: string) => text.replace('"version": 1', '"version": 0')],
])('settings that are %s are set aside without unsent text, and disclose nothing', (_, damage) => {
  put('lockstep.copy.json', { ...FILE, drafts: {}, aims: {} });
  writeFileSync(join(root, 'lockstep.json'), damage(JSON.stringify(FILE, null, 2)));
  for (const reported of [['settings'], []]) {
    const store = open();
    expect([store.groups(), store.settings().readReceipts]).toEqual([[record('a', 1)], false]);
    expect(store.damage.warnings.map(({ about }) => about)).toEqual(reported);
  }
  expect(readFileSync(join(root, 'lockstep.json.damaged'), 'utf8')).toContain('"ref": "a"');
  expect(filesWith(root, 'some words')).toEqual([]);
});

test('the groups come from the copy if the settings are missing', () => {
  put('lockstep.copy.json', FILE);
  expect(open().groups()).toEqual([record('a', 1)]);
});

test.each(['devices.json', 'devices.json.damaged'])(
  'a damaged %s counts as a loss, also in a backup',
  (name) => {
    stageText(root, 'labels', '{}');
    writeFileSync(join(root, 'groups', name), '{"self":');
    open();
    expect(storedText(root, 'devices')).toBe('null');
    expect(namesIn(join(root, 'groups'))).toEqual(['devices.json.damaged']);
  },
);

describe('a table that no backup code names', () => {
  const failSafe = () => [['safe', 'grey']];
  const coloursIn = ({ store }) =>
    new Table(store, { name: 'colours', schema: v.string(), about: 'settings', failSafe });

  function restored(edit = (text: string) => text) {
    const to = mkdtempSync(join(home, 'restored-'));
    mkdirSync(join(to, 'groups'));
    for (const [name, text] of backupFilesOf(root))
      writeFileSync(join(to, name), name === 'groups/tables.json' ? edit(text) : text);
    return open(to);
  }

  beforeEach(() => {
    const store = open();
    store.saveGroup(record('a', 1));
    coloursIn(store).set('Ada', 'red');
    coloursIn(store).set('Ben', 'blue');
  });

  test('comes back with a backup', () => {
    const store = restored();
    expect(Object.fromEntries(coloursIn(store).entries())).toEqual({ Ada: 'red', Ben: 'blue' });
    expect(store.damage.warnings).toEqual([]);
  });

  test('comes back with its intact rows and its fail-safe after a loss', () => {
    damageRow(root, 'colours', 'Ben');
    expect(Object.fromEntries(coloursIn(restored()).entries())).toEqual({
      Ada: 'red',
      safe: 'grey',
    });
  });

  test('gets its fail-safe if its file or the whole store was damaged', () => {
    const store = restored((text) => text.slice(0, -9));
    expect([coloursIn(store).keys(), hasLostRows(store.store, 'devices')]).toEqual([
      ['safe'],
      false,
    ]);
    rmSync(join(root, 'user.db'));
    expect(coloursIn(restored()).keys()).toEqual(['safe']);
  });

  test('brings no rows of the settings or of the store itself', () => {
    const forged = ['memberships', 'store'].map((name) => ({ name, rows: [['version', 9]] }));
    const store = restored(() => JSON.stringify({ tables: forged }));
    expect([store.groups(), store.store.cells('store').get('version')]).toEqual([
      [record('a', 1)],
      expect.objectContaining({ value: 2 }),
    ]);
  });
});

test.each([
  ['lockstep.json', 2],
  ['lockstep.copy.json', 3],
])('a newer version’s %s is left unchanged, and reported as newer', (file, version) => {
  const text = JSON.stringify({ version, groups: 'elsewhere' });
  writeFileSync(join(root, file), text);
  expect(open).toThrow(NewerDataError);
  expect(readdirSync(root)).toEqual([file]);
  expect(readFileSync(join(root, file), 'utf8')).toBe(text);
});

test.each(['not JSON', '{"version":"?"}', '{"version":1,"groups":[{}]}'])(
  'a file containing %s is renamed, and does not prevent a start',
  (text) => {
    writeFileSync(join(root, 'lockstep.json'), text);
    expect(openSettingsStore(root, logger).groups()).toEqual([]);
    expect(readFileSync(join(root, 'lockstep.json.damaged'), 'utf8')).toBe(text);
  },
);

test.each([[[]], [[{}]]])(
  'the file’s keys are read under the code’s names, also beside %j, and a backup has them again',
  (invalid) => {
    const answer = { seq: 3, sentAt: 4 };
    const place = { x: 1, y: 2, width: 800, height: 600, maximized: false };
    const group = { ...GROUP, answer, announced: 'calls', compared: ['ben'], doorExplained: true };
    const json = { ...FILE, groups: [group], hasTopicDrafts: true, place, bookmarks: [] };
    expect(Object.keys(json.settings)).toEqual(
      expect.arrayContaining(['protocol', 'previews', 'showWriting', 'showReading', 'fileRoom']),
    );
    put('lockstep.json', { ...json, groups: [group, ...invalid] });
    const store = open();
    expect(store.group('a')).toMatchObject({
      notificationLevel: 'calls',
      verifiedKeys: ['ben'],
      lastSentElsewhere: answer,
      hasSeenQuitWarning: true,
    });
    expect([store.draftTarget('a'), store.windowBounds()]).toEqual([FILE.aims.a, place]);
    expect(JSON.parse(backupFilesOf(root).get('lockstep.json'))).toEqual(json);
  },
);

test('accepts what only earlier versions have written or left out', () => {
  const { fileRoom: _, linkPreviews: __, ...settings } = FILE.settings;
  const groups = [{ ...GROUP, friends: 'here' }];
  put('lockstep.json', {
    ...FILE,
    groups,
    joins: undefined,
    settings: { ...settings, theme: 'dark' },
    early: { lake: ['Hello'] },
  });
  const store = open();
  expect(store.groups()).toEqual([record('a', 1)]);
  expect(store.earlyMessages('lake')).toEqual([{ kind: 'queued', text: 'Hello' }]);
  expect(store.settings()).toEqual({ ...DEFAULT_SETTINGS, theme: 'dark' });
  expect(existsSync(join(root, 'lockstep.json.damaged'))).toBe(false);
});
