/**
 * Gives messages a position in the log or in the provisional order.
 *
 * The leader deduplicates by id, and orders a message only after the author's previous one (`after`). So each author's
 * order holds on every path, and a peer that holds a message also holds its predecessors (V1). Ids evicted from memory
 * are looked up on disk.
 */
import { broadcastPosition, emit, send, write } from '../output.ts';
import type { Leading, LeadingProvisionally } from '../roles.ts';
import type { ReplicaState } from '../state.ts';
import { type Entry, type Message, type MessageId, messageOf } from '../types.ts';
import { appendAsLeader } from './append.ts';
import {
  type MessageToOrder,
  defer,
  lookUp,
  takeDeferredAfter,
  setProvisionalPosition,
} from './ordering-state.ts';

/** Messages in the log above the commit index. */
export function uncommittedMessages({ log, commitIndex }: ReplicaState): readonly Message[] {
  const entries = log.slice(commitIndex + 1, log.last.seq);
  return entries.filter(({ kind }) => kind === 'message').map(messageOf);
}

/**
 * A new leader first orders the messages that it holds. A provisional leader includes its uncommitted log entries,
 * which no other connected peer may have.
 */
export function orderOwnBacklog(s: ReplicaState): void {
  const uncommitted = s.role.kind === 'leading-provisionally' ? uncommittedMessages(s) : [];
  if (s.orderBacklog !== undefined) {
    // Ordered without disk lookups, whose results could change this order. None is needed: this peer holds the predecessors (I11).
    const backlog = [...uncommitted, ...s.orderBacklog([...s.pending.sendable()])];
    for (const message of backlog) orderOrDefer(s, message);
    return;
  }
  const held = [...uncommitted, ...s.pending.sendable()];
  if (held.length === 0) return;
  orderSubmissions(
    s,
    held.map((message) => ({ message, from: s.self.id, provisionalSeq: null })),
  );
}

/** True if the message is final and still in memory. */
export function isFinal({ log, commitIndex }: ReplicaState, id: MessageId): boolean {
  return (log.seqOf(id) ?? Infinity) <= commitIndex;
}

/** Whether a message is a duplicate, can be ordered now, lacks its predecessor, or needs a disk lookup. */
type Orderability = 'ordered' | 'orderable' | 'lacks-predecessor' | 'unknown';

/**
 * Classifies a message from memory alone. Fast path: if `after` is the author's last message in the log, the message
 * must be new, because a duplicate would come later in the log.
 */
export function orderabilityOf(s: ReplicaState, message: Message): Orderability {
  const { log } = s;
  const { id, author, after } = message;
  // Without a quorum, an uncommitted log entry also gets a provisional position. All its predecessors are here.
  if (log.has(id)) return s.role.kind === 'leading' || isFinal(s, id) ? 'ordered' : 'orderable';
  if (after === log.headOf(author) || (after !== null && log.has(after))) return 'orderable';
  if (after !== null && isPredecessorOrdered(s, after)) return 'orderable';
  if (log.first !== 1) return 'unknown';
  return after === null ? 'orderable' : 'lacks-predecessor';
}

/**
 * True if this predecessor, which is not in the log, lets its author's next message be ordered. An established leader
 * needs it in the log, a provisional leader needs it to have a position, and a follower only has to hold it.
 */
function isPredecessorOrdered({ role, pending, ordering }: ReplicaState, id: MessageId): boolean {
  if (role.kind === 'leading') return false;
  return role.kind === 'leading-provisionally' ? ordering.positions.has(id) : pending.has(id);
}

/** Orders the submissions in sequence, as far as their predecessors allow. */
export function orderSubmissions(s: ReplicaState, submissions: readonly MessageToOrder[]): void {
  const work = [...submissions].reverse();
  const unknown: MessageToOrder[] = [];
  for (let sub = work.pop(); sub !== undefined; sub = work.pop()) {
    switch (orderabilityOf(s, sub.message)) {
      case 'ordered':
        break;
      case 'orderable':
        orderByRole(s, sub);
        work.push(...takeDeferredAfter(s, sub.message.id));
        break;
      case 'lacks-predecessor':
        waitForPredecessor(s, sub);
        break;
      case 'unknown':
        unknown.push(sub);
        break;
    }
  }
  if (unknown.length > 0) lookUpSubmissions(s, unknown);
}

function lookUpSubmissions(s: ReplicaState, submissions: readonly MessageToOrder[]): void {
  const ids = new Set<MessageId>();
  for (const { message } of submissions) {
    ids.add(message.id);
    if (message.after !== null) ids.add(message.after);
  }
  lookUp(s, [...ids], { kind: 'submissions', submissions });
}

/** Orders the message now, or defers it if its predecessor is here but not ordered yet. */
export function orderOrDefer(s: ReplicaState, message: Message): void {
  const { id, after } = message;
  const sub = { message, from: s.self.id, provisionalSeq: null };
  if (after !== null && s.pending.has(after) && !isPredecessorOrdered(s, after)) {
    defer(s, sub, after);
    return;
  }
  orderByRole(s, sub);
  orderSubmissions(s, takeDeferredAfter(s, id));
}

/** Defers a message until its predecessor arrives, and requests the predecessor. */
export function waitForPredecessor(s: ReplicaState, sub: MessageToOrder): void {
  const { after } = sub.message;
  const { kind } = s.role;
  if (after === null || kind === 'leaderless' || kind === 'following') return;
  if (!defer(s, sub, after)) return;
  // No request is needed if the predecessor is itself deferred or already requested.
  if (sub.from === s.self.id || s.ordering.deferredIds.has(after) || s.missingMessages.has(after))
    return;
  send(s, sub.from, { kind: 'want', ids: [after] });
}

/** Retries the deferred messages whose predecessors have arrived by catch-up. */
export function orderDeferredFor(s: ReplicaState, entries: readonly Entry[]): void {
  for (const { id } of entries) {
    const waiting = takeDeferredAfter(s, id);
    if (waiting.length > 0) orderSubmissions(s, waiting);
  }
}

/** Orders a message according to the current role. */
export function orderByRole(s: ReplicaState, sub: MessageToOrder): void {
  const { role } = s;
  const { message } = sub;
  if (role.kind === 'leading') appendMessage(s, role, message);
  else if (role.kind === 'leading-provisionally') orderProvisionally(s, role, message);
  else if (role.kind === 'following-provisionally') keepPending(s, message, sub.provisionalSeq);
}

function appendMessage(s: ReplicaState, role: Leading, message: Message): void {
  const { id, author, after, sentAt, body } = message;
  appendAsLeader(s, role, { kind: 'message', id, author, after, sentAt, body });
}

function orderProvisionally(s: ReplicaState, role: LeadingProvisionally, message: Message): void {
  if (s.ordering.positions.has(message.id)) return;
  const provisionalSeq = role.next;
  role.next += 1;
  keepPending(s, message, provisionalSeq);
  // If the burst exceeds the send window, offer the whole run to all followers instead.
  if (!broadcastPosition(s, role.run, provisionalSeq, message)) {
    for (const peer of s.peers.values()) peer.offeredRun = null;
  }
}

export function keepPending(
  s: ReplicaState,
  message: Message,
  provisionalSeq: number | null,
): void {
  if (!s.pending.has(message.id) && !s.log.has(message.id)) {
    s.pending.add(message, true);
    write(s, { kind: 'add-pending', messages: [message], at: 'back' });
  }
  if (provisionalSeq === null) return;
  setProvisionalPosition(s, message.id, provisionalSeq);
  emit(s, { kind: 'provisional', message, provisionalSeq });
}
