/**
 * Message submission: the path from the author to the leader, and the inputs that feed order-messages.ts.
 *
 * The author persists the message and submits it. Until it is final, the author resubmits it, in order, to each new
 * leader, on each reconnect and every few seconds (V4).
 */
import { type Submit, type Tentative, sameRun } from '../frames.ts';
import { afterWrites, emit, send, sendSubmit, unaskedBytesMax, write } from '../output.ts';
import { inflowShare, isOverdue, patienceMs } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import { type ReplicaState, leaderRoute } from '../state.ts';
import type { Message, MessageId, PeerId } from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { writable } from '../writable.ts';
import { attachMailed } from './mailed-messages.ts';
import { isStranger, requestNext, sendOffer, sendWant } from './offers.ts';
import {
  orderByRole,
  orderSubmissions,
  orderabilityOf,
  uncommittedMessages,
  waitForPredecessor,
} from './order-messages.ts';
import {
  forgetDeferred,
  takeStrangerTokens,
  takeDeferredAfter,
  resubmitLater,
  takeIdLookup,
} from './ordering-state.ts';

/** A message from the local user: persisted first, then submitted. */
export function onSubmitOwn(
  s: ReplicaState,
  input: { readonly id: MessageId; readonly sentAt: number; readonly body: Uint8Array },
): void {
  const { id, sentAt, body } = input;
  const message: Message = { id, author: s.self.key, after: s.lastOwn, sentAt, body };
  writable(s).lastOwn = id;
  if (s.pending.size === 0) resubmitLater(s);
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
  afterWrites(s, { kind: 'durable', message });
}

/** An own message is durable and may now be sent (V2). */
export function onOwnDurable(s: ReplicaState, message: Message): void {
  s.pending.markDurable(message.id);
  emit(s, { kind: 'durable', message });
  const { role } = s;
  if (role.kind === 'leading' || role.kind === 'leading-provisionally') {
    orderSubmissions(s, [{ message, from: s.self.id, provisionalSeq: null }]);
  } else if (s.pending.bytes <= s.config.windowBytes) {
    const route = leaderRoute(s);
    if (route === null) return;
    if (s.pending.size <= inflowShare(s) || followsIndirectly(s)) sendSubmit(s, route, message);
    else sendOffer(s, route, [message.id]);
  }
  // A larger backlog is offered at the next resubmission. The leader pulls what is offered at its own pace.
}

/**
 * Messages that are not final and that the current leader may lack, in order. An established leader compares logs, so
 * it needs none that are in this peer's log.
 */
function unorderedMessages(s: ReplicaState): readonly Message[] {
  const uncommitted = s.role.kind === 'following-provisionally' ? uncommittedMessages(s) : [];
  return [...uncommitted, ...s.pending.sendable()].filter(
    ({ id }) => !s.ordering.positions.has(id),
  );
}

/** Resubmits when the last attempt is overdue (T3). */
export function checkResubmission(s: ReplicaState): void {
  const route = leaderRoute(s);
  if (route === null) return;
  const { resubmittedAt } = s.ordering;
  // The echoes of a forwarding peer say nothing about the rest of the way.
  const furtherMs = followsIndirectly(s) ? patienceMs(s, s.peers.get(route)) : 0;
  const timeoutMs = Math.max(s.config.resubmitMs, furtherMs);
  if (resubmittedAt === null || isOverdue(s, route, resubmittedAt, timeoutMs)) resubmit(s);
}

function followsIndirectly({ role }: ReplicaState): boolean {
  return role.kind === 'following' && role.via !== null;
}

/** Resubmits the pending messages to the leader: in full if they are small and none is in transit, otherwise as an OFFER of ids (T8). */
export function resubmit(s: ReplicaState): void {
  resubmitLater(s);
  const route = leaderRoute(s);
  if (route === null) return;
  const messages = unorderedMessages(s);
  if (messages.length === 0) return;
  const bytes = messages.reduce((sum, message) => sum + framedBytes(message.body), 0);
  const peer = s.peers.get(route);
  const isInTransit = peer?.delay.isInTransit(peer.submittedAt) === true;
  if ((bytes <= unaskedBytesMax(s) && !isInTransit) || followsIndirectly(s)) {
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

/** SUBMIT: a leader orders the messages; a direct follower forwards them to its leader. */
export function onSubmit(s: ReplicaState, peer: PeerState, submit: Submit): void {
  const { role } = s;
  const from = peer.id;
  if (isStranger(s, peer) && !takeStrangerTokens(s, peer, submit.messages)) return;
  const direct =
    role.kind === 'following-provisionally' || (role.kind === 'following' && role.via === null);
  if (direct && role.leader !== from) {
    send(s, role.leader, { kind: 'submit', messages: [...submit.messages] });
  } else if (role.kind !== 'following' && role.kind !== 'leaderless') {
    // A provisional follower has requested these messages from its leader, as predecessors of one that it received.
    orderSubmissions(
      s,
      submit.messages.map((message) => ({ message, from, provisionalSeq: null })),
    );
    requestNext(s, from, submit.messages);
  }
  // Otherwise there is no leader to forward to, and the author will resubmit.
}

/** On a role change, drops the deferred messages and outstanding requests. Their holders will offer them again. */
export function resetOrdering(s: ReplicaState): void {
  forgetDeferred(s);
  s.missingMessages.clear();
}

/** TENTATIVE: records the provisional leader's order. */
export function onTentative(s: ReplicaState, from: PeerId, tentative: Tentative): void {
  const { role } = s;
  if (role.kind !== 'following-provisionally' || role.leader !== from) return;
  if (!sameRun(role.run, tentative.run)) return;
  orderSubmissions(
    s,
    tentative.messages.map((message, i) => ({ message, from, provisionalSeq: tentative.from + i })),
  );
  requestNext(s, from, tentative.messages);
}

/** Continues with the result of a `find-ids` disk read. */
export function onIdsFound(s: ReplicaState, request: number, found: readonly MessageId[]): void {
  const lookup = takeIdLookup(s, request);
  if (lookup === undefined) return;
  const inLog = new Set(found);
  if (lookup.kind === 'offer') {
    const alreadyHeld = lookup.ids.filter(
      (id) => inLog.has(id) || s.log.has(id) || s.pending.has(id),
    );
    s.missingMessages.forget(lookup.from, alreadyHeld);
    sendWant(s, lookup.from);
    return;
  }
  if (lookup.kind === 'mail') {
    const detached = attachMailed(s, lookup.messages, inLog);
    if (detached.length > 0) emit(s, { kind: 'detached', messages: detached });
    return;
  }
  for (const sub of lookup.submissions) {
    const { id, after } = sub.message;
    if (inLog.has(id) || s.log.has(id)) continue;
    const verdict = orderabilityOf(s, sub.message);
    if (verdict === 'orderable' || after === null || inLog.has(after)) {
      orderByRole(s, sub);
      orderSubmissions(s, takeDeferredAfter(s, id));
    } else {
      waitForPredecessor(s, sub);
    }
  }
}
