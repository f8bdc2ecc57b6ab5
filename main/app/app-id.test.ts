import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { APP_ID, dataFolder } from './app-id.ts';

test("the app id matches the installer's shortcut", () => {
  const builder = new URL('../../electron-builder.yml', import.meta.url);
  expect(readFileSync(builder, 'utf8')).toContain(`\nappId: ${APP_ID}\n`);
});

test('on Windows new data goes to the non-roaming folder, and existing data stays', () => {
  const roaming = mkdtempSync(join(tmpdir(), 'lockstep-roaming-'));
  const env = { LOCALAPPDATA: '/local', LOCKSTEP_HOME: '/peers' };
  expect(dataFolder(roaming, 'win32', env)).toBe(join('/local', 'Lockstep', 'app'));
  expect(dataFolder(roaming, 'linux', env)).toBe(roaming);
  mkdirSync(join(roaming, 'groups'));
  expect(dataFolder(roaming, 'win32', env)).toBe(roaming);
  rmSync(roaming, { recursive: true });
});
