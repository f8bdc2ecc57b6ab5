/**
 * How a message gets from its author's composer into an order, final or provisional.
 *
 * The author stores it, then submits it, again and in order on every new leader, reconnect and every few seconds
 * until it is final (V4). A leader drops messages that it has, and takes a new one only when the author's previous
 * message (`after`) has its place. So author order holds on every path, and a peer that holds a message holds
 * everything before it (V1). Ids older than memory are looked up on disk.
 */
import { appendOwn } from './append.ts';
import { knows } from '../trust.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { type Offer, type Submit, type Tentative, type Want, sameRun } from '../messages.ts';
import {
  type Submission,
  forgetHeld,
  hasRoomForStrangers,
  hold,
  lookUp,
  readMessage,
  release,
  resubmitLater,
  setPlace,
  takeQuestion,
  takeReader,
} from './ordering.ts';
import { afterWrites, broadcastPlace, emit, send, sendSubmit, write } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { Leading, LeadingProvisionally } from '../roles.ts';
import type { State } from '../state.ts';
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
 * So many messages are asked of a peer without a vote at once. Somebody with an old invite could name ids without end,
 * and send one of them now and then.
 */
const STRANGERS_WANTED_MAX = 4_096;

/**
 * A peer has offered messages and is asked for them. If it sends none within so many times `resubmitMs`, others are
 * asked.
 */
const WANTED_RESUBMITS = 8;

/** A person's message: durable first, then on its way. */
export function onSubmitOwn(
  s: State,
  input: { readonly id: MessageId; readonly sentAt: number; readonly body: Uint8Array },
): void {
  const { id, sentAt, body } = input;
  const message: Message = { id, author: s.self.key, after: s.lastOwn, sentAt, body };
  (s as { lastOwn: MessageId | null }).lastOwn = id;
  s.pending.add(message, false);
  // Messages of one batch share one op: a person types slowly, a program does not.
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

/** This peer's disk has stored its own message, which may leave now (V2). */
export function onOwnDurable(s: State, message: Message): void {
  s.pending.markDurable(message.id);
  emit(s, { kind: 'accepted', message });
  const { role } = s;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') {
    admit(s, [{ message, from: s.self.id, n: null }]);
  } else if (s.pending.bytes <= s.config.windowBytes) {
    const route = leaderRoute(s);
    if (route !== null) sendSubmit(s, route, message);
  }
  // If more than that waits, it is offered instead, and the leader asks for it at its own pace.
}

/** The link on which messages travel towards the leader; null when there is none. */
export function leaderRoute(s: State): PeerId | null {
  const { role } = s;
  if (role.kind === 'following') return role.via ?? role.leader;
  if (role.kind === 'following-provisionally') return role.leader;
  return null;
}

/**
 * Messages that are not final and that the present leader may lack, in order. An established leader compares logs, so
 * it needs none that are in this peer's log.
 */
function withoutPlace(s: State): readonly Message[] {
  const open = s.role.kind === 'following-provisionally' ? openMessages(s) : [];
  return [...open, ...s.pending.sendable()].filter(({ id }) => !s.ordering.places.has(id));
}

/** Messages that have a number in the log and are not final. */
function openMessages({ log, mark }: State): readonly Message[] {
  const entries = log.slice(mark + 1, log.last.seq);
  return entries.filter(({ kind }) => kind === 'message').map(messageOf);
}

/** Offers everything that waits to the leader: whole when it is little, by id when it is much. */
export function resubmit(s: State): void {
  resubmitLater(s);
  const route = leaderRoute(s);
  if (route === null) return;
  const messages = withoutPlace(s);
  if (messages.length === 0) return;
  const bytes = messages.reduce((sum, message) => sum + framedBytes(message.body), 0);
  const secondHand = s.role.kind === 'following' && s.role.via !== null;
  if (bytes <= s.config.offerBytes || secondHand) {
    // A relay passes on messages, not offers; what does not fit now follows when this has its place.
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

function sendOffer(s: State, to: PeerId, ids: readonly MessageId[]): void {
  for (let i = 0; i < ids.length; i += OFFER_IDS_MAX) {
    send(s, to, { kind: 'offer', ids: ids.slice(i, i + OFFER_IDS_MAX) });
  }
}

/**
 * A peer has begun to follow this provisional leader, or its link is a new one: it is offered everything
 * that has a place, so that all who follow hold all of it.
 */
export function offerRun(s: State, peer: PeerState): void {
  const { role } = s;
  if (role.kind !== 'leading-provisionally') return;
  const run = peer.heartbeat?.run ?? null;
  if (run === null || !sameRun(run, role.run)) {
    // A peer that comes back to this run has forgotten its places, and has not heard what came meanwhile.
    peer.offered = null;
    return;
  }
  if (peer.offered === role.run) return;
  peer.offered = role.run;
  sendOffer(s, peer.id, [...s.ordering.places.keys()]);
}

/**
 * A new orderer orders what it holds itself first. Without a quorum that includes what has a number and is
 * not final: perhaps nobody else who is here has it.
 */
export function orderOwn(s: State): void {
  const open = s.role.kind === 'leading-provisionally' ? openMessages(s) : [];
  const own = [...open, ...s.pending.sendable()];
  if (own.length === 0) return;
  admit(
    s,
    own.map((message) => ({ message, from: s.self.id, n: null })),
  );
}

/** SUBMIT: ordered here, or passed on towards the leader that is heard. */
export function onSubmit(s: State, peer: PeerState, submit: Submit): void {
  const { role } = s;
  const from = peer.id;
  if (isStranger(s, peer) && !hasRoomForStrangers(s, peer, submit.messages)) return;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') {
    admit(
      s,
      submit.messages.map((message) => ({ message, from, n: null })),
    );
    askOn(s, from, submit.messages);
    return;
  }
  const direct =
    role.kind === 'following-provisionally' || (role.kind === 'following' && role.via === null);
  if (direct && role.leader !== from) {
    send(s, role.leader, { kind: 'submit', messages: [...submit.messages] });
  } else if (role.kind === 'following-provisionally') {
    // This peer has asked for these messages, because it was told of one that comes after them.
    admit(
      s,
      submit.messages.map((message) => ({ message, from, n: null })),
    );
    askOn(s, from, submit.messages);
  }
  // Otherwise there is nobody to pass it to, and its author submits it again.
}

/** OFFER: asks for what is not held here and nobody is asked for. */
export function onOffer(s: State, from: PeerId, offer: Offer): void {
  const { role } = s;
  s.wanted.expire(s.now - WANTED_RESUBMITS * s.config.resubmitMs);
  // This peer has had time to answer the last question, and answers come before later offers. So it no longer has
  // what it was asked for.
  s.wanted.dropIfSilent(from, s.now - s.config.resubmitMs);
  if (role.kind === 'following-provisionally') {
    // From its leader: bodies and places come together.
    const lacks = (id: MessageId): boolean => !s.ordering.places.has(id) && !isFinal(s, id);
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
  if (held.length > 0) admit(s, held);
  if (unknown.length === 0) return;
  // Wanted from now on, so that the same offer of others is not looked up as well.
  const ids = s.wanted.add(from, unknown, s.now, mostOf(s, from));
  if (s.log.first === 1) sendWant(s, from);
  else if (ids.length > 0) lookUp(s, ids, { kind: 'offer', from, ids });
}

/** So many messages a peer is asked for at once. */
function mostOf(s: State, id: PeerId): number {
  const peer = s.peers.get(id);
  return peer === undefined || isStranger(s, peer) ? STRANGERS_WANTED_MAX : Infinity;
}

/** It is in no list of voters that this peer knows. */
function isStranger(s: State, peer: PeerState): boolean {
  return !knows(s, peer);
}

/**
 * This peer has another role now, in which messages are ordered differently. It forgets those that waited for a
 * place, and asks nobody for more: their holders offer them again.
 */
export function forgetOrder(s: State): void {
  forgetHeld(s);
  s.wanted.clear();
}

/** The link to a peer is gone or new: what it was asked for does not come any more. */
export function stopAsking(s: State, peer: PeerId): void {
  s.wanted.drop(peer);
}

function ask(s: State, from: PeerId, ids: readonly MessageId[]): void {
  s.wanted.add(from, ids, s.now);
  sendWant(s, from);
}

/** Bodies have come: asks for the next ones that the same peer offered. */
function askOn(s: State, from: PeerId, messages: readonly Message[]): void {
  const ids = messages.map(({ id }) => id);
  s.wanted.received(from, ids);
  sendWant(s, from);
}

function sendWant(s: State, to: PeerId): void {
  const ids = s.wanted.next(to, s.config.batchEntries, s.now);
  if (ids.length > 0) send(s, to, { kind: 'want', ids });
}

/** It is final, and still in memory. */
function isFinal({ log, mark }: State, id: MessageId): boolean {
  return (log.seqOf(id) ?? Infinity) <= mark;
}

/**
 * WANT: sends the messages that are held here, in order, from pending or from the end of the log that is not final.
 * One frame leaves, and a peer that wants more asks on. A provisional leader sends messages with their places. Final
 * messages come by catch-up, but not to somebody who does not know this peer: the history of a stranger counts for
 * nothing there.
 */
export function onWant(s: State, from: PeerId, want: Want): void {
  const run = s.role.kind === 'leading-provisionally' ? s.role.run : null;
  const isUnknownThere = s.peers.get(from)?.heartbeat?.knowsYou === false;
  const after = isUnknownThere ? 0 : s.mark;
  const messages: Message[] = [];
  let bytes = 0;
  let first: number | null = null;
  for (const id of want.ids) {
    const message = messageHeld(s, id, after);
    if (message === undefined) continue;
    const n = run === null ? null : (s.ordering.places.get(id) ?? null);
    bytes += framedBytes(message.body);
    if (messages.length === 0) first = n;
    else if (bytes > s.config.batchBytes || n !== placeAfter(first, messages.length)) break;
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

/** The disk has a final message that somebody asked for who does not know this peer. */
export function onMessageRead(s: State, request: number, entries: readonly Entry[]): void {
  const to = takeReader(s, request);
  const messages = entries.filter(({ kind }) => kind === 'message').map(messageOf);
  if (to === undefined || messages.length === 0) return;
  send(s, to, { kind: 'submit', messages });
}

function placeAfter(first: number | null, count: number): number | null {
  return first === null ? null : first + count;
}

/** A message that waits, or that stands in the log behind `after`. */
function messageHeld(s: State, id: MessageId, after: Seq): Message | undefined {
  if (s.pending.isSendable(id)) return s.pending.get(id);
  const seq = s.log.seqOf(id);
  const entry = seq === undefined || seq <= after ? undefined : s.log.at(seq);
  return entry === undefined ? undefined : messageOf(entry);
}

/** TENTATIVE: keeps the provisional leader's order. */
export function onTentative(s: State, from: PeerId, tentative: Tentative): void {
  const { role } = s;
  if (role.kind !== 'following-provisionally' || role.leader !== from) return;
  if (!sameRun(role.run, tentative.run)) return;
  admit(
    s,
    tentative.messages.map((message, i) => ({ message, from, n: tentative.from + i })),
  );
  askOn(s, from, tentative.messages);
}

/** What stands in the way of a message taking its place now. */
type Judgement = 'ordered' | 'fits' | 'gap' | 'unknown';

/**
 * Judges by memory alone. The fast path: if `after` is the author's last message in the log, the
 * message is new, for anything after it would stand behind it.
 */
function judge(s: State, message: Message): Judgement {
  const { log } = s;
  const { id, author, after } = message;
  // Without a quorum a message that has a number and is not final gets a provisional place as well. Everything before
  // it is here.
  if (log.has(id)) return s.role.kind === 'leading' || isFinal(s, id) ? 'ordered' : 'fits';
  if (after === log.headOf(author) || (after !== null && log.has(after))) return 'fits';
  if (after !== null && precedes(s, after)) return 'fits';
  if (log.first !== 1) return 'unknown';
  return after === null ? 'fits' : 'gap';
}

/**
 * True if this predecessor, which is not in the log, is settled enough for the next message of its author. An
 * established leader wants it in the log, a provisional leader wants it to have a place. A follower only has to hold
 * it.
 */
function precedes({ role, pending, ordering }: State, id: MessageId): boolean {
  if (role.kind === 'leading') return false;
  return role.kind === 'leading-provisionally' ? ordering.places.has(id) : pending.has(id);
}

/** Takes messages into the present order, in the given order, as far as their predecessors allow. */
export function admit(s: State, submissions: readonly Submission[]): void {
  const work = [...submissions].reverse();
  const unknown: Submission[] = [];
  for (let sub = work.pop(); sub !== undefined; sub = work.pop()) {
    switch (judge(s, sub.message)) {
      case 'ordered':
        break;
      case 'fits':
        take(s, sub);
        work.push(...release(s, sub.message.id));
        break;
      case 'gap':
        waitForPredecessor(s, sub);
        break;
      case 'unknown':
        unknown.push(sub);
        break;
    }
  }
  if (unknown.length > 0) lookUpSubmissions(s, unknown);
}

function lookUpSubmissions(s: State, submissions: readonly Submission[]): void {
  const ids = new Set<MessageId>();
  for (const { message } of submissions) {
    ids.add(message.id);
    if (message.after !== null) ids.add(message.after);
  }
  lookUp(s, [...ids], { kind: 'submissions', submissions });
}

/** The disk has answered which ids it holds. */
export function onIdsFound(s: State, request: number, found: readonly MessageId[]): void {
  const question = takeQuestion(s, request);
  if (question === undefined) return;
  const inLog = new Set(found);
  if (question.kind === 'offer') {
    const here = question.ids.filter((id) => inLog.has(id) || s.log.has(id) || s.pending.has(id));
    s.wanted.forget(question.from, here);
    sendWant(s, question.from);
    return;
  }
  for (const sub of question.submissions) {
    const { id, after } = sub.message;
    if (inLog.has(id) || s.log.has(id)) continue;
    const verdict = judge(s, sub.message);
    if (verdict === 'fits' || after === null || inLog.has(after)) {
      take(s, sub);
      admit(s, release(s, id));
    } else {
      waitForPredecessor(s, sub);
    }
  }
}

/** Keeps a message until the one before it is here, and asks for that one. */
function waitForPredecessor(s: State, sub: Submission): void {
  const { after } = sub.message;
  const { kind } = s.role;
  if (after === null || kind === 'leaderless' || kind === 'following') return;
  if (!hold(s, sub, after)) return;
  // If the one before waits itself, or somebody is asked for it, it comes without another word.
  if (sub.from === s.self.id || s.ordering.heldIds.has(after) || s.wanted.has(after)) return;
  send(s, sub.from, { kind: 'want', ids: [after] });
}

/** These entries have come by catch-up. Messages that waited for one of them are judged again. */
export function admitHeldFor(s: State, entries: readonly Entry[]): void {
  for (const { id } of entries) {
    const waiting = release(s, id);
    if (waiting.length > 0) admit(s, waiting);
  }
}

/** Gives a message its place in the order of the present role. */
function take(s: State, sub: Submission): void {
  const { role } = s;
  const { message } = sub;
  if (role.kind === 'leading') sequence(s, role, message);
  else if (role.kind === 'leading-provisionally') orderProvisionally(s, role, message);
  else if (role.kind === 'following-provisionally') keep(s, sub);
}

function sequence(s: State, role: Leading, message: Message): void {
  const { id, author, after, sentAt, body } = message;
  appendOwn(s, role, { kind: 'message', id, author, after, sentAt, body });
}

function orderProvisionally(s: State, role: LeadingProvisionally, message: Message): void {
  if (s.ordering.places.has(message.id)) return;
  const n = role.next;
  role.next += 1;
  keepPending(s, message, n);
  // If it is too much at once for a link, all who follow are offered all of it instead.
  if (!broadcastPlace(s, role.run, n, message)) {
    for (const peer of s.peers.values()) peer.offered = null;
  }
}

function keep(s: State, sub: Submission): void {
  keepPending(s, sub.message, sub.n);
}

function keepPending(s: State, message: Message, n: number | null): void {
  if (!s.pending.has(message.id) && !s.log.has(message.id)) {
    s.pending.add(message, true);
    write(s, { kind: 'add-pending', messages: [message], at: 'back' });
  }
  if (n === null) return;
  setPlace(s, message.id, n);
  emit(s, { kind: 'provisional', message, n });
}
