/** OFFER and WANT: a peer announces messages by id, and the receiver requests those that it lacks. */
import { isFinalLearner } from '../membership/learners.ts';
import { type PendingOffer, type Want, sameRun } from '../frames.ts';
import { send } from '../output.ts';
import { inflowShare, patienceMs } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import type { ReplicaState } from '../state.ts';
import { isKnownVoter } from '../trust.ts';
import {
  type Entry,
  type Message,
  type MessageId,
  type PeerId,
  type Seq,
  messageOf,
} from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { isFinal, orderSubmissions } from './order-messages.ts';
import {
  type MessageToOrder,
  lookUp,
  readMessage,
  takeMessageRequester,
} from './ordering-state.ts';

/** Ids in one OFFER: 16 bytes each, well under a frame. */
const OFFER_IDS_MAX = 8_192;

/**
 * Limit on the ids requested from one stranger. The holder of an old invite could otherwise offer ids without end and
 * deliver one only occasionally.
 */
const STRANGERS_WANTED_MAX = 4_096;

/**
 * If a peer delivers none of its offered messages within this many times `resubmitMs`, they are requested elsewhere.
 */
const WANT_TIMEOUT_FACTOR = 8;

/** Offers that follow each other share a frame. */
export function sendOffer(s: ReplicaState, to: PeerId, ids: readonly MessageId[]): void {
  const last = s.out.sends.at(-1);
  const open = last?.to === to && last.frame.kind === 'offer' ? last.frame.ids : null;
  if (open !== null && open.length + ids.length <= OFFER_IDS_MAX) {
    (open as MessageId[]).push(...ids);
    return;
  }
  for (let i = 0; i < ids.length; i += OFFER_IDS_MAX) {
    send(s, to, { kind: 'offer', ids: ids.slice(i, i + OFFER_IDS_MAX) });
  }
}

/**
 * Offers the whole run to a peer that has started following this provisional leader or has reconnected, so that every
 * follower holds all of it.
 */
export function offerRun(s: ReplicaState, peer: PeerState): void {
  const { role } = s;
  if (role.kind !== 'leading-provisionally') return;
  const run = peer.heartbeat?.run ?? null;
  if (run === null || !sameRun(run, role.run)) {
    // A peer that returns to this run has discarded its positions and missed the messages since.
    peer.offeredRun = null;
    return;
  }
  if (peer.offeredRun === role.run) return;
  peer.offeredRun = role.run;
  sendOffer(s, peer.id, [...s.ordering.positions.keys()]);
}

/** OFFER: requests the messages that are neither here nor already requested. */
export function onOffer(s: ReplicaState, from: PeerId, offer: PendingOffer): void {
  const { role } = s;
  s.missingMessages.expire(
    s.now - WANT_TIMEOUT_FACTOR * Math.max(s.config.resubmitMs, patienceMs(s)),
  );
  // The last WANT has reached the sender (T3), and replies precede later offers. So it no longer has the
  // requested messages.
  const confirmedAt = s.peers.get(from)?.delay.confirmedAt ?? s.now;
  s.missingMessages.dropIfSilent(from, Math.min(confirmedAt, s.now - s.config.resubmitMs));
  if (role.kind === 'following-provisionally') {
    // Request even messages that are already here if they lack a position: the provisional leader sends both together.
    const lacks = (id: MessageId): boolean => !s.ordering.positions.has(id) && !isFinal(s, id);
    if (role.leader === from) ask(s, from, offer.ids.filter(lacks));
    return;
  }
  if (role.kind !== 'leading' && role.kind !== 'leading-provisionally') return;
  const unknown: MessageId[] = [];
  const alreadyHere: MessageToOrder[] = [];
  for (const id of offer.ids) {
    const message = s.pending.isSendable(id) ? s.pending.get(id) : undefined;
    if (message !== undefined) alreadyHere.push({ message, from: s.self.id, provisionalSeq: null });
    else if (!s.log.has(id) && !s.missingMessages.has(id)) unknown.push(id);
  }
  if (alreadyHere.length > 0) orderSubmissions(s, alreadyHere);
  if (unknown.length === 0) return;
  // Registered before the lookup, so that the same offer from other peers is not looked up too.
  const ids = s.missingMessages.add(from, unknown, s.now, wantLimitOf(s, from));
  if (s.log.first === 1) sendWant(s, from);
  else if (ids.length > 0) lookUp(s, ids, { kind: 'offer', from, ids });
}

/** The limit on ids requested from this peer. */
function wantLimitOf(s: ReplicaState, id: PeerId): number {
  const peer = s.peers.get(id);
  return peer === undefined || isStranger(s, peer) ? STRANGERS_WANTED_MAX : Infinity;
}

/** The peer is in no voter set known here, and is not a learner (L3). */
export function isStranger(s: ReplicaState, peer: PeerState): boolean {
  return !isKnownVoter(s, peer) && !isFinalLearner(s, peer.key);
}

/** Cancels the requests to a peer whose connection has closed or been replaced. */
export function cancelWants(s: ReplicaState, peer: PeerId): void {
  s.missingMessages.drop(peer);
}

function ask(s: ReplicaState, from: PeerId, ids: readonly MessageId[]): void {
  s.missingMessages.add(from, ids, s.now);
  sendWant(s, from);
}

/** After messages arrive, requests the next ones that the same peer offered. */
export function requestNext(s: ReplicaState, from: PeerId, messages: readonly Message[]): void {
  const ids = messages.map(({ id }) => id);
  s.missingMessages.received(from, ids);
  sendWant(s, from);
}

/** A peer gets its share of the inflow, or half of it all while the others leave that unused (T12). */
export function sendWant(s: ReplicaState, to: PeerId): void {
  const { batchEntries, inflowMessages } = s.config;
  const unused = Math.floor(inflowMessages / 2) - s.missingMessages.askedCount;
  const count = Math.min(batchEntries, Math.max(inflowShare(s), unused));
  const ids = s.missingMessages.next(to, count, s.now);
  if (ids.length > 0) send(s, to, { kind: 'want', ids });
}

/**
 * WANT: replies with one frame of the requested messages, in order, from the pending queue or the uncommitted log; the
 * requester asks again for more. A provisional leader includes their positions. Final messages are left to catch-up,
 * unless the requester does not know this peer as a voter and so would not trust its history.
 */
export function onWant(s: ReplicaState, from: PeerId, want: Want): void {
  const run = s.role.kind === 'leading-provisionally' ? s.role.run : null;
  const isStrangerToRequester = s.peers.get(from)?.heartbeat?.knowsYou === false;
  const aboveSeq = isStrangerToRequester ? 0 : s.commitIndex;
  const messages: Message[] = [];
  let bytes = 0;
  let first: number | null = null;
  for (const id of want.ids) {
    const message = findMessage(s, id, aboveSeq);
    if (message === undefined) continue;
    const provisionalSeq = run === null ? null : (s.ordering.positions.get(id) ?? null);
    bytes += framedBytes(message.body);
    const isNext = provisionalSeq === positionAfter(first, messages.length);
    if (messages.length === 0) first = provisionalSeq;
    else if (bytes > s.config.batchBytes || !isNext) break;
    messages.push(message);
    if (messages.length === s.config.batchEntries) break;
  }
  const [oldest] = want.ids;
  if (messages.length === 0) {
    if (isStrangerToRequester && oldest !== undefined && s.log.first > 1)
      readMessage(s, oldest, from);
    return;
  }
  if (run === null || first === null) send(s, from, { kind: 'submit', messages });
  else send(s, from, { kind: 'tentative', run, from: first, messages });
}

/** Sends a final message, read from disk, to a requester that does not know this peer as a voter. */
export function onMessageRead(s: ReplicaState, request: number, entries: readonly Entry[]): void {
  const to = takeMessageRequester(s, request);
  const messages = entries.filter(({ kind }) => kind === 'message').map(messageOf);
  if (to === undefined || messages.length === 0) return;
  send(s, to, { kind: 'submit', messages });
}

function positionAfter(first: number | null, count: number): number | null {
  return first === null ? null : first + count;
}

/** A message that is pending, or in the log above `aboveSeq`. */
function findMessage(s: ReplicaState, id: MessageId, aboveSeq: Seq): Message | undefined {
  if (s.pending.isSendable(id)) return s.pending.get(id);
  const seq = s.log.seqOf(id);
  const entry = seq === undefined || seq <= aboveSeq ? undefined : s.log.at(seq);
  return entry === undefined ? undefined : messageOf(entry);
}
