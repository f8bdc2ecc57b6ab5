/**
 * Renaming and removing files that another program holds for a moment, as virus scanners, backups and the search of Windows
 * do with new ones. Windows refuses meanwhile. Other systems refuse only for good.
 */
import { setTimeout as pause } from 'node:timers/promises';

/** What Windows says of a file that another program has open. */
const HELD: ReadonlySet<unknown> = new Set(['EPERM', 'EBUSY', 'EACCES']);
/** Pauses between the tries, milliseconds. */
const PAUSES_MS = [10, 20, 50, 100, 200];

/** Does this as soon as Windows lets it. Throws what the system says in the end. */
export async function retryWhileBusy<Value>(
  act: () => Promise<Value>,
  platform: NodeJS.Platform = process.platform,
): Promise<Value> {
  for (const ms of pausesOn(platform)) {
    try {
      return await act();
    } catch (error) {
      if (!isHeld(error)) throw error;
    }
    await pause(ms);
  }
  return act();
}

/** The same for what must be done when this returns. Nothing else happens in this thread meanwhile. */
export function retryWhileBusySync<Value>(
  act: () => Value,
  platform: NodeJS.Platform = process.platform,
): Value {
  const nobodyWakes = new Int32Array(new SharedArrayBuffer(4));
  for (const ms of pausesOn(platform)) {
    try {
      return act();
    } catch (error) {
      if (!isHeld(error)) throw error;
    }
    Atomics.wait(nobodyWakes, 0, 0, ms);
  }
  return act();
}

function pausesOn(platform: NodeJS.Platform): readonly number[] {
  return platform === 'win32' ? PAUSES_MS : [];
}

function isHeld(error: unknown): boolean {
  return HELD.has((error as NodeJS.ErrnoException).code);
}
