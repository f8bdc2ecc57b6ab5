/** The host’s clock beside real work. */
import { pbkdf2 } from 'node:crypto';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { elapsedMs } from './clock.ts';

test('work on another thread is no hang, and takes no virtual time', async () => {
  const key = await promisify(pbkdf2)('words', 'salt', 100_000, 32, 'sha256');
  expect([key.length, elapsedMs()]).toEqual([32, 0]);
});
