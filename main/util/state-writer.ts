/**
 * Writes the files of state, so that no caller can lose a failure. It keeps the newest write of each file that has failed, retries it
 * with backoff, and lists the file as unsaved until a write succeeds. A host has one writer, and each of its peers a child of that.
 */
import { runtime, type Timer } from '#platform/runtime';
import type { UnsavedCause } from '../../shared/unsaved.ts';
import { backoffMs } from '../../shared/util/backoff.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { fileErrorCode } from './file-error.ts';
import type { Logger } from './logger.ts';

export interface UnsavedFile {
  readonly path: string;
  readonly cause: UnsavedCause;
  /** The system's message. */
  readonly why: string;
}

export type WriteOutcome = Result<null, UnsavedFile>;

export type UnsavedChange = 'failed' | 'saved' | 'given-up';

/** Thrown in place of a write that would replace a file whose content is unknown. */
export class UnreadFileError extends Error {}

const FIRST_RETRY_MS = 1_000;
const MAX_RETRY_MS = 30_000;

/** The pause before the next attempt to write, after this many failed retries. */
export function writeRetryMs(retries: number): number {
  return backoffMs(retries, FIRST_RETRY_MS, MAX_RETRY_MS);
}

export class StateWriter {
  readonly #logger: Logger;
  readonly #parent: StateWriter | null;
  /** The children that have unsaved files. */
  readonly #children = new Set<StateWriter>();
  readonly #failed = new Map<string, { file: UnsavedFile; retry: () => unknown }>();
  /** The newest asynchronous write of each file, until it has ended. */
  readonly #running = new Map<string, Promise<WriteOutcome>>();
  readonly #listeners: ((change: UnsavedChange) => void)[] = [];
  #timer: Timer | null = null;
  #retries = 0;
  #isClosed = false;

  /** The parent lists this writer's unsaved files as its own, until this one is closed. */
  constructor(logger: Logger, parent: StateWriter | null = null) {
    this.#logger = logger;
    this.#parent = parent;
  }

  /** A writer that tries once, for files that the next start or another writer is going to write again. */
  static withoutRetries(logger: Logger): StateWriter {
    const writer = new StateWriter(logger);
    writer.#isClosed = true;
    return writer;
  }

  get unsaved(): readonly UnsavedFile[] {
    const own = [...this.#failed.values()].map(({ file }) => file);
    return [...own, ...[...this.#children].flatMap(({ unsaved }) => unsaved)];
  }

  /** `onChange` is called when {@link unsaved} has changed. */
  subscribe(onChange: (change: UnsavedChange) => void): void {
    this.#listeners.push(onChange);
  }

  /** Runs `write` now. If it throws, it runs again later, until it or a newer write of this path has succeeded. */
  write(path: string, write: () => void): WriteOutcome {
    try {
      write();
    } catch (error) {
      return this.#onFailed(path, error, () => this.write(path, write));
    }
    return this.#onWritten(path);
  }

  /** Like {@link write}. The writes of one path run in the order of the calls. Never rejects. */
  writeAsync(path: string, write: () => Promise<unknown>): Promise<WriteOutcome> {
    // A retry must not follow a newer write.
    const retry = (): unknown => this.#running.get(path) ?? this.writeAsync(path, write);
    const end = (outcome: () => WriteOutcome): WriteOutcome => {
      if (this.#running.get(path) === running) this.#running.delete(path);
      return outcome();
    };
    const running: Promise<WriteOutcome> = Promise.resolve(this.#running.get(path))
      .then(write)
      .then(
        () => end(() => this.#onWritten(path)),
        (error: unknown) => end(() => this.#onFailed(path, error, retry)),
      );
    this.#running.set(path, running);
    return running;
  }

  /** Retries all failed writes now. The synchronous ones have ended when this returns. */
  async retry(): Promise<void> {
    const own = [...this.#failed.values()].map(({ retry }) => retry());
    await Promise.all([...own, ...[...this.#children].map((child) => child.retry())]);
  }

  /**
   * Retries for the last time, and then gives up: the folder may be deleted, restored or opened by another writer next. A later write
   * is tried once.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#clearTimer();
    if (this.#running.size > 0) await Promise.all(this.#running.values());
    if (this.#failed.size > 0) await this.retry();
    if (this.#failed.size === 0) return;
    for (const path of this.#failed.keys()) this.#logger.error('state-file-given-up', { path });
    this.#failed.clear();
    this.#onChanged('given-up');
  }

  #onWritten(path: string): WriteOutcome {
    if (!this.#failed.delete(path)) return ok(null);
    this.#logger.info('state-file-saved', { path });
    if (this.#failed.size === 0) this.#clearTimer();
    this.#onChanged('saved');
    return ok(null);
  }

  #onFailed(path: string, error: unknown, retry: () => unknown): WriteOutcome {
    const file = { path, cause: causeOf(error), why: (error as Error).message };
    const before = this.#failed.get(path)?.file;
    if (before?.cause !== file.cause) this.#logger.warn('state-file-not-saved', file);
    if (this.#isClosed && before === undefined) return err(file);
    this.#failed.set(path, { file, retry });
    if (!this.#isClosed) this.#timer ??= this.#scheduleRetry();
    if (before?.cause !== file.cause) this.#onChanged('failed');
    return err(file);
  }

  #scheduleRetry(): Timer {
    const retry = (): void => {
      this.#timer = null;
      void this.retry();
    };
    return runtime.unref(setTimeout(retry, writeRetryMs(this.#retries++)));
  }

  #clearTimer(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#retries = 0;
  }

  #onChanged(change: UnsavedChange): void {
    for (const onChange of this.#listeners) onChange(change);
    if (this.#parent === null) return;
    if (this.unsaved.length > 0) this.#parent.#children.add(this);
    else this.#parent.#children.delete(this);
    this.#parent.#onChanged(change);
  }
}

/** Windows reports a file that another program has open as EPERM, too, and that is the likelier cause in the app's own folder. */
export function causeOf(error: unknown): UnsavedCause {
  if (error instanceof UnreadFileError) return 'unread';
  if ((error as Error).name === 'QuotaExceededError') return 'full';
  const code = String(fileErrorCode(error));
  if (/^(ENOSPC|EDQUOT|EFBIG|SQLITE_FULL)$/.test(code)) return 'full';
  if (/^(EACCES|EROFS)$/.test(code)) return 'forbidden';
  return /^(EBUSY|EPERM|ETXTBSY|SQLITE_BUSY)$/.test(code) ? 'held' : 'other';
}
