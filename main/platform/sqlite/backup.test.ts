import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyLockedFile } from './backup.ts';

test.each([512, 1_024, 4_096])('a copy of %i bytes has all but the locked ones', (size) => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-copy-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bytes = Buffer.alloc(size, 'abcdefg');
  writeFileSync(join(folder, 'from'), bytes);
  copyLockedFile(join(folder, 'from'), join(folder, 'to'), 1_024);
  bytes.subarray(1_024, 1_536).fill(0);
  expect(readFileSync(join(folder, 'to'))).toEqual(bytes);
});
