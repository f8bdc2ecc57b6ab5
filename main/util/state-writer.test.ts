import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createLogger } from '../platform/logger.ts';
import { StateWriter } from './state-writer.ts';

const SILENT = createLogger({ level: 'silent' });

let code: string | null;
let written: string[];
let tries: number;

const put = (text: string) => (): void => {
  tries += 1;
  if (code !== null) throw Object.assign(new Error(code), { code });
  written.push(text);
};

beforeEach(() => {
  [code, written, tries] = ['ENOSPC', [], 0];
  vi.useFakeTimers();
});

afterEach(() => {
  const timers = vi.getTimerCount();
  vi.useRealTimers();
  expect(timers).toBe(0);
});

test('only the newest failed write is retried, with backoff, and listeners hear of its start and its end', async () => {
  const writer = new StateWriter(SILENT);
  const changes: string[] = [];
  writer.subscribe((change) => changes.push(change));
  for (const text of ['old', 'new']) expect(writer.write('a', put(text)).ok).toBe(false);
  await vi.advanceTimersByTimeAsync(61_000);
  // After 1, 3, 7, 15, 31 and 61 seconds.
  expect(tries).toBe(2 + 6);
  code = null;
  await vi.advanceTimersByTimeAsync(30_000);
  expect([written, writer.unsaved, changes]).toEqual([['new'], [], ['failed', 'saved']]);
});

test.each([
  ['ENOSPC', 'full'],
  ['EACCES', 'forbidden'],
  ['EBUSY', 'held'],
  ['EIO', 'other'],
])('%s is listed as %s, until a newer write succeeds', (failure, cause) => {
  const writer = new StateWriter(SILENT);
  code = failure;
  writer.write('a', put('old'));
  expect(writer.unsaved).toEqual([{ path: 'a', cause, why: failure }]);
  code = null;
  writer.write('a', put('new'));
  expect([written, writer.unsaved]).toEqual([['new'], []]);
});

test('a retry does not follow a newer write that is under way', async () => {
  const writer = new StateWriter(SILENT);
  await writer.writeAsync('a', async () => put('old')());
  const disk = Promise.withResolvers();
  const newer = writer.writeAsync('a', () => disk.promise.then(put('new')));
  await vi.advanceTimersByTimeAsync(1_000);
  code = null;
  disk.resolve(null);
  await newer;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(written).toEqual(['new']);
});

test('closing tries once more', async () => {
  const writer = new StateWriter(SILENT);
  writer.write('a', put('last'));
  code = null;
  await writer.close();
  expect(written).toEqual(['last']);
});

test('a parent lists a child’s files until that closes, and nothing is written afterwards', async () => {
  const parent = new StateWriter(SILENT);
  const child = new StateWriter(SILENT, parent);
  const changes: string[] = [];
  parent.subscribe((change) => changes.push(change));
  await child.writeAsync('a', async () => put('lost')());
  expect(parent.unsaved).toMatchObject([{ path: 'a' }]);
  await child.close();
  child.write('b', put('late'));
  code = null;
  await Promise.all([parent.retry(), child.retry(), vi.advanceTimersByTimeAsync(60_000)]);
  expect([written, parent.unsaved, changes]).toEqual([[], [], ['failed', 'given-up']]);
});
