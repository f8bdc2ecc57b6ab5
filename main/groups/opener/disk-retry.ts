/** Reopens a group that a failed write has ended, with the backoff of the files of state, whenever its disk has some room. */
import { files } from '#platform/files';
import { runtime, type Timer } from '#platform/runtime';
import { monotonicNow } from '../../util/clock.ts';
import { writeRetryMs } from '../../util/state-writer.ts';

/** A group can open on a full disk, only to end again at its next write. */
const FREE_BYTES_MIN = 1024 ** 2;
/** A failure this long after the last reopening starts the backoff anew. */
const STABLE_MS = 60_000;

export class DiskRetry {
  readonly #folder: string;
  #timer: Timer | null = null;
  #retries = 0;
  #reopenedAt = -Infinity;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Calls `reopen` once, and not before `closed`, unless {@link cancel} comes first. */
  schedule(closed: Promise<unknown>, reopen: () => void): void {
    if (monotonicNow() - this.#reopenedAt > STABLE_MS) this.#retries = 0;
    this.#wait(closed, reopen);
  }

  cancel(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  #wait(closed: Promise<unknown>, reopen: () => void): void {
    const check = async (): Promise<void> => {
      await closed;
      const freeBytes = await files.freeBytes(this.#folder).catch(() => 0);
      if (this.#timer !== timer) return;
      if (freeBytes < FREE_BYTES_MIN) return this.#wait(closed, reopen);
      this.#reopenedAt = monotonicNow();
      reopen();
    };
    const timer: Timer = setTimeout(() => void check(), writeRetryMs(this.#retries++));
    this.#timer = runtime.unref(timer);
  }
}
