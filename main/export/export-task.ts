/** The running export of an app or a page: its progress for the window, and the user's choices for the exporter. */
import { t } from '../../shared/i18n/texts.ts';
import type { ExportChoice, ExportProgress, MissingFile } from '../../shared/ipc/export.ts';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import type { PeerError } from '../../shared/model.ts';
import { ok, type Result } from '../../shared/util/result.ts';
import { notReady } from '../groups/error-text.ts';

/** The window lists this many missing files, and counts the others. */
const LISTED_MAX = 200;

export class ExportCancelled extends Error {}

/** What an exporter needs from its user. */
export interface ExportTask {
  /** `share` goes from 0 to 1 in each step. Throws {@link ExportCancelled} once the user has cancelled. */
  readonly report: (step: 'checking' | 'fetching' | 'writing', share: number | null) => void;
  /** Whether the user has chosen not to wait for the downloads. */
  readonly skipsFetching: () => boolean;
  /** Names the files that the export lacks. Resolves with true for another try; throws {@link ExportCancelled}. */
  readonly wantsRetry: (missing: readonly MissingFile[], canRetry: boolean) => Promise<boolean>;
}

interface RunningExport {
  readonly group: GroupRef;
  progress: ExportProgress;
  choice: ExportChoice | null;
  onChoice: () => void;
}

/** Runs one export at a time. */
export class ExportRunner {
  readonly #onShare: (share: number | null) => void;
  #running: RunningExport | null = null;
  #ended: Promise<unknown> = Promise.resolve();

  /** `onShare` gets the progress of the current step, and null if there is none. */
  constructor(onShare: (share: number | null) => void = () => undefined) {
    this.#onShare = onShare;
  }

  progressOf(group: GroupRef): ExportProgress | null {
    return this.#running?.group === group ? this.#running.progress : null;
  }

  /** Ignores a choice that the current step does not offer, such as a second click that arrives late. */
  choose(group: GroupRef, choice: ExportChoice): null {
    const running = this.#running;
    if (running?.group !== group || running.choice === 'cancel') return null;
    const step = choice === 'skip' ? 'fetching' : 'asking';
    if (choice !== 'cancel' && running.progress.step !== step) return null;
    running.choice = choice;
    running.onChoice();
    return null;
  }

  /** Resolves with null if the user cancels. An earlier export that is not writing yet has lost its dialog, and is cancelled. */
  async run<Saved>(
    group: GroupRef,
    work: (task: ExportTask) => Promise<Result<Saved | null, PeerError>>,
  ): Promise<Result<Saved | null, PeerError>> {
    while (this.#running !== null) {
      const { choice, progress } = this.#running;
      if (progress.step === 'writing' && choice !== 'cancel') return notReady(t.export.isBusy);
      this.choose(this.#running.group, 'cancel');
      await this.#ended;
    }
    const running: RunningExport = {
      group,
      progress: { step: 'checking', share: null },
      choice: null,
      onChoice: () => undefined,
    };
    this.#running = running;
    const outcome = work(this.#taskOf(running))
      .then(
        (saved) => (!saved.ok && running.choice === 'cancel' ? ok(null) : saved),
        (error: unknown) => {
          if (running.choice === 'cancel') return ok(null);
          throw error;
        },
      )
      .finally(() => {
        this.#running = null;
        this.#onShare(null);
      });
    this.#ended = outcome.catch(() => undefined);
    return outcome;
  }

  #taskOf(running: RunningExport): ExportTask {
    let percent: number | null = null;
    const show = (progress: ExportProgress, share: number | null): void => {
      if (running.choice === 'cancel') throw new ExportCancelled();
      if (progress.step !== running.progress.step) running.choice = null;
      running.progress = progress;
      const before = percent;
      percent = share === null ? null : Math.floor(share * 100);
      if (percent !== before) this.#onShare(share);
    };
    return {
      report: (step, share) => show({ step, share }, share),
      skipsFetching: () => running.choice === 'skip',
      wantsRetry: async (all, canRetry) => {
        const missing = all.slice(0, LISTED_MAX);
        show({ step: 'asking', missing, count: all.length, canRetry }, null);
        await new Promise<void>((resolve) => void (running.onChoice = resolve));
        const { choice } = running;
        show({ step: 'checking', share: null }, null);
        return choice === 'retry';
      },
    };
  }
}
