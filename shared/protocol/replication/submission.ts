/**
 * Message submission: the path from the author to a final or provisional position in the order.
 *
 * The author persists the message and submits it. Until it is final, the author resubmits it, in order, to each new
 * leader, on each reconnect and every few seconds (V4). The leader deduplicates by id, and orders a message only after
 * the author's previous one (`after`). So each author's order holds on every path, and a peer that holds a message also
 * holds its predecessors (V1). Ids evicted from memory are looked up on disk.
 */
import { appendOwn } from './append.ts';
import { trackGroupActivity } from '../election/idle.ts';
import { isFinalLearner } from '../membership/learners.ts';
import { isKnownVoter } from '../trust.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { type Offer, type Submit, type Tentative, type Want, sameRun } from '../messages.ts';
import {
  type Submission,
  forgetHeld,
  takeStrangerTokens,
  hold,
  lookUp,
  readMessage,
  release,
  resubmitLater,
  resubmitSoon,
  setProvisionalPosition,
  takeIdLookup,
  takeReader,
} from './ordering.ts';
import { afterWrites, broadcastPosition, emit, send, sendSubmit, write } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { Leading, LeadingProvisionally } from '../roles.ts';
import type { ReplicaState } from '../state.ts';
import {
  type Entry,
  type Message,
  type MessageId,
  type PeerId,
  type Seq,
  messageOf,
} from '../types.ts';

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
const WANTED_RESUBMITS = 8;

/** A message from the local user: persisted first, then submitted. */
export function onSubmitOwn(
  s: ReplicaState,
  input: { readonly id: MessageId; readonly sentAt: number; readonly body: Uint8Array },
): void {
  const { id, sentAt, body } = input;
  const message: Message = { id, author: s.self.key, after: s.lastOwn, sentAt, body };
  (s as { lastOwn: MessageId | null }).lastOwn = id;
  s.pending.add(message, false);
  // Messages of one batch share one write op, because a program can submit much faster than a person.
  const add = s.out.ops.at(-2);
  const last = s.out.ops.at(-1);
  if (add?.kind === 'add-pending' && add.at === 'back' && last?.kind === 'last-own') {
    (add.messages as Message[]).push(message);
    (last as { id: MessageId }).id = id;
  } else {
    write(s, { kind: 'add-pending', messages: [message], at: 'back' });
    write(s, { kind: 'last-own', id });
  }
  afterWrites(s, { kind: 'accepted', message });
}

/** An own message is durable and may now be sent (V2). */
export function onOwnDurable(s: ReplicaState, message: Message): void {
  s.pending.markDurable(message.id);
  emit(s, { kind: 'accepted', message });
  const { role } = s;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') {
    orderSubmissions(s, [{ message, from: s.self.id, n: null }]);
  } else if (s.pending.bytes <= s.config.windowBytes) {
    const route = leaderRoute(s);
    if (route !== null) sendSubmit(s, route, message);
  }
  // A larger backlog is offered by id instead, and the leader pulls it at its own pace.
}

/** The next hop towards the leader; null if there is none. */
export function leaderRoute(s: ReplicaState): PeerId | null {
  const { role } = s;
  if (role.kind === 'following') return role.via ?? role.leader;
  if (role.kind === 'following-provisionally') return role.leader;
  return null;
}

/**
 * Messages that are not final and that the current leader may lack, in order. An established leader compares logs, so
 * it needs none that are in this peer's log.
 */
function unorderedMessages(s: ReplicaState): readonly Message[] {
  const open = s.role.kind === 'following-provisionally' ? uncommittedMessages(s) : [];
  return [...open, ...s.pending.sendable()].filter(({ id }) => !s.ordering.positions.has(id));
}

/** Messages in the log above the commit index. */
function uncommittedMessages({ log, commitIndex }: ReplicaState): readonly Message[] {
  const entries = log.slice(commitIndex + 1, log.last.seq);
  return entries.filter(({ kind }) => kind === 'message').map(messageOf);
}

/** Resubmits the pending messages to the leader: in full if they are small, otherwise as an OFFER of ids. */
export function resubmit(s: ReplicaState): void {
  resubmitLater(s);
  const route = leaderRoute(s);
  if (route === null) return;
  const messages = unorderedMessages(s);
  if (messages.length === 0) return;
  const bytes = messages.reduce((sum, message) => sum + framedBytes(message.body), 0);
  const followsIndirectly = s.role.kind === 'following' && s.role.via !== null;
  if (bytes <= s.config.offerBytes || followsIndirectly) {
    // A forwarding peer passes on messages, not offers. The rest follows once this window has been ordered.
    let left = s.config.windowBytes;
    for (const message of messages) {
      sendSubmit(s, route, message);
      left -= framedBytes(message.body);
      if (left < 0) break;
    }
    return;
  }
  const ids = messages.map(({ id }) => id);
  sendOffer(s, route, ids);
}

function sendOffer(s: ReplicaState, to: PeerId, ids: readonly MessageId[]): void {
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
    peer.offered = null;
    return;
  }
  if (peer.offered === role.run) return;
  peer.offered = role.run;
  sendOffer(s, peer.id, [...s.ordering.positions.keys()]);
}

/**
 * A new leader first orders the messages that it holds. A provisional leader includes its uncommitted log entries,
 * which no other connected peer may have.
 */
export function orderOwn(s: ReplicaState): void {
  const open = s.role.kind === 'leading-provisionally' ? uncommittedMessages(s) : [];
  if (s.orderBacklog !== undefined) {
    // Ordered without disk lookups, whose results could change this order. None is needed: this peer holds the predecessors (I11).
    const backlog = [...open, ...s.orderBacklog([...s.pending.sendable()])];
    for (const message of backlog) orderAttached(s, message);
    return;
  }
  const own = [...open, ...s.pending.sendable()];
  if (own.length === 0) return;
  orderSubmissions(
    s,
    own.map((message) => ({ message, from: s.self.id, n: null })),
  );
}

/** SUBMIT: a leader orders the messages; a direct follower forwards them to its leader. */
export function onSubmit(s: ReplicaState, peer: PeerState, submit: Submit): void {
  const { role } = s;
  const from = peer.id;
  if (isStranger(s, peer) && !takeStrangerTokens(s, peer, submit.messages)) return;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') {
    orderSubmissions(
      s,
      submit.messages.map((message) => ({ message, from, n: null })),
    );
    requestNext(s, from, submit.messages);
    return;
  }
  const direct =
    role.kind === 'following-provisionally' || (role.kind === 'following' && role.via === null);
  if (direct && role.leader !== from) {
    send(s, role.leader, { kind: 'submit', messages: [...submit.messages] });
  } else if (role.kind === 'following-provisionally') {
    // This peer requested these messages as predecessors of one that it received.
    orderSubmissions(
      s,
      submit.messages.map((message) => ({ message, from, n: null })),
    );
    requestNext(s, from, submit.messages);
  }
  // Otherwise there is no leader to forward to, and the author will resubmit.
}

/** OFFER: requests the messages that are neither held here nor already requested. */
export function onOffer(s: ReplicaState, from: PeerId, offer: Offer): void {
  const { role } = s;
  s.wanted.expire(s.now - WANTED_RESUBMITS * s.config.resubmitMs);
  // The sender has had time to answer the last WANT, and replies precede later offers. So it no longer has the
  // requested messages.
  s.wanted.dropIfSilent(from, s.now - s.config.resubmitMs);
  if (role.kind === 'following-provisionally') {
    // The provisional leader sends messages together with their positions.
    const lacks = (id: MessageId): boolean => !s.ordering.positions.has(id) && !isFinal(s, id);
    if (role.leader === from) ask(s, from, offer.ids.filter(lacks));
    return;
  }
  if (role.kind !== 'leading' && role.kind !== 'leading-provisionally') return;
  const unknown: MessageId[] = [];
  const held: Submission[] = [];
  for (const id of offer.ids) {
    const message = s.pending.isSendable(id) ? s.pending.get(id) : undefined;
    if (message !== undefined) held.push({ message, from: s.self.id, n: null });
    else if (!s.log.has(id) && !s.wanted.has(id)) unknown.push(id);
  }
  if (held.length > 0) orderSubmissions(s, held);
  if (unknown.length === 0) return;
  // Registered before the lookup, so that the same offer from other peers is not looked up too.
  const ids = s.wanted.add(from, unknown, s.now, wantLimitOf(s, from));
  if (s.log.first === 1) sendWant(s, from);
  else if (ids.length > 0) lookUp(s, ids, { kind: 'offer', from, ids });
}

/** The limit on ids requested from this peer. */
function wantLimitOf(s: ReplicaState, id: PeerId): number {
  const peer = s.peers.get(id);
  return peer === undefined || isStranger(s, peer) ? STRANGERS_WANTED_MAX : Infinity;
}

/** The peer is in no voter set known here, and is not a learner (L3). */
function isStranger(s: ReplicaState, peer: PeerState): boolean {
  return !isKnownVoter(s, peer) && !isFinalLearner(s, peer.key);
}

/** On a role change, drops the held messages and outstanding requests. Their holders will offer them again. */
export function forgetOrder(s: ReplicaState): void {
  forgetHeld(s);
  s.wanted.clear();
}

/** Cancels the requests to a peer whose connection has closed or been replaced. */
export function cancelWants(s: ReplicaState, peer: PeerId): void {
  s.wanted.drop(peer);
}

function ask(s: ReplicaState, from: PeerId, ids: readonly MessageId[]): void {
  s.wanted.add(from, ids, s.now);
  sendWant(s, from);
}

/** After messages arrive, requests the next ones that the same peer offered. */
function requestNext(s: ReplicaState, from: PeerId, messages: readonly Message[]): void {
  const ids = messages.map(({ id }) => id);
  s.wanted.received(from, ids);
  sendWant(s, from);
}

function sendWant(s: ReplicaState, to: PeerId): void {
  const ids = s.wanted.next(to, s.config.batchEntries, s.now);
  if (ids.length > 0) send(s, to, { kind: 'want', ids });
}

/** True if the message is final and still in memory. */
function isFinal({ log, commitIndex }: ReplicaState, id: MessageId): boolean {
  return (log.seqOf(id) ?? Infinity) <= commitIndex;
}

/**
 * WANT: replies with one frame of the requested messages, in order, from the pending queue or the uncommitted log; the
 * requester asks again for more. A provisional leader includes their positions. Final messages are left to catch-up,
 * unless the requester does not know this peer as a voter and so would not trust its history.
 */
export function onWant(s: ReplicaState, from: PeerId, want: Want): void {
  const run = s.role.kind === 'leading-provisionally' ? s.role.run : null;
  const isUnknownThere = s.peers.get(from)?.heartbeat?.knowsYou === false;
  const after = isUnknownThere ? 0 : s.commitIndex;
  const messages: Message[] = [];
  let bytes = 0;
  let first: number | null = null;
  for (const id of want.ids) {
    const message = messageHeld(s, id, after);
    if (message === undefined) continue;
    const n = run === null ? null : (s.ordering.positions.get(id) ?? null);
    bytes += framedBytes(message.body);
    if (messages.length === 0) first = n;
    else if (bytes > s.config.batchBytes || n !== positionAfter(first, messages.length)) break;
    messages.push(message);
    if (messages.length === s.config.batchEntries) break;
  }
  const [oldest] = want.ids;
  if (messages.length === 0) {
    if (isUnknownThere && oldest !== undefined && s.log.first > 1) readMessage(s, oldest, from);
    return;
  }
  if (run === null || first === null) send(s, from, { kind: 'submit', messages });
  else send(s, from, { kind: 'tentative', run, from: first, messages });
}

/** Sends a final message, read from disk, to a requester that does not know this peer as a voter. */
export function onMessageRead(s: ReplicaState, request: number, entries: readonly Entry[]): void {
  const to = takeReader(s, request);
  const messages = entries.filter(({ kind }) => kind === 'message').map(messageOf);
  if (to === undefined || messages.length === 0) return;
  send(s, to, { kind: 'submit', messages });
}

function positionAfter(first: number | null, count: number): number | null {
  return first === null ? null : first + count;
}

/** A message that is pending, or in the log after seq `after`. */
function messageHeld(s: ReplicaState, id: MessageId, after: Seq): Message | undefined {
  if (s.pending.isSendable(id)) return s.pending.get(id);
  const seq = s.log.seqOf(id);
  const entry = seq === undefined || seq <= after ? undefined : s.log.at(seq);
  return entry === undefined ? undefined : messageOf(entry);
}

/** TENTATIVE: records the provisional leader's order. */
export function onTentative(s: ReplicaState, from: PeerId, tentative: Tentative): void {
  const { role } = s;
  if (role.kind !== 'following-provisionally' || role.leader !== from) return;
  if (!sameRun(role.run, tentative.run)) return;
  orderSubmissions(
    s,
    tentative.messages.map((message, i) => ({ message, from, n: tentative.from + i })),
  );
  requestNext(s, from, tentative.messages);
}

/** Whether a message is a duplicate, can be ordered now, lacks its predecessor, or needs a disk lookup. */
type Orderability = 'ordered' | 'fits' | 'lacks-predecessor' | 'unknown';

/**
 * Classifies a message from memory alone. Fast path: if `after` is the author's last message in the log, the message
 * must be new, because a duplicate would come later in the log.
 */
function orderabilityOf(s: ReplicaState, message: Message): Orderability {
  const { log } = s;
  const { id, author, after } = message;
  // Without a quorum, an uncommitted log entry also gets a provisional position. All its predecessors are here.
  if (log.has(id)) return s.role.kind === 'leading' || isFinal(s, id) ? 'ordered' : 'fits';
  if (after === log.headOf(author) || (after !== null && log.has(after))) return 'fits';
  if (after !== null && precedes(s, after)) return 'fits';
  if (log.first !== 1) return 'unknown';
  return after === null ? 'fits' : 'lacks-predecessor';
}

/**
 * True if this predecessor, which is not in the log, lets its author's next message be ordered. An established leader
 * needs it in the log, a provisional leader needs it to have a position, and a follower only has to hold it.
 */
function precedes({ role, pending, ordering }: ReplicaState, id: MessageId): boolean {
  if (role.kind === 'leading') return false;
  return role.kind === 'leading-provisionally' ? ordering.positions.has(id) : pending.has(id);
}

/** Orders the submissions in sequence, as far as their predecessors allow. */
export function orderSubmissions(s: ReplicaState, submissions: readonly Submission[]): void {
  const work = [...submissions].reverse();
  const unknown: Submission[] = [];
  for (let sub = work.pop(); sub !== undefined; sub = work.pop()) {
    switch (orderabilityOf(s, sub.message)) {
      case 'ordered':
        break;
      case 'fits':
        orderByRole(s, sub);
        work.push(...release(s, sub.message.id));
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

function lookUpSubmissions(s: ReplicaState, submissions: readonly Submission[]): void {
  const ids = new Set<MessageId>();
  for (const { message } of submissions) {
    ids.add(message.id);
    if (message.after !== null) ids.add(message.after);
  }
  lookUp(s, [...ids], { kind: 'submissions', submissions });
}

/** Continues with the result of a `find-ids` disk read. */
export function onIdsFound(s: ReplicaState, request: number, found: readonly MessageId[]): void {
  const question = takeIdLookup(s, request);
  if (question === undefined) return;
  const inLog = new Set(found);
  if (question.kind === 'offer') {
    const here = question.ids.filter((id) => inLog.has(id) || s.log.has(id) || s.pending.has(id));
    s.wanted.forget(question.from, here);
    sendWant(s, question.from);
    return;
  }
  if (question.kind === 'mail') {
    const detached = attachMailed(s, question.messages, inLog);
    if (detached.length > 0) emit(s, { kind: 'detached', messages: detached });
    return;
  }
  for (const sub of question.submissions) {
    const { id, after } = sub.message;
    if (inLog.has(id) || s.log.has(id)) continue;
    const verdict = orderabilityOf(s, sub.message);
    if (verdict === 'fits' || after === null || inLog.has(after)) {
      orderByRole(s, sub);
      orderSubmissions(s, release(s, id));
    } else {
      waitForPredecessor(s, sub);
    }
  }
}

/** Messages from the mail. Those whose predecessors are missing go back to the host (M2). */
export function onMailedMessages(s: ReplicaState, messages: readonly Message[]): void {
  const rest = attachMailed(s, messages, null);
  if (rest.length === 0) return;
  if (s.log.first === 1) {
    emit(s, { kind: 'detached', messages: rest });
    return;
  }
  const ids = new Set(rest.flatMap(({ id, after }) => (after === null ? [id] : [id, after])));
  lookUp(s, [...ids], { kind: 'mail', messages: rest });
}

/**
 * Orders or queues the new mailed messages whose predecessors this peer has, and returns the other new ones. `stored`
 * is the result of a disk lookup; without one, a message whose predecessor is not in memory may be a duplicate, and is
 * returned too.
 */
function attachMailed(
  s: ReplicaState,
  messages: readonly Message[],
  stored: ReadonlySet<MessageId> | null,
): readonly Message[] {
  const isHeld = (id: MessageId): boolean =>
    s.log.has(id) || s.pending.has(id) || stored?.has(id) === true;
  const isAttached = ({ author, after }: Message): boolean =>
    after === s.log.headOf(author) ||
    (after === null ? stored !== null || s.log.first === 1 : isHeld(after));
  const successors = new Map<MessageId | null, Message[]>();
  const work = messages.toReversed();
  for (let message = work.pop(); message !== undefined; message = work.pop()) {
    if (isHeld(message.id)) continue;
    if (isAttached(message)) {
      receiveMailed(s, message);
      work.push(...(successors.get(message.id) ?? []));
    } else {
      successors.set(message.after, [...(successors.get(message.after) ?? []), message]);
    }
  }
  const rest = messages.filter(({ id }) => !isHeld(id));
  return [...new Map(rest.map((message) => [message.id, message])).values()];
}

function receiveMailed(s: ReplicaState, message: Message): void {
  const { id } = message;
  trackGroupActivity(s);
  const leads = s.role.kind === 'leading' || s.role.kind === 'leading-provisionally';
  if (leads) orderAttached(s, message);
  if (s.log.has(id) || s.pending.has(id)) return;
  keepPending(s, message, null);
  emit(s, { kind: 'mailed', message });
  if (leads) return;
  orderSubmissions(s, release(s, id));
  resubmitSoon(s);
}

/** The leader orders a message whose predecessor it holds, deferring it until the predecessor is ordered. */
function orderAttached(s: ReplicaState, message: Message): void {
  const { id, after } = message;
  const sub = { message, from: s.self.id, n: null };
  if (after !== null && s.pending.has(after) && !precedes(s, after)) {
    hold(s, sub, after);
    return;
  }
  orderByRole(s, sub);
  orderSubmissions(s, release(s, id));
}

/** Holds a message until its predecessor arrives, and requests the predecessor. */
function waitForPredecessor(s: ReplicaState, sub: Submission): void {
  const { after } = sub.message;
  const { kind } = s.role;
  if (after === null || kind === 'leaderless' || kind === 'following') return;
  if (!hold(s, sub, after)) return;
  // No request is needed if the predecessor is itself held or already requested.
  if (sub.from === s.self.id || s.ordering.heldIds.has(after) || s.wanted.has(after)) return;
  send(s, sub.from, { kind: 'want', ids: [after] });
}

/** Retries the held messages whose predecessors have arrived by catch-up. */
export function orderHeldFor(s: ReplicaState, entries: readonly Entry[]): void {
  for (const { id } of entries) {
    const waiting = release(s, id);
    if (waiting.length > 0) orderSubmissions(s, waiting);
  }
}

/** Orders a message according to the current role. */
function orderByRole(s: ReplicaState, sub: Submission): void {
  const { role } = s;
  const { message } = sub;
  if (role.kind === 'leading') sequence(s, role, message);
  else if (role.kind === 'leading-provisionally') orderProvisionally(s, role, message);
  else if (role.kind === 'following-provisionally') keep(s, sub);
}

function sequence(s: ReplicaState, role: Leading, message: Message): void {
  const { id, author, after, sentAt, body } = message;
  appendOwn(s, role, { kind: 'message', id, author, after, sentAt, body });
}

function orderProvisionally(s: ReplicaState, role: LeadingProvisionally, message: Message): void {
  if (s.ordering.positions.has(message.id)) return;
  const n = role.next;
  role.next += 1;
  keepPending(s, message, n);
  // If the burst exceeds the send window, offer the whole run to all followers instead.
  if (!broadcastPosition(s, role.run, n, message)) {
    for (const peer of s.peers.values()) peer.offered = null;
  }
}

function keep(s: ReplicaState, sub: Submission): void {
  keepPending(s, sub.message, sub.n);
}

function keepPending(s: ReplicaState, message: Message, n: number | null): void {
  if (!s.pending.has(message.id) && !s.log.has(message.id)) {
    s.pending.add(message, true);
    write(s, { kind: 'add-pending', messages: [message], at: 'back' });
  }
  if (n === null) return;
  setProvisionalPosition(s, message.id, n);
  emit(s, { kind: 'provisional', message, n });
}
