import { EventEmitter } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { TrayIcon } from './tray.ts';

const { made } = vi.hoisted(() => ({ made: [] as (EventEmitter & { icon: string })[] }));

vi.mock('electron', () => ({
  Menu: { buildFromTemplate: () => ({}) },
  nativeImage: { createFromPath: (path: string) => path },
  Tray: class extends EventEmitter {
    readonly icon: string;
    constructor(icon: string) {
      super();
      this.icon = icon;
      made.push(this);
    }
    setToolTip = () => undefined;
    setContextMenu = () => undefined;
  },
}));

const pictures = fileURLToPath(new URL('../../../build', import.meta.url));

test.each([
  ['darwin', ['menu-bar/Template.png', 'menu-bar/Template@2x.png'], 0],
  ['win32', ['icons/32x32.png'], 1],
] as const)(
  'on %s the icon is %j, and a click opens the window %i times',
  async (platform, files, times) => {
    const open = vi.fn<() => void>();
    const quit = (): void => undefined;
    await new TrayIcon({ pictures, isWanted: () => true, open, quit }, platform).applySettings();
    const tray = made.at(-1);
    expect(tray?.icon).toBe(join(pictures, files[0]));
    for (const file of files) expect(existsSync(join(pictures, file))).toBe(true);
    tray?.emit('click');
    expect(open).toHaveBeenCalledTimes(times);
  },
);
