/**
 * The window in which the app's calls run. It alone may use WebRTC, the camera and the screen, and has a session of its own for that. It
 * exists only during a call: closing the IP policy again would not end a connection.
 */
import { join } from 'node:path';
import { BrowserWindow, nativeTheme, powerSaveBlocker, type Session, session } from 'electron';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import { language, t } from '../../../shared/i18n/texts.ts';
import type { ScreenSource } from '../../../shared/ipc/calls.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import type { CallWindow } from '../../user/calls/call-service.ts';
import type { Logger } from '../../util/logger.ts';
import {
  CALL_URL,
  confineRenderer,
  confirm,
  denyDownloads,
  denyNetwork,
  pagePreferences,
  serveRenderer,
} from '../security/hardening.ts';
import { takeActivation } from '../security/user-activation.ts';
import { background, focusWindow } from '../window/window.ts';
import { CallPermissions } from './call-permissions.ts';

export interface CallWindowOptions {
  /** The window in which the user asks for a call. */
  readonly chat: BrowserWindow;
  readonly dist: string;
  /** Path of the bundled preload script. */
  readonly preload: string;
  readonly icon: string | null;
  readonly settingsStore: Pick<SettingsStore, 'settings'>;
  readonly logger: Logger;
}

export class CallWindowHost implements Omit<CallWindow, 'asksAsTerminal'> {
  readonly #options: CallWindowOptions;
  readonly #session: Session;
  readonly #permissions: CallPermissions;
  #window: BrowserWindow | null = null;
  #onGone: (hasCrashed: boolean) => void = () => undefined;
  /** Counts the ended calls, so that one that ends while the user is asked opens no window. */
  #closed = 0;

  constructor(options: CallWindowOptions) {
    const { dist, logger } = options;
    this.#options = options;
    // Without the prefix `persist:`, it stores nothing.
    const own = (this.#session = session.fromPartition('call'));
    own.setSpellCheckerEnabled(false);
    serveRenderer(join(dist, 'renderer'), () => null, logger, own);
    denyNetwork(logger, own);
    denyDownloads(logger, own);
    this.#permissions = new CallPermissions(own, () => this.#onGone(true));
  }

  async open(onGone: (hasCrashed: boolean) => void): Promise<boolean> {
    const { chat, icon, logger, preload, settingsStore } = this.#options;
    const closed = this.#closed;
    const isWanted =
      takeActivation(chat.webContents) || (await confirm(callTexts().asking.microphone));
    if (!isWanted || closed !== this.#closed) return false;
    this.#onGone = onGone;
    const zoomFactor = settingsStore.settings().textSize / 100;
    const window = (this.#window = new BrowserWindow({
      width: Math.round(560 * zoomFactor),
      height: Math.round(440 * zoomFactor),
      minWidth: 360,
      minHeight: 280,
      title: t.calls.call,
      backgroundColor: nativeTheme.shouldUseDarkColors ? background.dark : background.light,
      ...(icon === null ? {} : { icon }),
      webPreferences: {
        ...pagePreferences(preload),
        session: this.#session,
        backgroundThrottling: false,
        zoomFactor,
      },
    }));
    window.removeMenu();
    const url = `${CALL_URL}#${language}`;
    confineRenderer(window.webContents, url, logger);
    window.webContents.setWebRTCIPHandlingPolicy('default_public_and_private_interfaces');
    window.webContents.on('render-process-gone', () => onGone(true));
    const blocker = powerSaveBlocker.start('prevent-display-sleep');
    window.once('closed', () => {
      powerSaveBlocker.stop(blocker);
      onGone(false);
    });
    window.loadURL(url).catch(() => onGone(true));
    return true;
  }

  focus(): void {
    if (this.#window !== null) focusWindow(this.#window);
  }

  close(): void {
    const window = this.#window;
    this.#window = null;
    this.#closed++;
    this.#permissions.reset();
    if (window?.isDestroyed() === false) window.destroy();
  }

  async listScreens(): Promise<readonly ScreenSource[] | null> {
    const window = this.#window;
    if (window === null) return [];
    return this.#permissions.listScreens(window.webContents, window.getMediaSourceId());
  }

  async pickScreen(id: string): Promise<void> {
    if (this.#window !== null) await this.#permissions.pickScreen(this.#window.webContents, id);
  }
}
