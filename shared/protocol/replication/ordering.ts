/**
 * What a peer remembers while messages get into an order: their places in a provisional run, which of them wait
 * for their author's previous message, and what the disk was asked about them. Only this file changes it. What
 * becomes of a message is decided in submission.ts.
 */
import { Allowance } from '../../token-bucket.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { nextRequest, read } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { State } from '../state.ts';
import type { Entry, Message, MessageId, PeerId, Seq } from '../types.ts';

/** At most so many messages wait for a predecessor. More are dropped, and their authors submit them again. */
const HELD_MAX = 20_000;
/** The same in bytes of bodies. */
const HELD_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Bytes that all peers without a vote together may submit, in a second and at once. What is more is dropped, and
 * honest authors submit it again. Otherwise everybody's messages would wait behind those of somebody with an old
 * invite.
 */
const STRANGERS = { aSecond: 1024 * 1024, most: 2 * 1024 * 1024 };
/** A short message costs the group more than its bytes. It counts as so many: 128 short ones a second. */
const STRANGERS_MESSAGE_BYTES_MIN = 8 * 1024;
/**
 * The same for each of them alone, when others have used up what there is for all: a short message a second, and four at
 * once. So nobody who writes much can silence a newcomer.
 */
const STRANGER = { aSecond: STRANGERS_MESSAGE_BYTES_MIN, most: 4 * STRANGERS_MESSAGE_BYTES_MIN };

/** A message on its way into an order, and where it came from. */
export interface Submission {
  readonly message: Message;
  readonly from: PeerId;
  /** Place given by the provisional leader that sent it; null for one that asks for a place. */
  readonly n: number | null;
}

/** Why the disk is asked which ids it holds. */
export type Question =
  | { readonly kind: 'submissions'; readonly submissions: readonly Submission[] }
  | { readonly kind: 'offer'; readonly from: PeerId; readonly ids: readonly MessageId[] };

export interface Ordering {
  /** Places in the present provisional run, of all that is not final, in order at the leader of the run. */
  readonly places: Map<MessageId, number>;
  /** Messages that wait for their predecessor, by its id. */
  readonly held: Map<MessageId, Submission[]>;
  /** The ids of the messages that wait. */
  readonly heldIds: Set<MessageId>;
  /** Bytes of their bodies. */
  heldBytes: number;
  /** Questions that the disk has not answered. The answer knows nothing of entries after `since`. */
  readonly lookups: Map<number, { since: Seq; readonly question: Question }>;
  /** Peers for whom a final message is being read, by the number of the question to the disk: one at a time for each. */
  readonly reading: Map<number, PeerId>;
  /** What peers without a vote may submit together. */
  readonly strangers: Allowance;
  /** When everything that waits is offered to the leader again. */
  resubmitAt: number;
}

/** What peers without a vote may submit together, from the start of a process on. */
export function allowanceForStrangers(): Allowance {
  return new Allowance(STRANGERS, 0);
}

/** Messages of a peer without a vote have come; false if there were too many lately. */
export function hasRoomForStrangers(
  s: State,
  peer: PeerState,
  messages: readonly Message[],
): boolean {
  const bytes = messages.reduce(
    (sum, { body }) => sum + Math.max(framedBytes(body), STRANGERS_MESSAGE_BYTES_MIN),
    0,
  );
  const { strangers } = s.ordering as Ordering;
  if (strangers.left(s.now) > 0) {
    strangers.take(bytes);
    return true;
  }
  // Others have used up what there is for all. Somebody who writes like a person is heard all the same.
  peer.allowance ??= new Allowance(STRANGER, s.now);
  if (peer.allowance.left(s.now) < bytes) return false;
  peer.allowance.take(bytes);
  return true;
}

/** A message has its place in the present provisional run. */
export function setPlace(s: State, id: MessageId, n: number): void {
  (s.ordering as Ordering).places.set(id, n);
}

/** The provisional run is over, and its places mean nothing any more. */
export function forgetPlaces(s: State): void {
  (s.ordering as Ordering).places.clear();
}

/** These entries are final, and need no provisional place. */
export function forgetPlacesOf(s: State, entries: readonly Entry[]): void {
  const { places } = s.ordering as Ordering;
  if (places.size > 0) for (const { id } of entries) places.delete(id);
}

/** Keeps a message until its predecessor is here; false if there is no room, or it is kept already. */
export function hold(s: State, sub: Submission, after: MessageId): boolean {
  const ordering = s.ordering as Ordering;
  const { held, heldIds } = ordering;
  const { id, body } = sub.message;
  if (heldIds.size >= HELD_MAX || heldIds.has(id)) return false;
  if (ordering.heldBytes + body.length > HELD_BYTES_MAX) return false;
  heldIds.add(id);
  ordering.heldBytes += body.length;
  const waiting = held.get(after);
  if (waiting !== undefined) waiting.push(sub);
  else held.set(after, [sub]);
  return true;
}

/** Hands out the messages that waited for this one. */
export function release(s: State, id: MessageId): readonly Submission[] {
  const ordering = s.ordering as Ordering;
  const { held, heldIds } = ordering;
  const waiting = held.get(id);
  if (waiting === undefined) return [];
  held.delete(id);
  for (const { message } of waiting) {
    heldIds.delete(message.id);
    ordering.heldBytes -= message.body.length;
  }
  return waiting;
}

/** Forgets all messages that wait for a predecessor, and the places that messages came with. */
export function forgetHeld(s: State): void {
  const ordering = s.ordering as Ordering;
  const { held, heldIds, lookups } = ordering;
  held.clear();
  heldIds.clear();
  ordering.heldBytes = 0;
  // A message that the disk is asked about may come with a place, which means nothing in the next run (V5).
  for (const [request, { since, question }] of lookups) {
    if (question.kind !== 'submissions') continue;
    const submissions = question.submissions.map((each) => ({ ...each, n: null }));
    lookups.set(request, { since, question: { kind: 'submissions', submissions } });
  }
}

/** Reads a final message for a peer, if nothing else is being read for it. */
export function readMessage(s: State, message: MessageId, to: PeerId): void {
  const { reading } = s.ordering as Ordering;
  if ([...reading.values()].includes(to)) return;
  const request = nextRequest(s);
  reading.set(request, to);
  const range = { from: 1, to: s.mark, bytesMax: s.config.batchBytes };
  read(s, { kind: 'read-entries', request, ...range, only: { message } });
}

/** The disk has answered: the peer for whom it was asked for a message. Undefined if it was for nobody. */
export function takeReader(s: State, request: number): PeerId | undefined {
  const { reading } = s.ordering as Ordering;
  const to = reading.get(request);
  reading.delete(request);
  return to;
}

/** Asks the disk which of these ids it holds. */
export function lookUp(s: State, ids: readonly MessageId[], question: Question): void {
  const request = nextRequest(s);
  (s.ordering as Ordering).lookups.set(request, { since: s.log.last.seq, question });
  read(s, { kind: 'find-ids', request, ids });
}

/** The disk has answered: what it was asked for. Undefined if nobody waits for this answer. */
export function takeQuestion(s: State, request: number): Question | undefined {
  const { lookups } = s.ordering as Ordering;
  const lookup = lookups.get(request);
  lookups.delete(request);
  return lookup?.question;
}

/** Entries after this seq are cut: the disk was asked before it knew what replaces them (V6). */
export function forgetLookedUp(s: State, after: Seq): void {
  const { lookups } = s.ordering as Ordering;
  for (const lookup of lookups.values()) lookup.since = Math.min(lookup.since, after);
}

/** The last seq that every unanswered question knows of: memory must keep all entries after it (V6). */
export function lookupFloor(s: State): Seq {
  let floor = Infinity;
  for (const { since } of s.ordering.lookups.values()) floor = Math.min(floor, since);
  return floor;
}

/** Everything that waits is offered to the leader again at the next tick. */
export function resubmitSoon(s: State): void {
  (s.ordering as Ordering).resubmitAt = s.now;
}

/** It is offered now: the next time is a while away. */
export function resubmitLater(s: State): void {
  (s.ordering as Ordering).resubmitAt = s.now + s.config.resubmitMs;
}
