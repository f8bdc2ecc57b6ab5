/** The worker of a reloaded page may hold its OPFS files a little longer than its page held the lock. */
import { sleep } from '../../../../main/util/clock.ts';

const TRIES = 25;
const PAUSE_MS = 200;

/** Repeats `open` while another worker holds the files. `attempt` counts from 1. */
export async function onceReleased<Opened>(
  open: (attempt: number) => Promise<Opened>,
): Promise<Opened> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await open(attempt);
    } catch (error) {
      const isHeld = /^(NoModificationAllowed|InvalidState)Error$/.test((error as Error).name);
      if (!isHeld || attempt === TRIES) throw error;
    }
    await sleep(PAUSE_MS);
  }
}
