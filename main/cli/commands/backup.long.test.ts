import SqliteDatabase from 'better-sqlite3';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { CHECKED_AT_OPENING } from '../../peer/storage/integrity-check.ts';
import { LogDatabase } from '../../peer/storage/database.ts';
import { DATABASE_FILE, JOURNAL_FILE } from '../../peer/storage/file-names.ts';
import { openSqliteLogStore } from '../../peer/storage/sqlite-log-store.ts';
import { drive, metadata, group, makeLog, wideTail } from '../../peer/storage/store.acceptance.ts';
import { backUp } from './backup.ts';
import { exportAs } from './export.ts';
import { serveControlSocket, pinRunningDatabase } from '../../platform/control-socket.ts';
import { stageText } from '../../groups/settings/testing/stored.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { SILENT } from '../../peer/testing/peers.ts';

const log = makeLog(200);
let root = '';
let data = '';
let copy = '';
let closers: (() => unknown)[] = [];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-backup-'));
  [data, copy] = [join(root, 'data'), join(root, 'backups', 'Montag ä')];
});

afterEach(async () => {
  for (const close of closers) await close();
  closers = [];
  rmSync(root, { recursive: true });
});

/** An open store with the first `count` entries; `append` persists the next one. */
async function running(folder: string, count: number) {
  const driver = await drive(async (handlers, tail) => {
    const opened = await openSqliteLogStore({ folder, tail, handlers });
    if (!opened.ok) throw new Error(opened.error.message);
    return opened.value;
  });
  const { store } = driver;
  closers.push(() => store.close());
  await store.saveMetadata(metadata);
  await store.saveGroup(group, log[0] ?? null);
  driver.write(
    { kind: 'promise', epoch: { number: 9, leader: 9 } },
    { kind: 'append', entries: log.slice(1, count) },
  );
  let last = count;
  const append = async (): Promise<number> => {
    driver.write({ kind: 'append', entries: log.slice(last, ++last) });
    await store.findIds([]);
    return last;
  };
  return { store, append };
}

function answer(folder: string): void {
  const server = serveControlSocket(folder, null, createLogger({ level: 'silent' }));
  closers.push(() => server.close());
}

function contentOf(folder: string) {
  const opened = LogDatabase.open(folder);
  if (!opened.ok) throw new Error(opened.error.message);
  const { lastSeq } = opened.value;
  const loaded = opened.value.load(wideTail);
  opened.value.close();
  return { lastSeq, metadata: loaded.ok ? loaded.value.metadata : null };
}

function filesIn(folder: string): readonly string[] {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return paths
    .filter((path) => !statSync(join(folder, path)).isDirectory())
    .map((path) => path.replaceAll('\\', '/'))
    .sort();
}

function put(path: string): void {
  mkdirSync(join(data, path, '..'), { recursive: true });
  writeFileSync(join(data, path), path);
}

const marked = { ...metadata, stale: 'backup' };

test('a backup of a peer that keeps writing has its key, its files and all earlier writes', async () => {
  const { append, store } = await running(data, 50);
  for (const path of ['files.noindex/ab', 'files.noindex/ab.list', 'view.db', 'opened.noindex/x'])
    put(path);
  put('sending-abc/report.pdf');
  answer(data);
  const backup = backUp([copy, '--data', data]);
  while ((await append()) < 60);
  expect(await backup).toEqual({ code: 0, output: expect.not.stringContaining('may lack') });
  expect(filesIn(copy)).toEqual(['files.noindex/ab', 'files.noindex/ab.list', DATABASE_FILE]);
  expect(contentOf(copy).metadata).toEqual(marked);
  expect(contentOf(copy).lastSeq).toBeGreaterThanOrEqual(50);
  await store.close();
  expect(contentOf(data)).toEqual({ lastSeq: 60, metadata });
});

test('a pinned database file does not change under writes, and two pins are serialised', async () => {
  const { append, store } = await running(data, 5);
  answer(data);
  const bytes = (): Buffer => readFileSync(join(data, DATABASE_FILE));
  const pin = await pinRunningDatabase(data);
  const pinned = bytes();
  const next = pinRunningDatabase(data);
  await append();
  // Without the pin, this write would be checkpointed at once.
  await store.saveMetadata({ ...metadata, name: 'Another name' });
  expect(bytes().equals(pinned)).toBe(true);
  expect(await pin?.release()).toBe(true);
  const second = await next;
  expect(bytes().includes('Another name')).toBe(true);
  expect(await second?.release()).toBe(true);
  await store.saveMetadata({ ...metadata, name: 'A third name' });
  expect(bytes().includes('A third name')).toBe(true);
});

test('a pin is reported as broken if the peer closed meanwhile', async () => {
  const { store } = await running(data, 5);
  answer(data);
  const pin = await pinRunningDatabase(data);
  await store.close();
  expect(await pin?.release()).toBe(false);
});

test('a backup of the app has its group list and every group, open or not', async () => {
  await running(join(data, 'groups', 'open-1'), 7);
  await (await running(join(data, 'groups', 'closed-2'), 9)).store.close();
  const kept = [
    'groups/devices.json',
    'groups/open-1/files.noindex/ab',
    'lockstep.copy.json',
    'lockstep.json',
  ];
  stageText(data, 'devices', '{}');
  openSettingsStore(data, SILENT);
  for (const path of [kept[1], 'browser/cache', 'logs/lockstep.log', 'groups/3.left/lockstep.db'])
    put(path);
  answer(data);
  expect(await backUp(['--data', data, copy])).toMatchObject({ code: 0 });
  const groups = ['groups/closed-2', 'groups/open-1'];
  expect(filesIn(copy)).toEqual(
    [...kept, ...groups.map((each) => `${each}/${DATABASE_FILE}`)].sort(),
  );
  expect(groups.map((each) => contentOf(join(copy, each)))).toEqual([
    { lastSeq: 9, metadata: marked },
    { lastSeq: 7, metadata: marked },
  ]);
});

test('a backup of a killed older peer includes its journal and does not migrate its layout', async () => {
  cpSync(
    fileURLToPath(new URL('../../peer/storage/testdata/5cbec3fa-killed', import.meta.url)),
    data,
    {
      recursive: true,
    },
  );
  expect(await backUp([copy, '--data', data])).toMatchObject({ code: 0 });
  expect(readFileSync(join(copy, DATABASE_FILE)).includes('Packed item 20')).toBe(true);
  const source = new SqliteDatabase(join(data, DATABASE_FILE));
  expect(source.pragma('user_version', { simple: true })).toBe(11);
  source.close();
  expect(contentOf(copy).lastSeq).toBe(contentOf(data).lastSeq);
});

test('an impossible backup fails with its cause and leaves nothing behind', async () => {
  const refusal = async (to: string): Promise<string> => {
    const { code, output } = await backUp([to, '--data', data]);
    return `${code} ${output}`;
  };
  expect(await backUp(['--data', data])).toMatchObject({ code: 2 });
  expect(await refusal(copy)).toMatch(/^1 .*has no data of Lockstep/);
  const { store } = await running(data, 200);
  expect(await refusal(copy)).toMatch(/^1 .*does not answer/);
  await store.close();
  symlinkSync(data, join(root, 'link'), 'junction');
  for (const inside of [data, join(root, 'link', 'copy')]) {
    expect(await refusal(inside)).toMatch(/^1 .*inside the data folder/);
  }
  expect(await refusal(root)).toMatch(/^1 .*is not empty/);
  truncateSync(join(data, DATABASE_FILE), 3 * 4_096);
  expect(await refusal(copy)).toContain(`The data in ${data} is damaged`);
  expect(existsSync(copy)).toBe(false);
});

test('a backup fails if the log is corrupt far from its end', async () => {
  const long = makeLog(CHECKED_AT_OPENING + 50);
  const { store } = await running(data, 1);
  store.write({ number: 99, urgent: true, ops: [{ kind: 'append', entries: long.slice(1) }] });
  await store.close();
  const bytes = readFileSync(join(data, DATABASE_FILE));
  bytes[bytes.indexOf(long[2].hash)] ^= 1;
  writeFileSync(join(data, DATABASE_FILE), bytes);
  const { code, output } = await backUp([copy, '--data', data]);
  expect([code, output]).toEqual([1, expect.stringContaining('entry 3 does not match its hash')]);
});

test('a folder without its journal causes a warning, and its backup is stale too', async () => {
  const killed = fileURLToPath(
    new URL('../../peer/storage/testdata/5cbec3fa-killed', import.meta.url),
  );
  cpSync(killed, data, { recursive: true });
  rmSync(join(data, JOURNAL_FILE));
  const warning = expect.stringContaining(`without its file ${JOURNAL_FILE}`);
  expect(await backUp([copy, '--data', data])).toEqual({ code: 0, output: warning });
  expect(contentOf(data).metadata?.stale).toBe('no-journal');
  expect(await exportAs([join(root, 'chat.txt'), '--data', data])).toEqual({
    code: 0,
    note: null,
    output: warning,
  });
});
