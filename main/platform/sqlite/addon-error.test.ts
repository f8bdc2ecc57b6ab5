/** A native SQLite addon that fails to load is reported as such, not as corrupt data. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { missingAddonError } from '../../util/missing-addon.ts';
import { LogDatabase } from '../../peer/storage/database.ts';

vi.mock('better-sqlite3', () => ({
  default: function Database() {
    throw Object.assign(new Error('blocked by a rule'), { code: 'ERR_DLOPEN_FAILED' });
  },
}));

test('an addon that cannot be loaded is not reported as corrupt data', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-addon-'));
  const opened = LogDatabase.open(folder);
  expect(opened).toMatchObject({ ok: false, error: { code: 'INCOMPLETE' } });
  expect(readdirSync(folder)).toEqual([]);
  rmSync(folder, { recursive: true });
});

test('an old glibc is named as the cause, not a virus scanner', () => {
  const { message } = missingAddonError("/lib/libc.so.6: version `GLIBC_2.34' not found");
  expect(message).toContain('This Linux is too old');
  expect(message).not.toContain('virus');
});
