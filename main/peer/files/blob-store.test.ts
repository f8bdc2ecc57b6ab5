import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { BlobStore } from './blob-store.ts';
import { mkdirSync, mkdtempSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

const bytes = Buffer.alloc(FILE_CHUNK_BYTES + 5, 'photo');
let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-shelf-'));
});

afterEach(() => rmSync(folder, { recursive: true }));

/** Imports a file, and returns its digest and manifest. */
async function taken(
  store: BlobStore,
): Promise<{ readonly digest: string; readonly list: Uint8Array }> {
  const intake = await store.startImport();
  await intake.add(bytes);
  const digest = await intake.end();
  return { digest, list: (await store.manifestOf(digest)) ?? new Uint8Array(0) };
}

test('a partial download retains its valid chunks across a restart', async () => {
  const source = await BlobStore.open(join(folder, 'a'), () => []);
  const { digest, list } = await taken(source);
  const here = join(folder, 'b');
  const reopen = async (): Promise<BlobStore> => {
    const opened = await BlobStore.open(here, () => [bytes.length + 1, bytes.length]);
    await opened.idle();
    return opened;
  };
  let store = await reopen();
  expect(await store.begin(digest, bytes.length, list)).toBe('stored');
  // The last chunk arrives first, so the file has its full length with a hole in it.
  expect(await store.put(digest, 1, bytes.subarray(FILE_CHUNK_BYTES))).toBe('stored');
  store = await reopen();
  expect([0, 1].map((chunkIndex) => store.presenceOf(digest)?.hasChunk(chunkIndex))).toEqual([
    false,
    true,
  ]);
  expect(await store.put(digest, 0, bytes.subarray(0, FILE_CHUNK_BYTES))).toBe('stored');
  store = await reopen();
  expect(store.presenceOf(digest)?.isWhole).toBe(true);
  expect(Buffer.compare(await store.read(digest, 0, bytes.length), bytes)).toBe(0);
  await store.remove(digest);
  expect(readdirSync(here)).toEqual([]);
});

test('startup does not read complete files', async () => {
  const { digest } = await taken(await BlobStore.open(folder, () => []));
  const file = await open(join(folder, digest), 'r+');
  await file.write('x', 0);
  await file.close();
  const store = await BlobStore.open(folder, () => [bytes.length + 1, bytes.length]);
  expect(store.presenceOf(digest)?.isWhole).toBe(true);
});

test('a file that a virus scanner removes during its download must be downloaded again', async () => {
  const { digest, list } = await taken(await BlobStore.open(join(folder, 'a'), () => []));
  const store = await BlobStore.open(join(folder, 'b'), () => []);
  await store.begin(digest, bytes.length, list);
  rmSync(join(folder, 'b', digest));
  expect(await store.put(digest, 1, bytes.subarray(FILE_CHUNK_BYTES))).toBe('refused');
  expect(store.presenceOf(digest)).toBe(null);
  expect(await store.begin(digest, bytes.length, list)).toBe('stored');
  expect(await store.put(digest, 1, bytes.subarray(FILE_CHUNK_BYTES))).toBe('stored');
});

test('nothing remains of a file that is deleted while its last chunk arrives', async () => {
  const { digest, list } = await taken(await BlobStore.open(join(folder, 'a'), () => []));
  const here = join(folder, 'b');
  const store = await BlobStore.open(here, () => []);
  for (let turns = 0; turns < 30; turns++) {
    await store.begin(digest, bytes.length, list);
    await store.put(digest, 0, bytes.subarray(0, FILE_CHUNK_BYTES));
    const last = store.put(digest, 1, bytes.subarray(FILE_CHUNK_BYTES));
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
    await Promise.all([last, store.remove(digest)]);
    expect(readdirSync(here)).toEqual([]);
  }
});

test('a failed removal is retried later', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  try {
    const store = await BlobStore.open(folder, () => []);
    const { digest } = await taken(store);
    // A folder in the blob's place makes the removal fail on every system.
    rmSync(join(folder, digest));
    mkdirSync(join(folder, digest));
    await store.remove(digest);
    rmdirSync(join(folder, digest));
    writeFileSync(join(folder, digest), bytes);
    vi.advanceTimersByTime(60_000);
    await vi.waitFor(() => expect(readdirSync(folder)).toEqual([]));
  } finally {
    vi.useRealTimers();
  }
});

test('unrelated files and folders are left alone', async () => {
  const names = ['@eaDir', 'Thumbs.db', 'ab'.repeat(32)];
  mkdirSync(join(folder, '@eaDir'));
  mkdirSync(join(folder, 'ab'.repeat(32)));
  writeFileSync(join(folder, 'Thumbs.db'), '');
  for (const sizes of [[], [bytes.length]]) {
    const store = await BlobStore.open(folder, () => sizes);
    expect(store.presenceOf('ab'.repeat(32))).toBe(null);
    expect(readdirSync(folder).sort()).toEqual(names);
  }
});
