/** What the call's window may open: the microphone, the camera after a click, and the one window or screen that the user has just picked. */
import {
  desktopCapturer,
  type DesktopCapturerSource,
  type MediaAccessPermissionRequest,
  type Session,
  type SourcesOptions,
  systemPreferences,
  type WebContents,
} from 'electron';
import { callTexts } from '../../../shared/i18n/call-texts.ts';
import type { ScreenSource } from '../../../shared/ipc/calls.ts';
import { confirm } from '../security/hardening.ts';
import { takeActivation } from '../security/user-activation.ts';

const PREVIEW_SIZE = { width: 320, height: 200 };

/** How long a pick waits for its `getDisplayMedia`. */
const PICK_MS = 10_000;

/** Electron calls the display media handler right after the grant. This is a generous bound. */
const HANDOVER_MS = 2_000;

export class CallPermissions {
  readonly #platform: NodeJS.Platform;
  readonly #onBypassed: () => void;
  #listed: readonly DesktopCapturerSource[] = [];
  #picked: { readonly source: DesktopCapturerSource; readonly at: number } | null = null;
  /** The picked source, between the grant of the permission and the display media handler. */
  #granted: DesktopCapturerSource | null = null;

  /**
   * `onBypassed` must end the capture. The permission also covers `getUserMedia` with `chromeMediaSource`, which names a source itself
   * and skips the display media handler. Only a compromised page would call that.
   */
  constructor(session: Session, onBypassed: () => void, platform = process.platform) {
    this.#platform = platform;
    this.#onBypassed = onBypassed;
    session.setDevicePermissionHandler(() => false);
    // These checks reveal the names of the devices, and open none.
    session.setPermissionCheckHandler((_page, permission) =>
      ['media', 'speaker-selection'].includes(permission),
    );
    session.setPermissionRequestHandler((page, permission, answer, details) => {
      void this.#isGranted(page, permission, details).then(answer);
    });
    session.setDisplayMediaRequestHandler(
      (_request, answer) => {
        const video = this.#granted;
        this.#granted = null;
        // Electron 33's types lack the null that refuses.
        answer(video === null ? (null as never) : { video });
      },
      { useSystemPicker: this.#hasSystemPicker },
    );
  }

  get #hasSystemPicker(): boolean {
    return this.#platform === 'darwin' && Number.parseInt(process.getSystemVersion()) >= 15;
  }

  /**
   * Null if the system has a picker. The previews reveal all windows, so they take a click too. On Wayland the system asks first, and
   * only its answer is listed.
   */
  async listScreens(page: WebContents, ownId: string): Promise<readonly ScreenSource[] | null> {
    if (this.#hasSystemPicker) return null;
    this.reset();
    if (!(await isWanted(page, callTexts().asking.screen))) return [];
    // Electron 45 stops listing after 3 s, and on macOS it may have nothing by then if the windows are asked for too.
    const all = await sourcesOf(['screen', 'window']);
    // On Wayland an empty list means that the user has cancelled the system's question, which a second call would repeat.
    const asksAgain = all.length === 0 && this.#platform !== 'linux';
    const sources = asksAgain ? await sourcesOf(['screen']) : all;
    // The part after the second colon differs between the two APIs.
    const handleOf = (id: string): string => id.split(':', 2).join();
    this.#listed = sources.filter(({ id }) => handleOf(id) !== handleOf(ownId));
    return this.#listed.map(({ id, name, thumbnail }) => ({
      id,
      name,
      preview: thumbnail.isEmpty() ? '' : thumbnail.toDataURL(),
    }));
  }

  async pickScreen(page: WebContents, id: string): Promise<void> {
    const source = this.#listed.find((listed) => listed.id === id);
    this.reset();
    if (source && (await isWanted(page, { ...callTexts().asking.screen, detail: source.name })))
      this.#picked = { source, at: performance.now() };
  }

  /** Forgets the list and the pick. */
  reset(): void {
    this.#listed = [];
    this.#picked = null;
  }

  /** The click that has opened the window covers the microphone. */
  async #isGranted(
    page: WebContents,
    permission: string,
    { isMainFrame, mediaTypes = [] }: MediaAccessPermissionRequest,
  ): Promise<boolean> {
    if (!isMainFrame) return false;
    if (permission === 'fullscreen') return true;
    const request = `${permission}:${mediaTypes.join()}`;
    // Before Electron 45, a screen is `media` without a type.
    if (request === 'display-capture:video' || request === 'media:')
      return this.#hasSystemPicker ? isWanted(page, callTexts().asking.screen) : this.#grantPick();
    const device = ({ 'media:audio': 'microphone', 'media:video': 'camera' } as const)[request];
    if (device === undefined) return false;
    if (device === 'camera' && !(await isWanted(page, callTexts().asking.camera))) return false;
    return this.#platform !== 'darwin' || systemPreferences.askForMediaAccess(device);
  }

  #grantPick(): boolean {
    const picked = this.#picked;
    this.#picked = null;
    if (picked === null || performance.now() - picked.at > PICK_MS) return false;
    this.#granted = picked.source;
    setTimeout(() => {
      if (this.#granted !== picked.source) return;
      this.#granted = null;
      this.#onBypassed();
    }, HANDOVER_MS);
    return true;
  }
}

function sourcesOf(types: SourcesOptions['types']): Promise<readonly DesktopCapturerSource[]> {
  return desktopCapturer.getSources({ types, thumbnailSize: PREVIEW_SIZE }).catch(() => []);
}

async function isWanted(
  page: WebContents,
  question: Parameters<typeof confirm>[0],
): Promise<boolean> {
  return takeActivation(page) || confirm(question);
}
