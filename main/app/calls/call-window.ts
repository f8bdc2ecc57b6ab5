/**
 * The window in which the app's calls run. It alone may use WebRTC, the camera and the screen, and has a session of its own for that. It
 * exists only during a call: closing the IP policy again would not end a connection.
 */
import { join } from 'node:path';
import {
  BrowserWindow,
  desktopCapturer,
  type DesktopCapturerSource,
  dialog,
  type MediaAccessPermissionRequest,
  nativeTheme,
  powerSaveBlocker,
  type Session,
  session,
  systemPreferences,
  type WebContents,
} from 'electron';
import { language, t } from '../../../shared/i18n/texts.ts';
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

export class CallWindowHost implements CallWindow {
  readonly #options: CallWindowOptions;
  readonly #session: Session;
  #window: BrowserWindow | null = null;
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
    own.setDevicePermissionHandler(() => false);
    // The check reveals the names of the devices, and opens none.
    own.setPermissionCheckHandler((_page, permission) => permission === 'media');
    own.setPermissionRequestHandler((page, permission, answer, details) => {
      if (permission === 'media') void isGranted(page, details).then(answer);
      else answer(false);
    });
    own.setDisplayMediaRequestHandler((_request, answer) => {
      // Electron's types lack the null that refuses.
      void this.#chooseScreen().then((video) => answer(video ? { video } : (null as never)));
    });
  }

  async open(onGone: (hasCrashed: boolean) => void): Promise<boolean> {
    const { chat, icon, logger, preload, settingsStore } = this.#options;
    const closed = this.#closed;
    const isWanted = takeActivation(chat.webContents) || (await confirm(t.calls.asking.microphone));
    if (!isWanted || closed !== this.#closed) return false;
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
    if (window?.isDestroyed() === false) window.destroy();
  }

  /** On Wayland the system asks, and lists only the chosen screen. */
  async #chooseScreen(): Promise<DesktopCapturerSource | undefined> {
    const thumbnailSize = { width: 0, height: 0 };
    const screens = await desktopCapturer
      .getSources({ types: ['screen'], thumbnailSize })
      .catch(() => []);
    if (screens.length < 2 || this.#window === null) return screens[0];
    const { response } = await dialog.showMessageBox(this.#window, {
      type: 'question',
      message: t.calls.whichScreen,
      buttons: [t.common.cancel, ...screens.map(({ name }) => name)],
      cancelId: 0,
    });
    return screens[response - 1];
  }
}

/** The tap that has opened the window covers the microphone. The camera and the screen, which has no media type, each take another. */
async function isGranted(
  page: WebContents,
  { isMainFrame, mediaTypes = [] }: MediaAccessPermissionRequest,
): Promise<boolean> {
  if (!isMainFrame) return false;
  const wanted = ({ audio: 'microphone', video: 'camera', '': 'screen' } as const)[
    mediaTypes.join()
  ];
  if (wanted === undefined) return false;
  if (wanted !== 'microphone' && !takeActivation(page) && !(await confirm(t.calls.asking[wanted])))
    return false;
  if (wanted === 'screen' || process.platform !== 'darwin') return true;
  return systemPreferences.askForMediaAccess(wanted);
}
