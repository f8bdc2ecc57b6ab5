import { dirname } from 'node:path';
import { expect, test, vi } from 'vitest';
import { writeCheckoutShortcut } from './start-menu.ts';

const electron = vi.hoisted(() => ({
  app: { isPackaged: false, getAppPath: () => 'C:\\My code\\lockstep', getPath: () => 'Roaming' },
  shell: { writeShortcutLink: vi.fn() },
}));
vi.mock('electron', () => electron);

test('only a checkout on Windows writes a shortcut: one that Electron keeps, and that opens the app', () => {
  for (const isPackaged of [true, false]) {
    electron.app.isPackaged = isPackaged;
    for (const platform of ['win32', 'darwin', 'linux']) writeCheckoutShortcut('id', platform);
  }
  expect(electron.shell.writeShortcutLink).toHaveBeenCalledExactlyOnceWith(
    expect.stringMatching(/Start Menu.Programs.Electron\.lnk$/),
    'create',
    expect.objectContaining({
      target: process.execPath,
      args: '"C:\\My code\\lockstep"',
      cwd: dirname(process.execPath),
      appUserModelId: 'id',
      toastActivatorClsid: expect.stringMatching(/^[\dA-F-]{36}$/),
    }),
  );
});
