/**
 * Hears of new versions. Where the system lets a program replace itself, the new one is fetched, and a click starts it; elsewhere
 * a click opens its page. The address is a setting of the build: without it nothing is asked.
 */
import type { AppUpdater } from 'electron-updater';
import type { Update } from '../../../shared/ipc/contract.ts';
import { plainText } from '../../../shared/markup/plain-text.ts';
import type { Logger } from '../../peer/logger.ts';

/** The first question waits until the app has started, milliseconds. */
const FIRST_MS = 10_000;
const AGAIN_MS = 86_400_000;
const NEWS_LINES = 3;

/** The part of electron-updater that the app calls. */
export type Updater = Pick<AppUpdater, 'checkForUpdates' | 'once' | 'quitAndInstall'>;

export interface UpdatesOptions {
  /** Loads it with the first question. Null: this build has no place for releases. */
  readonly load: (() => Promise<Updater>) | null;
  /** The new program can take the place of this one. */
  readonly canInstall: boolean;
  /** Ends the app as if somebody had closed it. */
  readonly quit: () => void;
  /** Starts this version again once it has ended. */
  readonly restart: () => void;
  /** There is a newer version now. */
  readonly changed: () => void;
  readonly log: Logger;
}

export class Updates {
  readonly #options: UpdatesOptions;
  #found: Update | null = null;
  #isTaken = false;
  #updater: Updater | null = null;

  constructor(options: UpdatesOptions) {
    this.#options = options;
  }

  /** A newer version; null while none is known. */
  get found(): Update | null {
    return this.#found;
  }

  /** Asks now and then, beginning soon. */
  start(): void {
    if (this.#options.load === null) return;
    setTimeout(() => void this.look(), FIRST_MS).unref();
    setInterval(() => void this.look(), AGAIN_MS).unref();
  }

  async look(): Promise<void> {
    const { canInstall, changed, load, log } = this.#options;
    try {
      this.#updater ??= (await load?.()) ?? null;
      const answer = await this.#updater?.checkForUpdates();
      if (answer?.isUpdateAvailable !== true) return;
      const { releaseNotes, version } = answer.updateInfo;
      const news = typeof releaseNotes === 'string' ? newsIn(releaseNotes) : [];
      this.#found = { version, news, isReady: canInstall && (await this.#comes(answer)) };
      changed();
    } catch (error) {
      // Without a network there is nothing to hear. Tomorrow it is asked again.
      log.info('no-update-heard', { why: (error as Error).message });
    }
  }

  /** False if the new program can't be fetched: its page may know why. */
  async #comes({
    downloadPromise,
  }: {
    downloadPromise?: Promise<unknown> | null;
  }): Promise<boolean> {
    try {
      await downloadPromise;
      return true;
    } catch (error) {
      this.#options.log.warn('update-not-fetched', { why: (error as Error).message });
      return false;
    }
  }

  /** Somebody wants the new version. `openPage` opens the page that has it. */
  take(openPage: () => void): void {
    if (this.#found === null) return;
    this.#isTaken = this.#found.isReady;
    if (this.#isTaken) this.#options.quit();
    else openPage();
  }

  /** The app ends for a moment only: the new version is about to start. */
  get isTaken(): boolean {
    return this.#isTaken;
  }

  /** The app does not end after all. */
  keep(): void {
    this.#isTaken = false;
  }

  /** The app is about to end. Starts the new version if somebody wants it, or this one again if that fails. */
  replace(): void {
    if (!this.#isTaken) return;
    this.#updater?.once('error', this.#options.restart);
    this.#updater?.quitAndInstall(true, true);
  }
}

/** The first points of a list in the notes of a release. */
export function newsIn(notes: string): readonly string[] {
  const points = notes.split(/^[-*] /mu).slice(1, NEWS_LINES + 1);
  return points.map((point) => {
    const [first = ''] = point.split(/\n(?=\S)|\n\s*\n/u);
    return plainText(first.replaceAll(/\s+/gu, ' ').trim());
  });
}
