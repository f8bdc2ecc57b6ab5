/** Coalesces the changes to files, so that a transfer is reported a few times per second and not per chunk. */
import type { Timer } from '#platform/runtime';

const INTERVAL_MS = 250;

/** `holders`: only the set of other members who have the file has changed. `bytes` includes that. */
export type FileChange = 'bytes' | 'holders';

export class FileChangeThrottle {
  readonly #report: (digest: string, change: FileChange) => void;
  readonly #changes = new Map<string, FileChange>();
  #timer: Timer | null = null;
  #isClosed = false;

  constructor(report: (digest: string, change: FileChange) => void) {
    this.#report = report;
  }

  add(digest: string, change: FileChange): void {
    if (this.#isClosed) return;
    if (this.#changes.get(digest) !== 'bytes') this.#changes.set(digest, change);
    this.#timer ??= setTimeout(() => this.#flush(), INTERVAL_MS);
  }

  /** Discards unreported changes. */
  close(): void {
    this.#isClosed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  #flush(): void {
    this.#timer = null;
    for (const [digest, change] of this.#changes) this.#report(digest, change);
    this.#changes.clear();
  }
}
