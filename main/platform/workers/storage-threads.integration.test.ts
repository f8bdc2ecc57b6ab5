/** Many data folders in one process: thread sharing, and isolation between folders. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { must } from '../../../shared/util/assert.ts';
import { DATABASE_FILE } from '../../peer/storage/file-names.ts';
import type { LogStore } from '../../peer/storage/log-store.ts';
import { openSqliteLogStore } from '../../peer/storage/sqlite-log-store.ts';
import { countThreads, diskOf, openStoragePort, THREADS_PER_DISK } from './storage-threads.ts';
import { metadata, group, wideTail } from '../../peer/storage/store.acceptance.ts';

const root = mkdtempSync(join(tmpdir(), 'lockstep-threads-'));
afterAll(() => rmSync(root, { recursive: true }));

/** The error codes of failed stores. */
const failures: string[] = [];

function tryOpen(name: string): ReturnType<typeof openSqliteLogStore> {
  return openSqliteLogStore({
    folder: join(root, name),
    tail: wideTail,
    handlers: { persisted: () => {}, failed: ({ code }) => void failures.push(code) },
  });
}

async function open(name: string): Promise<LogStore> {
  const opened = await tryOpen(name);
  return must(opened.ok ? opened.value : null, 'the folder opens');
}

test('folders on one disk share a few threads, and one that fails or closes does not affect the others', async () => {
  const names = Array.from({ length: 2 * THREADS_PER_DISK }, (_, at) => `healthy-${at}`);
  const healthy = await Promise.all(names.map(open));
  expect(countThreads()).toBe(THREADS_PER_DISK);

  mkdirSync(join(root, 'damaged'));
  writeFileSync(join(root, 'damaged', DATABASE_FILE), 'no database '.repeat(1_000));
  expect(await tryOpen('damaged')).toMatchObject({ error: { code: 'CORRUPT' } });
  await (await open('abandoned')).abandon();
  const failing = await open('abandoned');
  // Windows does not allow deleting a folder with open files.
  if (process.platform !== 'win32') {
    rmSync(join(root, 'abandoned'), { recursive: true });
    await failing.saveMetadata(metadata);
    expect(failures).toEqual(['DISK']);
  }
  await failing.close();

  const elsewhere = openStoragePort(join(root, 'elsewhere'), wideTail, (await diskOf(root)) + 1);
  expect(countThreads()).toBe(THREADS_PER_DISK + 1);
  elsewhere.listen(() => {});
  elsewhere.post({ kind: 'close' });
  await elsewhere.closed;

  for (const [at, store] of healthy.entries()) {
    await store.saveMetadata({ ...metadata, name: `peer ${at}` });
    await store.saveGroup(group, null);
  }
  const [first, ...others] = healthy;
  await Promise.all(others.map((store) => store.close()));
  expect(countThreads()).toBe(1);
  await first?.close();
  const again = await open('healthy-5');
  expect(again.stored.metadata?.name).toBe('peer 5');
  await again.close();
  expect(countThreads()).toBe(0);
});
