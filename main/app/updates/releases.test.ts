import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { canInstall } from './releases.ts';

test('on Windows only an installed app updates itself, not an unpacked zip', () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-installed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const resources = join(folder, 'resources');
  mkdirSync(resources);
  expect(canInstall(resources, 'win32')).toBe(false);
  writeFileSync(join(folder, 'Uninstall Lockstep.exe'), '');
  expect(canInstall(resources, 'win32')).toBe(true);
});
