import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { desktopEntry, renewStartAtLogin } from './start-at-login.ts';

const app = vi.hoisted(() => ({
  isPackaged: true,
  getLoginItemSettings: () => ({ executableWillLaunchAtLogin: true }),
  setLoginItemSettings: vi.fn<(settings: object) => void>(),
}));

vi.mock('electron', () => ({ app }));

test.each([
  ['/usr/bin/lockstep', '"/usr/bin/lockstep"'],
  ['/home/ada/My Apps/lockstep', '"/home/ada/My Apps/lockstep"'],
  ['100% $HOME', String.raw`"100%% \\$HOME"`],
  ['a"b\\c', String.raw`"a\\"b\\\\c"`],
])('%s is quoted as one argument in the desktop entry', (word, expected) => {
  expect(desktopEntry([word, '--hidden'])).toContain(`\nExec=${expected} "--hidden"\n`);
});

test('the Windows login item uses the same data folder', () => {
  renewStartAtLogin(['--data', 'D:\\'], createLogger({ level: 'silent' }), 'win32');
  expect(app.setLoginItemSettings).toHaveBeenCalledWith({
    openAtLogin: true,
    path: process.execPath,
    args: ['--data', 'D:\\', '--hidden'],
  });
});

test("the autostart entry follows a renamed AppImage and keeps the user's changes", () => {
  const settings = mkdtempSync(join(tmpdir(), 'lockstep-autostart-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(settings, { recursive: true });
  });
  vi.stubEnv('XDG_CONFIG_HOME', settings);
  vi.stubEnv('APPIMAGE', '/apps/Lockstep-2.AppImage');
  const file = join(settings, 'autostart', 'lockstep.desktop');
  const renew = () => renewStartAtLogin([], createLogger({ level: 'silent' }), 'linux');
  mkdirSync(join(settings, 'autostart'));
  renew();
  expect(existsSync(file)).toBe(false);
  const switchedOff = (program) => `${desktopEntry([program, '--hidden'])}Hidden=true\n`;
  writeFileSync(file, switchedOff('/apps/Lockstep-1.AppImage'));
  renew();
  expect(readFileSync(file, 'utf8')).toBe(switchedOff('/apps/Lockstep-2.AppImage'));
});
