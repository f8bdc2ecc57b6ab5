/** The lock gives mutual exclusion, even when holders fail or die. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { withLock } from './lock.mjs';

let cache = '';

beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'lockstep-lock-'));
  vi.stubEnv('LOCKSTEP_CACHE', cache);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  rmSync(cache, { recursive: true });
});

let inside = 0;
let most = 0;

/** A critical section that detects concurrent entry. */
async function work(): Promise<void> {
  inside += 1;
  most = Math.max(most, inside);
  await new Promise((resolve) => setImmediate(resolve));
  inside -= 1;
}

beforeEach(() => {
  inside = 0;
  most = 0;
});

test('concurrent runs are serialised', async () => {
  await Promise.all([1, 2, 3].map(() => withLock('test', work)));
  expect(most).toBe(1);
});

test('a run that fails releases the lock', async () => {
  await expect(withLock('test', () => Promise.reject(new Error('failed')))).rejects.toThrow();
  await withLock('test', work);
  expect(most).toBe(1);
});

// The killed run's process id has been reused, here by this process.
const killed = { pid: process.pid, socket: join(tmpdir(), 'lockstep-nobody-listens') };

test.each([
  ['a run that was killed', JSON.stringify(killed)],
  ['an older version that was killed', String(process.pid)],
])('%s does not block, and the waiting runs still enter one at a time', async (_who, left) => {
  const folder = join(cache, 'locks', 'test');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, '7'), left);
  await Promise.all([1, 2, 3].map(() => withLock('test', work)));
  expect(most).toBe(1);
});
