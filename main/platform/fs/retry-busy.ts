/**
 * Retries renames and removals on Windows, where they fail while a virus scanner, backup or indexer briefly has a new
 * file open. On other systems these errors are permanent, and are not retried.
 */
import { setTimeout as pause } from 'node:timers/promises';

/** The errors that Windows reports for a file that another program has open. */
const BUSY_CODES: ReadonlySet<unknown> = new Set(['EPERM', 'EBUSY', 'EACCES']);
/** Backoff between attempts. */
const PAUSES_MS = [10, 20, 50, 100, 200];

/** Throws the last error if all attempts fail. */
export async function retryWhileBusy<Value>(
  act: () => Promise<Value>,
  platform: NodeJS.Platform = process.platform,
): Promise<Value> {
  for (const ms of pausesOn(platform)) {
    try {
      return await act();
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
    await pause(ms);
  }
  return act();
}

/** Like {@link retryWhileBusy}, but blocks the thread between attempts. */
export function retryWhileBusySync<Value>(
  act: () => Value,
  platform: NodeJS.Platform = process.platform,
): Value {
  const neverNotified = new Int32Array(new SharedArrayBuffer(4));
  for (const ms of pausesOn(platform)) {
    try {
      return act();
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
    Atomics.wait(neverNotified, 0, 0, ms);
  }
  return act();
}

function pausesOn(platform: NodeJS.Platform): readonly number[] {
  return platform === 'win32' ? PAUSES_MS : [];
}

function isBusy(error: unknown): boolean {
  return BUSY_CODES.has((error as NodeJS.ErrnoException).code);
}
