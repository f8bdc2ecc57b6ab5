import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { type FileFrame, MANIFEST_INDEX } from '../../../shared/files/frames.ts';
import { BlobStore } from './blob-store.ts';
import { Download } from './download.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

type Want = Extract<FileFrame, { readonly kind: 'want' }>;

const bytes = Buffer.alloc(FILE_CHUNK_BYTES + 5, 'photo');
const all = Uint8Array.of(0xff);
const [mallory, ada] = [6, 7];
let folder = '';
let now = 0;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-fetching-'));
  now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
});

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

/** A download of Ada's file by a peer whose records claim these sizes. Requests queue until the test answers them. */
async function transfer(sizesToFetch: readonly number[]) {
  const source = await BlobStore.open(join(folder, 'a'), () => []);
  const intake = await source.startImport();
  await intake.add(bytes);
  const digest = await intake.end();
  const blobs = await BlobStore.open(join(folder, 'b'), () => []);
  const wants: { readonly to: number; readonly want: Want }[] = [];
  const connections = {
    send: (to: number, want: FileFrame) => want.kind === 'want' && wants.push({ to, want }),
    room: () => 64 * 1024,
    adjustInFlight: () => undefined,
  };
  const fetching = new Download({ sizesToFetch }, { digest, firstChunk: 0, connections, blobs });
  /** Ada answers all of her requests; the other peers answer none. */
  const answerByAda = async (): Promise<void> => {
    for (let next = take(wants, ada); next !== undefined; next = take(wants, ada)) {
      const { from, length, chunkIndex } = next;
      const list = (await source.manifestOf(digest)) ?? all;
      const whole =
        chunkIndex === MANIFEST_INDEX ? list : bytes.subarray(chunkIndex * FILE_CHUNK_BYTES);
      const part = whole.subarray(from, from + length);
      await fetching.onPart(ada, { kind: 'part', digest, chunkIndex, from, bytes: part });
      fetching.fillWindows();
    }
  };
  return { answerByAda, digest, fetching, blobs, wants };
}

function take(wants: { readonly to: number; readonly want: Want }[], from: number) {
  const at = wants.findIndex(({ to }) => to === from);
  return at === -1 ? undefined : wants.splice(at, 1)[0]?.want;
}

test('data that one peer delivers too slowly is requested from another', async () => {
  const { answerByAda, digest, fetching, blobs } = await transfer([bytes.length]);
  const isWhole = (): boolean => blobs.presenceOf(digest)?.isWhole === true;
  fetching.onHave(mallory, all);
  // Mallory first withholds the manifest, then a chunk.
  for (const hasList of [false, true]) {
    fetching.onHave(ada, all);
    await answerByAda();
    expect([blobs.presenceOf(digest) !== null, isWhole()]).toEqual([hasList, false]);
    now += 6_000;
  }
  fetching.onHave(ada, all);
  await answerByAda();
  expect(isWhole()).toBe(true);
});

test('records that claim a wrong size do not block the download', async () => {
  const sizes = [1, bytes.length + 1, 5_000 * FILE_CHUNK_BYTES];
  const { answerByAda, digest, fetching, blobs } = await transfer(sizes);
  fetching.onHave(ada, all);
  await answerByAda();
  expect(blobs.presenceOf(digest)).toBe(null);
  // The record with the correct size arrives.
  sizes.push(bytes.length);
  fetching.onHave(ada, all);
  await answerByAda();
  expect(blobs.presenceOf(digest)).toMatchObject({ size: bytes.length, isWhole: true });
});
