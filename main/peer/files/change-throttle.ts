/** Coalesces the changes to files, so that a transfer is reported a few times per second and not per chunk. */
import { Alarm } from '../../util/clock.ts';

const INTERVAL_MS = 250;

/** `holders`: only the set of other members who have the file has changed. `bytes`: any part of its state may have. */
export type FileChange = 'bytes' | 'holders';

export class FileChangeThrottle {
  readonly #report: (digest: string, change: FileChange) => void;
  readonly #changes = new Map<string, FileChange>();
  readonly #flushAlarm = new Alarm(() => this.#flush());
  #isClosed = false;

  constructor(report: (digest: string, change: FileChange) => void) {
    this.#report = report;
  }

  add(digest: string, change: FileChange): void {
    if (this.#isClosed) return;
    if (this.#changes.get(digest) !== 'bytes') this.#changes.set(digest, change);
    this.#flushAlarm.within(INTERVAL_MS);
  }

  /** Discards unreported changes. */
  close(): void {
    this.#isClosed = true;
    this.#flushAlarm.clear();
  }

  #flush(): void {
    for (const [digest, change] of this.#changes) this.#report(digest, change);
    this.#changes.clear();
  }
}
