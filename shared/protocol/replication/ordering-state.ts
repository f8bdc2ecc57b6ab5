/**
 * Bookkeeping for ordering messages: positions in the provisional run, messages deferred until their author's previous
 * message arrives, outstanding disk lookups, and rate limits for strangers. Only this file changes that state;
 * order-messages.ts decides what happens to a message.
 */
import { TokenBucket } from '../../util/token-bucket.ts';
import { nextRequest, read } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { ReplicaState } from '../state.ts';
import type { Entry, Message, MessageId, PeerId, Seq } from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';

/** Limit on messages deferred for a predecessor. Excess messages are dropped, and their authors resubmit them. */
const DEFERRED_MAX = 20_000;
/** The same limit in payload bytes. */
const DEFERRED_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Token bucket shared by all strangers: bytes per second, and burst size. Excess messages are dropped, and honest
 * authors resubmit them. Without it, the holder of an old invite could delay all other messages.
 */
const SHARED_STRANGER_BUCKET = { rate: 1024 * 1024, capacity: 2 * 1024 * 1024 };
/** Minimum cost of a message in the bucket, since a short one costs more than its bytes: 128 messages per second. */
const STRANGERS_MESSAGE_BYTES_MIN = 8 * 1024;
/**
 * Per-peer token bucket for when the shared one is empty: one short message per second, bursts of four. It keeps a
 * flooding peer from starving a joining one.
 */
const PER_STRANGER_BUCKET = {
  rate: STRANGERS_MESSAGE_BYTES_MIN,
  capacity: 4 * STRANGERS_MESSAGE_BYTES_MIN,
};

/** A message to be ordered, and the peer that sent it. */
export interface MessageToOrder {
  readonly message: Message;
  readonly from: PeerId;
  /** Position assigned by the provisional leader that sent it; null if it has none yet. */
  readonly provisionalSeq: number | null;
}

/** The purpose of a `find-ids` disk read. */
export type IdLookup =
  | { readonly kind: 'submissions'; readonly submissions: readonly MessageToOrder[] }
  | { readonly kind: 'mail'; readonly messages: readonly Message[] }
  | { readonly kind: 'offer'; readonly from: PeerId; readonly ids: readonly MessageId[] };

export interface Ordering {
  /**
   * The position in the current provisional run of each message that is not final. At the run's leader, the map
   * iterates in that order.
   */
  readonly positions: Map<MessageId, number>;
  /** Messages deferred until their predecessor arrives, by the predecessor's id. */
  readonly deferred: Map<MessageId, MessageToOrder[]>;
  /** Ids of the deferred messages. */
  readonly deferredIds: Set<MessageId>;
  /** Payload bytes of the deferred messages. */
  deferredBytes: number;
  /** Outstanding disk lookups. The result does not cover entries after `since`. */
  readonly lookups: Map<number, { since: Seq; readonly purpose: IdLookup }>;
  /** Peers for which a final message is being read, by request number; at most one read per peer. */
  readonly messageReads: Map<number, PeerId>;
  /** The token bucket shared by all strangers. Learners and former voters are exempt. */
  readonly strangerBucket: TokenBucket;
  /** When the resubmission timer was started; null if a resubmission is due at the next tick. */
  resubmittedAt: number | null;
}

/** Creates the token bucket shared by all strangers. */
export function createStrangerBucket(): TokenBucket {
  return new TokenBucket(SHARED_STRANGER_BUCKET, 0);
}

/** Charges a stranger's messages to the rate limit; false if they exceed it. */
export function takeStrangerTokens(
  s: ReplicaState,
  peer: PeerState,
  messages: readonly Message[],
): boolean {
  const bytes = messages.reduce(
    (sum, { body }) => sum + Math.max(framedBytes(body), STRANGERS_MESSAGE_BYTES_MIN),
    0,
  );
  const { strangerBucket } = s.ordering as Ordering;
  if (strangerBucket.left(s.now) > 0) {
    strangerBucket.take(bytes);
    return true;
  }
  // The shared bucket is empty. The per-peer bucket still admits messages at human typing speed.
  peer.allowance ??= new TokenBucket(PER_STRANGER_BUCKET, s.now);
  if (peer.allowance.left(s.now) < bytes) return false;
  peer.allowance.take(bytes);
  return true;
}

/** Records a message's position in the current provisional run. */
export function setProvisionalPosition(s: ReplicaState, id: MessageId, position: number): void {
  (s.ordering as Ordering).positions.set(id, position);
}

/** Discards all provisional positions at the end of a run. */
export function clearProvisionalPositions(s: ReplicaState): void {
  (s.ordering as Ordering).positions.clear();
}

/** Discards the provisional positions of entries that are now final. */
export function dropProvisionalPositions(s: ReplicaState, entries: readonly Entry[]): void {
  const { positions } = s.ordering as Ordering;
  if (positions.size > 0) for (const { id } of entries) positions.delete(id);
}

/** Defers a message until its predecessor arrives; false if the buffer is full or already has it. */
export function defer(s: ReplicaState, sub: MessageToOrder, after: MessageId): boolean {
  const ordering = s.ordering as Ordering;
  const { deferred, deferredIds } = ordering;
  const { id, body } = sub.message;
  if (deferredIds.size >= DEFERRED_MAX || deferredIds.has(id)) return false;
  if (ordering.deferredBytes + body.length > DEFERRED_BYTES_MAX) return false;
  deferredIds.add(id);
  ordering.deferredBytes += body.length;
  const waiting = deferred.get(after);
  if (waiting !== undefined) waiting.push(sub);
  else deferred.set(after, [sub]);
  return true;
}

/** Removes and returns the messages deferred for this predecessor. */
export function takeDeferredAfter(s: ReplicaState, id: MessageId): readonly MessageToOrder[] {
  const ordering = s.ordering as Ordering;
  const { deferred, deferredIds } = ordering;
  const waiting = deferred.get(id);
  if (waiting === undefined) return [];
  deferred.delete(id);
  for (const { message } of waiting) {
    deferredIds.delete(message.id);
    ordering.deferredBytes -= message.body.length;
  }
  return waiting;
}

/** Drops all deferred messages, and the provisional positions of messages in outstanding lookups. */
export function forgetDeferred(s: ReplicaState): void {
  const ordering = s.ordering as Ordering;
  const { deferred, deferredIds, lookups } = ordering;
  deferred.clear();
  deferredIds.clear();
  ordering.deferredBytes = 0;
  // A message being looked up may carry a position, which is invalid in the next run (V5).
  for (const [request, { since, purpose }] of lookups) {
    if (purpose.kind !== 'submissions') continue;
    const submissions = purpose.submissions.map((each) => ({ ...each, provisionalSeq: null }));
    lookups.set(request, { since, purpose: { kind: 'submissions', submissions } });
  }
}

/** Reads a final message for a peer, if nothing else is being read for it. */
export function readMessage(s: ReplicaState, message: MessageId, to: PeerId): void {
  const { messageReads } = s.ordering as Ordering;
  if ([...messageReads.values()].includes(to)) return;
  const request = nextRequest(s);
  messageReads.set(request, to);
  const range = { from: 1, to: s.commitIndex, bytesMax: s.config.batchBytes };
  read(s, { kind: 'read-entries', request, ...range, only: { message } });
}

/** Completes a message read and returns the peer that it was for; undefined for an unknown request. */
export function takeMessageRequester(s: ReplicaState, request: number): PeerId | undefined {
  const { messageReads } = s.ordering as Ordering;
  const to = messageReads.get(request);
  messageReads.delete(request);
  return to;
}

/** Queues a disk lookup of which of these ids are in the stored log. */
export function lookUp(s: ReplicaState, ids: readonly MessageId[], purpose: IdLookup): void {
  const request = nextRequest(s);
  (s.ordering as Ordering).lookups.set(request, { since: s.log.last.seq, purpose });
  read(s, { kind: 'find-ids', request, ids });
}

/** Completes a lookup and returns its purpose; undefined for an unknown request. */
export function takeIdLookup(s: ReplicaState, request: number): IdLookup | undefined {
  const { lookups } = s.ordering as Ordering;
  const lookup = lookups.get(request);
  lookups.delete(request);
  return lookup?.purpose;
}

/** After a truncation, marks outstanding lookups as not covering the replacement entries after this seq (V6). */
export function invalidateLookupsAfter(s: ReplicaState, after: Seq): void {
  const { lookups } = s.ordering as Ordering;
  for (const lookup of lookups.values()) lookup.since = Math.min(lookup.since, after);
}

/** The last seq covered by every outstanding lookup; all later entries must stay in memory (V6). */
export function lookupFloor(s: ReplicaState): Seq {
  let floor = Infinity;
  for (const { since } of s.ordering.lookups.values()) floor = Math.min(floor, since);
  return floor;
}

/** Schedules a resubmission of the pending messages for the next tick. */
export function resubmitSoon(s: ReplicaState): void {
  (s.ordering as Ordering).resubmittedAt = null;
}

/** Restarts the resubmission timer. */
export function resubmitLater(s: ReplicaState): void {
  (s.ordering as Ordering).resubmittedAt = s.now;
}
