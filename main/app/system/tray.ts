/**
 * The icon in the tray, from which people come back to an app without a window. Not every desktop of Linux
 * shows such icons, and Electron does not know: we ask the desktop itself.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Menu, nativeImage, Tray } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';

/** What the icon needs. */
export interface TrayOptions {
  /** The folder that has its pictures: `build`. */
  readonly pictures: string;
  /** Whether people want it. */
  readonly isWanted: () => boolean;
  readonly open: () => void;
  readonly quit: () => void;
}

/** Longest wait for the desktop's answer, milliseconds. */
const answerMs = 1_000;
/** Pause between two questions while the desktop itself is starting, milliseconds. */
const retryMs = 1_000;
const retries = 20;

/** The icon of one app. */
export class TrayIcon {
  readonly #options: TrayOptions;
  readonly #platform: NodeJS.Platform;
  #tray: Tray | null = null;

  constructor(options: TrayOptions, platform: NodeJS.Platform = process.platform) {
    this.#options = options;
    this.#platform = platform;
  }

  /** Whether the desktop would show the icon. */
  hasPlace(): Promise<boolean> {
    return showsIcons(this.#platform);
  }

  /** Shows the icon where it is wanted, or takes it away. True if people can see it now. */
  async renew(): Promise<boolean> {
    if (!this.#options.isWanted()) {
      this.#tray?.destroy();
      this.#tray = null;
      return false;
    }
    if (!(await this.hasPlace())) return false;
    this.#tray ??= this.#make();
    // The language may have changed.
    this.#tray.setContextMenu(this.#menu());
    return true;
  }

  /** The same at the start of a session, when the desktop may not be complete yet. */
  async untilShown(): Promise<boolean> {
    for (let tries = 0; tries < retries && this.#options.isWanted(); tries += 1) {
      if (await this.renew()) return true;
      await new Promise((resolve) => setTimeout(resolve, retryMs));
    }
    return false;
  }

  #make(): Tray {
    const { open, pictures } = this.#options;
    const isMac = this.#platform === 'darwin';
    // The name `Template` lets macOS paint it as the menu bar needs it. Electron finds the larger one beside it.
    const icon = isMac ? 'menu-bar/Template.png' : 'icons/32x32.png';
    const tray = new Tray(nativeImage.createFromPath(join(pictures, icon)));
    tray.setToolTip('Lockstep');
    // On macOS a click opens the menu, and would do both.
    if (!isMac) tray.on('click', open);
    return tray;
  }

  #menu(): Menu {
    const { open, quit } = this.#options;
    return Menu.buildFromTemplate([
      { label: t.menu.open, click: open },
      { type: 'separator' },
      { label: t.menu.quitForNow, click: quit },
    ]);
  }
}

const watcher = 'org.kde.StatusNotifierWatcher';

/** Whether the desktop has a place for icons, and shows them. */
async function showsIcons(platform: NodeJS.Platform): Promise<boolean> {
  if (platform !== 'linux') return true;
  // Without a bus there is no desktop to ask, and asking would start one.
  if (process.env['DBUS_SESSION_BUS_ADDRESS'] === undefined) return false;
  const question = [
    ...['--session', '--print-reply=literal', `--dest=${watcher}`, '/StatusNotifierWatcher'],
    ...['org.freedesktop.DBus.Properties.Get', `string:${watcher}`],
    'string:IsStatusNotifierHostRegistered',
  ];
  try {
    const answer = await promisify(execFile)('dbus-send', question, { timeout: answerMs });
    return answer.stdout.includes('boolean true');
  } catch {
    return false;
  }
}
