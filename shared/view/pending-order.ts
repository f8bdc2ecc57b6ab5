/** The order in which the messages that are not final are shown. Pure. */
import { orderDecodedBacklog } from '../mailbox/backlog-order.ts';
import type { PeerStatus, PeerKey, PendingMessage } from '../model.ts';

/** `backlog` is the order of backlog-order.ts. It needs the user, whose messages bound the times of those before them. */
export type PendingOrder =
  | { readonly kind: 'position' }
  | { readonly kind: 'backlog'; readonly self: PeerKey };

export const BY_POSITION: PendingOrder = { kind: 'position' };

/** Members who write by mail share no provisional leader, so positions would differ from screen to screen. */
export function pendingOrderOf(status: Pick<PeerStatus, 'key' | 'mailbox'> | null): PendingOrder {
  return status?.mailbox === undefined ? BY_POSITION : { kind: 'backlog', self: status.key };
}

/**
 * `messages` are in arrival order, or are an earlier result with the new arrivals behind it. By position, detached messages come
 * first, since they are final elsewhere, and those without a position last.
 */
export function orderPending(
  messages: readonly PendingMessage[],
  order: PendingOrder,
): readonly PendingMessage[] {
  if (order.kind === 'backlog') return orderDecodedBacklog(messages, { ...order, now: Infinity });
  const position = ({ isDetached, n }: PendingMessage): number =>
    isDetached === true ? 0 : (n ?? Number.MAX_SAFE_INTEGER);
  return messages.toSorted((a, b) => position(a) - position(b));
}
