import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { deleteOldDumps } from './crash-dumps.ts';

vi.mock('electron', () => ({}));

const DAY_MS = 24 * 60 * 60 * 1000;

test('dumps are kept for a week, and nothing else is touched', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-dumps-'));
  const now = Date.now();
  mkdirSync(join(folder, 'pending'));
  const ages = { 'pending/old.dmp': 8, 'pending/old.meta': 8, 'pending/new.dmp': 6, settings: 90 };
  for (const [file, days] of Object.entries(ages)) {
    writeFileSync(join(folder, file), '');
    const time = new Date(now - days * DAY_MS);
    utimesSync(join(folder, file), time, time);
  }
  deleteOldDumps(folder, now);
  const kept = Object.keys(ages).filter((file) => existsSync(join(folder, file)));
  expect(kept).toEqual(['pending/new.dmp', 'settings']);
  rmSync(folder, { recursive: true });
});

test('a missing dump folder is not an error', () => {
  expect(() => deleteOldDumps(join(tmpdir(), 'lockstep-no-such-folder'), 0)).not.toThrow();
});
