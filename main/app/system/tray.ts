/**
 * The tray icon, which reopens the hidden window. Not every Linux desktop has a tray and Electron cannot tell, so the
 * desktop is queried over D-Bus.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Menu, nativeImage, Tray } from 'electron';
import { t } from '../../../shared/i18n/texts.ts';
import { sleep } from '../../util/clock.ts';

export interface TrayOptions {
  /** The folder with the icons: `build`. */
  readonly pictures: string;
  /** Whether the settings call for a tray icon. */
  readonly isWanted: () => boolean;
  readonly open: () => void;
  readonly quit: () => void;
}

/** Timeout of the D-Bus query. */
const DBUS_TIMEOUT_MS = 1_000;
/** Delay between queries while the desktop is starting. */
const RETRY_MS = 1_000;
const RETRIES = 20;

export class TrayIcon {
  readonly #options: TrayOptions;
  readonly #platform: NodeJS.Platform;
  #tray: Tray | null = null;

  constructor(options: TrayOptions, platform: NodeJS.Platform = process.platform) {
    this.#options = options;
    this.#platform = platform;
  }

  /** Whether the desktop would show the icon. */
  async isSupported(): Promise<boolean> {
    return this.#platform !== 'linux' || hasStatusNotifierHost();
  }

  /** Shows or removes the icon according to the settings. True if it is visible now. */
  async applySettings(): Promise<boolean> {
    if (!this.#options.isWanted()) {
      this.#tray?.destroy();
      this.#tray = null;
      return false;
    }
    if (!(await this.isSupported())) return false;
    this.#tray ??= this.#createTray();
    // The language may have changed.
    this.#tray.setContextMenu(this.#menu());
    return true;
  }

  /** Retries `applySettings`, for a start at login, when the desktop's tray may not be up yet. */
  async showWhenAvailable(): Promise<boolean> {
    for (let tries = 0; tries < RETRIES && this.#options.isWanted(); tries += 1) {
      if (await this.applySettings()) return true;
      await sleep(RETRY_MS);
    }
    return false;
  }

  #createTray(): Tray {
    const { open, pictures } = this.#options;
    const isMac = this.#platform === 'darwin';
    // The name `Template` makes macOS tint the icon for the menu bar. Electron finds the high-resolution file beside
    // it.
    const icon = isMac ? 'menu-bar/Template.png' : 'icons/32x32.png';
    const tray = new Tray(nativeImage.createFromPath(join(pictures, icon)));
    tray.setToolTip('Lockstep');
    // On macOS a click opens the menu, and must not open the window too.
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

const WATCHER_SERVICE = 'org.kde.StatusNotifierWatcher';

/** Whether the Linux desktop has a tray. */
async function hasStatusNotifierHost(): Promise<boolean> {
  // Without a session bus there is no desktop to ask, and `dbus-send` would start a bus.
  if (process.env['DBUS_SESSION_BUS_ADDRESS'] === undefined) return false;
  const args = [
    '--session',
    '--print-reply=literal',
    `--dest=${WATCHER_SERVICE}`,
    '/StatusNotifierWatcher',
    'org.freedesktop.DBus.Properties.Get',
    `string:${WATCHER_SERVICE}`,
    'string:IsStatusNotifierHostRegistered',
  ];
  try {
    const answer = await promisify(execFile)('dbus-send', args, { timeout: DBUS_TIMEOUT_MS });
    return answer.stdout.includes('boolean true');
  } catch {
    return false;
  }
}
