/** The grace period of invites, for join requests that travel by mail. */
import { isInviteUsable } from '../model.ts';
import { DAY_MS } from '../util/durations.ts';

/** A join request that waits in the mailbox is still admitted for this long after its invite has ended. */
export const INVITE_GRACE_MS = 3 * DAY_MS;

/** Whether an invite is usable, or has ended within the grace. */
export function isUsableWithinGrace(
  invite: Parameters<typeof isInviteUsable>[0],
  now: number,
): boolean {
  return isInviteUsable(invite, now - INVITE_GRACE_MS);
}
