/** Retries for opening storage that is briefly unavailable. */
import { sleep } from '../../../../main/util/clock.ts';

const PAUSE_MS = 200;
const TRIES_WHILE_HELD = 25;

/** Calls `open` up to `tries` times, while it fails with a transient error. `attempt` counts from 1. */
export async function retry<Opened>(
  tries: number,
  isTransient: (error: unknown) => boolean,
  open: (attempt: number) => Promise<Opened>,
): Promise<Opened> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await open(attempt);
    } catch (error) {
      if (!isTransient(error) || attempt === tries) throw error;
    }
    await sleep(PAUSE_MS);
  }
}

/** Another worker, such as a frozen tab's, does not release the OPFS files. */
export class StorageHeldError extends Error {
  override readonly name = 'StorageHeldError';
}

function isHeld(error: unknown): boolean {
  return /^(NoModificationAllowed|InvalidState)Error$/.test((error as Error).name);
}

/** Retries while another worker holds the OPFS files: after a reload, the old worker may briefly outlive its page's tab lock. */
export function retryWhileLocked<Opened>(
  open: (attempt: number) => Promise<Opened>,
): Promise<Opened> {
  return retry(TRIES_WHILE_HELD, isHeld, open).catch((cause: unknown) => {
    throw isHeld(cause) ? new StorageHeldError(String(cause), { cause }) : cause;
  });
}
