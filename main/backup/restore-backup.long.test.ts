import SqliteDatabase from 'better-sqlite3';
import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { has } from '../platform/testing/needs.ts';
import { err, ok } from '../../shared/util/result.ts';
import { joinTargetOf, storedTargetOf } from '../groups/opener/join-target.ts';
import { deriveKey } from '../user/recovery/recovery-file.ts';
import { stageText, storedSettings, storedText } from '../groups/settings/testing/stored.ts';
import { openSettingsStore } from '../groups/settings/settings-store.ts';
import { LogDatabase } from '../peer/storage/database.ts';
import { sealBackup } from './backup-format.ts';
import { completeRestore } from './complete-restore.ts';
import { restoreBackupFile } from './restore-backup.ts';
import { addGroup, logger, WORDS } from './testing/roots.ts';
import { bytesOf, encoded, type Entries } from './testing/streams.ts';
import { writeBackupFile } from './write-backup.ts';
import { backupFilesOf } from '../groups/settings/data-root.ts';

const fs = process.getBuiltinModule('node:fs');
const { beforeStep, watched } = vi.hoisted(() => {
  const beforeStep = vi.fn();
  const watched = (module: object): object =>
    Object.fromEntries(
      Object.entries(module).map(([name, call]) => [
        name,
        /^(?:mkdir|open|write|append|copy|rename|rm|unlink)/.test(name)
          ? (...args: unknown[]) => (beforeStep(), call(...args))
          : call,
      ]),
    );
  return { beforeStep, watched };
});
vi.mock('node:fs', async (original) => watched(await original()));
vi.mock('node:fs/promises', async (original) => watched(await original()));

const home = fs.mkdtempSync(join(tmpdir(), 'lockstep-restore-'));
const newFolder = (): string => fs.mkdtempSync(join(home, 'ä '));
const source = newFolder();
const task = { file: join(home, 'backup'), words: WORDS };

beforeAll(async () => {
  addGroup(source, 'choir', 'aa', [randomBytes(1_200_000), Buffer.of()]);
  addGroup(source, 'club', 'bb', [Buffer.from('minutes')]);
  stageText(source, 'devices', '{"of":"the backup"}');
  openSettingsStore(source, logger);
  expect(await writeBackupFile({ ...task, root: source })).toEqual(ok([]));
});
afterAll(() => fs.rmSync(home, { recursive: true }));

/** Has the backup's club under another ref. */
function usedRoot(root = newFolder()): string {
  addGroup(root, 'my-club', 'bb', [Buffer.from('newer minutes')]);
  return root;
}

/** The hash of each file whose path matches. */
function filesIn(root: string, pattern = /./): Record<string, string> {
  const paths = fs.readdirSync(root, { recursive: true, encoding: 'utf8' });
  const hashOf = (path: string): string =>
    createHash('sha256')
      .update(fs.readFileSync(join(root, path)))
      .digest('hex');
  return Object.fromEntries(
    paths
      .filter((path) => pattern.test(path) && fs.statSync(join(root, path)).isFile())
      .map((path) => [path, hashOf(path)]),
  );
}

async function fileWith(content: Buffer | Entries): Promise<{ file: string }> {
  const file = join(newFolder(), 'backup');
  const keyFor = (salt: Uint8Array) => deriveKey(WORDS.split(' '), salt);
  const bytes = Buffer.isBuffer(content)
    ? content
    : await bytesOf(sealBackup(encoded(content), randomBytes(16), keyFor));
  fs.writeFileSync(file, bytes);
  return { file };
}

function cancelledMidway() {
  const cancel = new AbortController();
  return { signal: cancel.signal, onProgress: (share: number) => share > 0.5 && cancel.abort() };
}

test('an unused app gets all groups, files and settings, marked as a backup', async () => {
  const [root, onProgress] = [newFolder(), vi.fn()];
  expect(await restoreBackupFile({ ...task, root, onProgress })).toEqual(ok(['choir', 'club']));
  expect(onProgress).toHaveBeenLastCalledWith(1);
  expect(await restoreBackupFile({ ...task, root })).toEqual(err({ kind: 'awaits-restart' }));
  completeRestore(root, logger);
  expect(filesIn(root, /noindex/)).toEqual(filesIn(source, /noindex/));
  expect(storedText(root, 'devices')).toContain('the backup');
  expect(storedSettings(root)).toEqual(storedSettings(source));
  const { value: log } = LogDatabase.open(join(root, 'groups', 'choir'));
  log.close();
  expect(log.stale).toBe('backup');
  expect(await restoreBackupFile({ ...task, root })).toEqual(err({ kind: 'nothing-new' }));
});

test.each([
  ['an unused app', newFolder],
  ['an app with groups', usedRoot],
])('%s goes on with a leave that waited when the backup was made', async (_, makeRoot) => {
  const [from, root, file] = [newFolder(), makeRoot(), join(newFolder(), 'backup')];
  addGroup(from, 'choir', 'aa', []);
  addGroup(from, 'band', 'cc', []);
  const job = { kind: 'leaving', ref: 'choir', mode: 'depart-as-person', stage: 'announcing' };
  stageText(from, 'jobs', JSON.stringify({ jobs: [job] }));
  openSettingsStore(from, logger);
  expect(await writeBackupFile({ ...task, file, root: from })).toEqual(ok([]));
  await restoreBackupFile({ ...task, file, root });
  completeRestore(root, logger);
  openSettingsStore(root, logger);
  expect(JSON.parse(backupFilesOf(root).get('groups/jobs.json') ?? '{}')).toEqual({ jobs: [job] });
});

test('an app with only an unfinished join gets the linked devices too, and keeps the join', async () => {
  const root = newFolder();
  const profile = { id: null, name: 'Ada', host: '127.0.0.1', port: 6001 };
  const target = storedTargetOf(joinTargetOf({ seeds: ['127.0.0.1:6002'] }));
  openSettingsStore(root, logger).saveJoin({ ref: 'waiting', ...profile, ...target });
  await restoreBackupFile({ ...task, root });
  completeRestore(root, logger);
  expect(storedText(root, 'devices')).toContain('the backup');
  expect(storedSettings(root).joins).toMatchObject([{ ref: 'waiting' }]);
});

test('groups that are here stay, also if joined after the commit, and get no linked devices', async () => {
  const root = newFolder();
  await restoreBackupFile({ ...task, root });
  const before = filesIn(usedRoot(root), /my-club/);
  completeRestore(root, logger);
  expect(filesIn(root, /my-club/)).toEqual(before);
  expect(fs.readdirSync(join(root, 'groups')).sort()).toEqual(['choir', 'my-club']);
  expect(storedSettings(root).groups.map(({ ref }) => ref)).toEqual(['my-club', 'choir']);
  expect(storedSettings(root).drafts).toEqual({
    choir: 'draft in choir',
    'my-club': 'draft in my-club',
  });
});

test.each(['club', 'my-club'])('the damaged group %s is replaced, and kept aside', async (ref) => {
  const root = newFolder();
  addGroup(root, ref, 'bb', [Buffer.from('newer minutes')]);
  addGroup(root, 'choir', 'aa', []);
  const [club, choir] = [filesIn(root, /club/), filesIn(root, /choir/)];
  expect(await restoreBackupFile({ ...task, root, damaged: [ref] })).toEqual(ok(['club']));
  completeRestore(root, logger);
  expect(filesIn(root, /club.files/)).toEqual(filesIn(source, /club.files/));
  expect(Object.values(filesIn(root, /replaced/))).toEqual(Object.values(club));
  expect(filesIn(root, /choir/)).toEqual(choir);
  expect(
    storedSettings(root)
      .groups.map(({ ref }) => ref)
      .sort(),
  ).toEqual(['choir', 'club']);
});

test('a backup leaves out damaged and missing groups, and fails if no other is left', async () => {
  const [root, file] = [usedRoot(), join(newFolder(), 'backup')];
  for (const [i, ref] of ['torn', 'gone', 'stopped'].entries()) addGroup(root, ref, `c${i}`, []);
  const log = join(root, 'groups', 'torn', 'lockstep.db');
  fs.writeFileSync(log, fs.readFileSync(log).fill(0, 4_096));
  fs.rmSync(join(root, 'groups', 'gone'), { recursive: true });
  const write = (...damaged: string[]) => writeBackupFile({ ...task, root, file, damaged });
  expect(await write('stopped')).toEqual(
    ok(['torn', 'gone', 'stopped'].map((ref) => ({ ref, title: ref }))),
  );
  expect(await write('stopped', 'my-club')).toEqual(err({ kind: 'nothing-intact' }));
  expect(await restoreBackupFile({ ...task, file, root: newFolder() })).toEqual(ok(['my-club']));
});

test.each([
  ['an unused', newFolder, []],
  ['a used', () => usedRoot(), []],
  ['a damaged', () => usedRoot(), ['my-club']],
])(
  'a kill at any step leaves %s app with the old data or the new',
  async (_, makeRoot, damaged) => {
    const root = makeRoot();
    const old = filesIn(root);
    // A kill leaves the files as they are at that moment, so a copy stands for each one.
    const images: string[] = [];
    beforeStep.mockImplementation(() => {
      images.push(newFolder());
      fs.cpSync(root, images.at(-1)!, { recursive: true });
    });
    await restoreBackupFile({ ...task, root, damaged, onProgress: beforeStep });
    completeRestore(root, logger);
    beforeStep.mockReset();
    const stateOf = (folder: string) => [filesIn(folder, /groups/), storedSettings(folder)];
    const outcomes = images.map((image) => {
      completeRestore(image, logger);
      if (isDeepStrictEqual(filesIn(image), old)) return 'old ';
      return isDeepStrictEqual(stateOf(image), stateOf(root)) ? 'new ' : 'torn ';
    });
    expect(outcomes.join('')).toMatch(/^(?:old ){20,}(?:new ){10,}$/);
  },
);

function withNewerDatabase(): Promise<{ file: string }> {
  const db = new SqliteDatabase(':memory:');
  db.pragma('user_version = 999');
  const bytes = db.serialize();
  db.close();
  return fileWith([
    ['lockstep.json', Buffer.from(backupFilesOf(source).get('lockstep.json'))],
    ['groups/choir/lockstep.db', bytes],
  ]);
}

test.each([
  ['wrong-words', () => ({ words: WORDS.replace('lake', 'river') })],
  ['word-count', () => ({ words: 'lake' })],
  ['cut', () => fileWith(fs.readFileSync(task.file).subarray(0, -1))],
  ['newer', () => fileWith([['lockstep.json', Buffer.from('{"version":2}')]])],
  ['newer', withNewerDatabase],
  ['failed', () => ({ file: join(home, 'missing') })],
  ['cancelled', cancelledMidway],
])('a restore that ends as %s changes nothing', async (kind, change) => {
  const root = usedRoot();
  const before = filesIn(root);
  expect(await restoreBackupFile({ ...task, root, ...(await change()) })).toMatchObject(
    err({ kind }),
  );
  expect(filesIn(root)).toEqual(before);
});

test.each([
  ['cancelled', cancelledMidway],
  ['inside-data', () => ({ file: join(source, 'user.db') })],
])('a backup that ends as %s keeps the earlier file', async (kind, change) => {
  const { file } = await fileWith(Buffer.from('earlier'));
  const state = () => [filesIn(source), filesIn(join(file, '..'))];
  const before = state();
  expect(await writeBackupFile({ ...task, root: source, file, ...change() })).toEqual(
    err({ kind }),
  );
  expect(state()).toEqual(before);
});

test('a file that does not read back is removed', async () => {
  const file = join(newFolder(), 'backup');
  const write = (onProgress: () => void) =>
    writeBackupFile({ ...task, root: source, file, readsBack: true, onProgress });
  expect(await write(() => fs.existsSync(file) && fs.truncateSync(file, 100))).toEqual(
    err({ kind: 'unreadable' }),
  );
  expect(fs.existsSync(file)).toBe(false);
  expect(await write(() => undefined)).toEqual(ok([]));
});

test.runIf(has('root on Linux'))('a full disk is named, and nothing is left on it', async () => {
  const small = newFolder();
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'lockstep-test', small]);
  onTestFinished(() => void execFileSync('umount', ['-l', small]));
  const before = filesIn(usedRoot(small));
  const full = err({ kind: 'disk-full' });
  expect(await restoreBackupFile({ ...task, root: small })).toEqual(full);
  expect(await writeBackupFile({ ...task, root: source, file: join(small, 'x') })).toEqual(full);
  expect(filesIn(small)).toEqual(before);
});
