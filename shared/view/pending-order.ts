/** The order in which the messages that are not final are shown. Pure. */
import type { PeerKey } from '../model.ts';
import type { PendingMessage } from './pending-message.ts';
import type { PeerStatus } from '../status/peer.ts';
import { orderDecodedBacklog } from './backlog-order.ts';

/**
 * `position` sorts by provisional position. `backlog` is the order of shared/view/backlog-order.ts, which needs
 * `self`: a message with a timestamp far in the future still sorts before the user's next own message.
 */
export type PendingOrder =
  | { readonly kind: 'position' }
  | { readonly kind: 'backlog'; readonly self: PeerKey };

export const BY_POSITION: PendingOrder = { kind: 'position' };

/** With a mailbox, pending messages are sorted as a backlog, because disconnected peers each assign their own provisional positions, which disagree. */
export function pendingOrderOf(status: Pick<PeerStatus, 'key' | 'mailbox'> | null): PendingOrder {
  return status?.mailbox === undefined ? BY_POSITION : { kind: 'backlog', self: status.key };
}

/**
 * Sorts pending messages for display. `messages` must be in arrival order, or be an earlier result with the new
 * arrivals appended. In `position` order, detached messages come first, since they are final elsewhere, and messages
 * without a position come last.
 */
export function orderPending(
  messages: readonly PendingMessage[],
  order: PendingOrder,
): readonly PendingMessage[] {
  if (order.kind === 'backlog') return orderDecodedBacklog(messages, { ...order, now: Infinity });
  const position = ({ isDetached, provisionalSeq }: PendingMessage): number =>
    isDetached === true ? 0 : (provisionalSeq ?? Number.MAX_SAFE_INTEGER);
  return messages.toSorted((a, b) => position(a) - position(b));
}
