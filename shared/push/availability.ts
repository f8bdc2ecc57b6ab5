/** Computes when a group's messages can trigger a push notification on a browser peer whose tab is closed. Pure. */
import { isCurrentMember } from '../model.ts';
import type { PeerStatus } from '../status/peer.ts';

export type PushAvailability = 'always' | 'while-computer-on' | 'never';

/** `status` is the browser peer's own. It is null during a join by mail: the members are unknown then, and may include a computer. */
export function pushAvailabilityOf(
  status: Pick<PeerStatus, 'mailbox' | 'members' | 'key'> | null,
  hasForwarder: boolean,
): PushAvailability {
  const isJoining = status === null || status.mailbox?.state === 'joining';
  if (!isJoining && status.mailbox?.state !== 'on') return 'never';
  if (hasForwarder) return 'always';
  if (isJoining) return 'while-computer-on';
  const hasComputer = status.members
    .filter(isCurrentMember)
    .some(({ key, learner }) => key !== status.key && learner !== true);
  return hasComputer ? 'while-computer-on' : 'never';
}
