/** Tells a newcomer's browser from a member's, without the worker. */
import { hasJoined } from '../../../../renderer/store/site-storage.ts';
import type { Retention } from '../../../../shared/ipc/capabilities.ts';

/**
 * The retention that the worker will probably choose for a browser that has stored nothing; null if it has stored something. A wrong
 * guess does no harm, since the worker's screen replaces the guessed one.
 */
export async function retentionOfNewcomer(): Promise<Retention | null> {
  if (hasJoined()) return null;
  try {
    const { done } = await (await navigator.storage.getDirectory()).keys().next();
    return done === true ? 'everything' : null;
  } catch {
    return 'membership';
  }
}
