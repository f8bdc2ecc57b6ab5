/**
 * Checks for updates. Where the app can replace itself, the new version is downloaded and a click installs it;
 * elsewhere a click opens the release page. The release URL is a build setting; without it no request is made.
 */
import type { AppUpdater } from 'electron-updater';
import { DAY_MS } from '../../../shared/util/durations.ts';
import type { AvailableUpdate } from '../../../shared/ipc/contract.ts';
import { plainText } from '../../../shared/markup/plain-text.ts';
import type { Logger } from '../../util/logger.ts';

/** Delay of the first check, so that it does not slow the startup. */
const FIRST_CHECK_DELAY_MS = 10_000;
const CHECK_INTERVAL_MS = DAY_MS;
const NEWS_LINES = 3;

/** The part of electron-updater that the app calls. */
export type Updater = Pick<AppUpdater, 'checkForUpdates' | 'once' | 'quitAndInstall'>;

export interface UpdatesOptions {
  /** Loads the updater at the first check. Null if this build has no release URL. */
  readonly load: (() => Promise<Updater>) | null;
  /** Whether the app can replace itself. */
  readonly canInstall: boolean;
  /** Quits as if the user had asked to. */
  readonly quit: () => void;
  /** Relaunches the current version after it exits. */
  readonly restart: () => void;
  readonly onAvailable: () => void;
  readonly logger: Logger;
}

/** Checks for a new version daily, and installs it on quit once the user has accepted it. */
export class UpdateChecker {
  readonly #options: UpdatesOptions;
  #available: AvailableUpdate | null = null;
  #isAccepted = false;
  #updater: Updater | null = null;

  constructor(options: UpdatesOptions) {
    this.#options = options;
  }

  /** A newer version; null while none is known. */
  get available(): AvailableUpdate | null {
    return this.#available;
  }

  /** Checks shortly after startup, and then daily. */
  start(): void {
    if (this.#options.load === null) return;
    setTimeout(() => void this.check(), FIRST_CHECK_DELAY_MS).unref();
    setInterval(() => void this.check(), CHECK_INTERVAL_MS).unref();
  }

  async check(): Promise<void> {
    const { canInstall, onAvailable, load, logger } = this.#options;
    try {
      this.#updater ??= (await load?.()) ?? null;
      const result = await this.#updater?.checkForUpdates();
      if (result?.isUpdateAvailable !== true) return;
      const { releaseNotes, version } = result.updateInfo;
      const news = typeof releaseNotes === 'string' ? releaseHighlights(releaseNotes) : [];
      let isReady = canInstall;
      try {
        if (canInstall) await result.downloadPromise;
      } catch (error) {
        // The user is sent to the release page instead.
        isReady = false;
        logger.warn('update-not-fetched', { why: (error as Error).message });
      }
      this.#available = { version, news, isReady };
      onAvailable();
    } catch (error) {
      // Usually the network is down. The next daily check tries again.
      logger.info('no-update-heard', { why: (error as Error).message });
    }
  }

  /** The user accepts the update: quits to install it, or calls `openPage` if it is not downloaded. */
  accept(openPage: () => void): void {
    if (this.#available === null) return;
    this.#isAccepted = this.#available.isReady;
    if (this.#isAccepted) this.#options.quit();
    else openPage();
  }

  /** Whether the app is quitting only to restart into the new version. */
  get isQuittingToInstall(): boolean {
    return this.#isAccepted;
  }

  /** Cancels the installation because the quit was cancelled. */
  cancelInstall(): void {
    this.#isAccepted = false;
  }

  /** Call just before exit. Installs an accepted update, and relaunches the current version if that fails. */
  installIfAccepted(): void {
    if (!this.#isAccepted) return;
    this.#updater?.once('error', this.#options.restart);
    this.#updater?.quitAndInstall(true, true);
  }
}

/** The first bullet points of the release notes. */
export function releaseHighlights(notes: string): readonly string[] {
  const points = notes.split(/^[-*] /mu).slice(1, NEWS_LINES + 1);
  return points.map((point) => {
    const [first = ''] = point.split(/\n(?=\S)|\n\s*\n/u);
    return plainText(first.replaceAll(/\s+/gu, ' ').trim());
  });
}
