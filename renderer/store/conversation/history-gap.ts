/**
 * Detects whether messages may be missing around the detached ones, which are kept outside the log until their authors' earlier
 * records arrive. It looks for breaks in the chain of each record's `after` link to its predecessor. Pure.
 */
import { type PeerKey, signerOf } from '../../../shared/model.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';

/**
 * True if messages may be missing: a detached record lacks its predecessor. A welcome (main/peer/mailbox/joining/welcome.ts) may omit
 * a picture's reduced copy, so one missing record after a picture is not a missing message.
 */
export function mayLackMessages(pending: readonly PendingMessage[]): boolean {
  const pendingIds = new Set(pending.map(({ id }) => id));
  const devicesAllowedOneBreak = new Set<PeerKey>();
  for (const message of pending) {
    const { after, isDetached, payload } = message;
    if (isDetached !== true) continue;
    const isBroken = after !== null && !pendingIds.has(after ?? '');
    if (isBroken && !devicesAllowedOneBreak.delete(signerOf(message))) return true;
    if (payload.kind === 'text' && payload.file?.media === 'picture')
      devicesAllowedOneBreak.add(signerOf(message));
  }
  return false;
}
