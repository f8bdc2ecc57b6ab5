/**
 * Bully election (Garcia-Molina 1982) in three steps: look, then promise, then announce.
 *
 * The highest peer that can win stands: it asks everyone (ELECTION), which stores nothing, so that a candidate that
 * cannot win does no damage (E2). With a quorum of supporters it asks for promises (PREPARE, durable), takes over the
 * best promised log, and announces itself (COORDINATOR). Without a quorum it leads provisionally. Only an established
 * leader (E3), or a winner that makes progress (E5), is a reason to refuse. A peer that is not in the newest list of
 * the better log neither answers nor wins (E4).
 */
import { assertNever, must } from '../../assert.ts';
import { adopt } from '../replication/append.ts';
import { stopCatchUp } from '../replication/catch-up.ts';
import { counts, wasVoter } from '../trust.ts';
import { waitsToLead } from '../membership/membership.ts';
import type {
  Answer,
  Election,
  Electorate,
  Entries,
  LogView,
  Prepare,
  PromiseGranted,
  Refuse,
  Reject,
  Support,
} from '../messages.ts';
import { afterWrites, nextRequest, noteStatusChange, send, sendAfterWrites } from '../output.ts';
import { type PeerState, hurryHeartbeats } from '../peers.ts';
import { hearOfNumber, raisePromise } from './promise.ts';
import type { Looking, Preparing, StandReason, Synchronising } from '../roles.ts';
import {
  backOff,
  beginRound,
  forgetLostWinner,
  getInLine,
  getInLineLast,
  goToFront,
  hasTurn,
  leaveLine,
  noteFailure,
  patience,
  putOffOwnTry,
  waitForHigher,
  waitForNews,
  yieldForLonger,
} from './candidacy.ts';
import {
  type State,
  hasHistory,
  heardLeader,
  hearsQuorum,
  isConnected,
  isIn,
  isListed,
  isQuorumOfEach,
  leaderThrough,
  logView,
  newestList,
} from '../state.ts';
import {
  becomeCandidate,
  becomeFollowing,
  becomeLeading,
  becomeLeadingProvisionally,
  becomePromised,
  beginAttempt,
  endAttempt,
} from '../transitions.ts';
import {
  type Epoch,
  type PeerId,
  type PeerKey,
  compareEpochs,
  comparePositions,
} from '../types.ts';
import {
  hearsOfEstablished,
  leaderBehindPeers,
  letsOthersLead,
  maybeYield,
  yields,
} from './flap-damping.ts';

/**
 * A peer that is far behind lets a better one go first this many times. After that the better one seems unwilling to
 * stand.
 */
const DEFERRALS_MAX = 4;

/** Why this peer should stand now; null if it should not. */
export function standReason(s: State): StandReason | null {
  if (s.stopped || s.membership.leaving || !isListed(s)) return null;
  const { role } = s;
  switch (role.kind) {
    case 'leaderless':
      return yields(s) ? null : 'no-leader';
    case 'leading':
      return null;
    case 'following':
      if (role.via !== null) return mayStandAgainst(s, role.leader) ? 'reunion' : null;
      if (s.peers.get(role.leader)?.leaving === true) return 'no-leader';
      return mayTakeOver(s, role.leader, role.epoch) ? 'takeover' : null;
    case 'following-provisionally':
      if (s.peers.get(role.leader)?.leaving === true) return 'no-leader';
      return mayReunite(s) ? 'reunion' : null;
    case 'leading-provisionally':
      return mayReunite(s) ? 'reunion' : null;
    default:
      return assertNever(role, 'role');
  }
}

/** This peer has no leader with a quorum, and hears others with whom there may be one (E1). */
function mayReunite(s: State): boolean {
  return (hearsQuorum(s) || hearsOfEstablished(s)) && !yields(s);
}

/** It follows a lower leader at second hand and hears a quorum, in which nobody refuses the higher peer. */
function mayStandAgainst(s: State, leader: PeerId): boolean {
  return s.self.id > leader && !letsOthersLead(s) && hearsQuorum(s);
}

/**
 * Caught up and higher than the leader: close to the leader's *last* seq, because closeness to its
 * mark would take over before the lower leader has made anything final, for ever (E6).
 */
function mayTakeOver(s: State, leader: PeerId, epoch: Epoch): boolean {
  if (s.self.id < leader || letsOthersLead(s)) return false;
  const { role } = s;
  if (role.kind !== 'following' || role.matched === 0 || role.behind) return false;
  const last = s.peers.get(leader)?.heartbeat?.last.seq;
  const final = s.log.epochAt(s.mark);
  return (
    last !== undefined &&
    role.matched + s.config.caughtUpEntries >= Math.max(last, s.log.last.seq) &&
    final !== undefined &&
    compareEpochs(final, epoch) === 0
  );
}

/** Connected listed peers above this one that could stand. */
function peersAbove(s: State): number {
  const list = newestList(s);
  if (list === null) return 0;
  let above = 0;
  for (const { id } of list.voters) {
    if (id <= s.self.id) continue;
    const peer = s.peers.get(id);
    if (peer?.reachable === true && !peer.leaving) above++;
  }
  return above;
}

/**
 * A peer that is not listed can't win, and asks nobody. Where nobody else leads, it orders provisionally all the
 * same, so that newcomers can talk. It does so later than the peers that may still elect a leader.
 */
function maybeLeadTalk(s: State): void {
  if (s.role.kind !== 'leaderless' || s.attempt !== null) return;
  if (s.membership.leaving || s.stopped) return;
  getInLineLast(s);
  if (hasTurn(s)) becomeLeadingProvisionally(s, null);
}

/**
 * Stands when there is a reason and its turn has come. A peer that yields follows the leader of its peers instead.
 */
export function maybeStand(s: State): void {
  forgetLostWinner(s);
  maybeYield(s);
  if (!isListed(s)) {
    maybeLeadTalk(s);
    return;
  }
  if (s.attempt !== null || standReason(s) === null) {
    leaveLine(s);
    return;
  }
  if (s.now < s.standing.waitUntil) return;
  getInLine(s, peersAbove(s));
  if (hasTurn(s)) startLooking(s);
}

function startLooking(s: State): void {
  const reason = must(standReason(s), 'only who has a reason stands');
  const attempt: Looking = {
    kind: 'looking',
    round: beginRound(s),
    reason,
    deadline: s.now + patience(s, s.config.lookMs),
    awaited: new Set(),
    supports: new Map(),
    answered: false,
    refusedFor: null,
  };
  beginAttempt(s, attempt);
  for (const peer of s.peers.values()) {
    if (peer.reachable && counts(s, peer)) askForSupport(s, attempt, peer.id);
  }
  if (attempt.awaited.size === 0) decide(s, attempt);
}

function askForSupport(s: State, attempt: Looking, peer: PeerId): void {
  const { epoch, seq } = s.log.last;
  const list: Electorate = newestList(s)?.voters ?? [];
  attempt.awaited.add(peer);
  send(s, peer, { kind: 'election', round: attempt.round, last: { epoch, seq }, list });
}

/** Notes the lists in effect that a voter tells: this peer may not have them, and those on them have a vote (V8). */
function noteTold(s: State, by: PeerState, lists: readonly Electorate[]): void {
  if (wasVoter(s, by)) (s.told as Map<PeerKey, readonly Electorate[]>).set(by.key, lists);
}

/** ELECTION: refuse for the sake of a leader, answer and stand, or support. Nothing is stored. */
export function onElection(s: State, from: PeerState, election: Election): void {
  if (s.stopped) return;
  noteTold(s, from, [election.list]);
  const { round } = election;
  const leader = leaderAgainst(s, from) ?? synchronisingWinner(s, from.id);
  if (leader !== null) {
    send(s, from.id, { kind: 'refuse', round, leader });
    return;
  }
  if (from.id < s.self.id && canAnswer(s, election)) {
    send(s, from.id, { kind: 'answer', round });
    if (s.attempt === null) goToFront(s);
    return;
  }
  if (from.id > s.self.id && s.attempt?.kind === 'looking') {
    // This peer only puts off its own try: the higher one may turn out to be unable to win.
    endAttempt(s);
    putOffOwnTry(s);
  }
  send(s, from.id, { kind: 'support', round, ...logView(s) });
}

/** The established leader for whose sake a candidate is refused; null if there is no such reason. */
function leaderAgainst(s: State, candidate: PeerState): PeerId | null {
  const leader = heardLeader(s);
  if (leader === null || leader === candidate.id) return null;
  const list = newestList(s);
  const listed = list !== null && isIn(list.voters, candidate);
  // Its program may not know that it has to wait.
  const isTooEarly = waitsToLead(s, candidate.key);
  return leader > candidate.id || !listed || isTooEarly ? leader : null;
}

/** A winner that has been promised and makes progress is waited for (E5). */
function synchronisingWinner(s: State, candidate: PeerId): PeerId | null {
  const { attempt } = s;
  const { winner } = s.standing;
  if (attempt?.kind === 'synchronising' && s.now < attempt.progressAt + s.config.syncMs) {
    return s.self.id;
  }
  if (winner === null || winner.id === candidate || s.now >= winner.until) return null;
  return s.peers.get(winner.id)?.connected === true ? winner.id : null;
}

function canAnswer(s: State, election: Election): boolean {
  if (standReason(s) === null || !hearsQuorum(s) || s.now < s.standing.failedUntil) return false;
  if (s.attempt === null && s.now < s.standing.waitUntil) return false;
  if (comparePositions(election.last, s.log.last) <= 0) return true;
  const behind = election.last.seq - s.log.last.seq;
  return behind <= s.config.farBehindEntries && isIn(election.list, s.self);
}

/** ANSWER, SUPPORT or REFUSE to the present round. */
export function onLookReply(s: State, peer: PeerState, reply: Answer | Support | Refuse): void {
  const { attempt } = s;
  const from = peer.id;
  if (reply.kind === 'support') noteTold(s, peer, reply.lists);
  if (attempt?.kind !== 'looking' || reply.round !== attempt.round) return;
  attempt.awaited.delete(from);
  switch (reply.kind) {
    case 'answer':
      attempt.answered = true;
      break;
    case 'support':
      attempt.supports.set(from, reply);
      break;
    case 'refuse':
      attempt.refusedFor = { leader: reply.leader, by: from };
      // Whatever the others say, this leader can be followed now.
      if (s.peers.get(from)?.relayed?.id === reply.leader) attempt.awaited.clear();
      break;
    default:
      assertNever(reply, 'reply');
  }
  if (attempt.awaited.size === 0) decide(s, attempt);
}

/** The look is over: wait, follow at second hand, prepare, or lead provisionally. */
function decide(s: State, attempt: Looking): void {
  endAttempt(s);
  if (attempt.refusedFor !== null) {
    onRefused(s, attempt.refusedFor);
    return;
  }
  if (attempt.answered) {
    waitForHigher(s);
    return;
  }
  const views = new Map<PeerId, LogView>(attempt.supports);
  views.set(s.self.id, logView(s));
  const count = judgeVotes(s, views);
  if (count.quorum && count.listed) {
    if (isFarBehind(s, count) && s.standing.failures < DEFERRALS_MAX) {
      backOff(s);
      return;
    }
    // Looked at again right before PREPARE: the reason may have gone while replies came in.
    if (standReason(s) !== null) prepare(s);
    return;
  }
  backOff(s);
  if (count.quorum) return;
  // Nobody refuses this peer, and it cannot win. So it follows the leader of its peers, who pass on its messages. But
  // if it hears a quorum, it can win at the next try, or take up its epoch.
  const relayed = hearsQuorum(s) ? null : leaderBehindPeers(s);
  if (relayed !== null) becomeFollowing(s, relayed);
  else if (s.role.kind === 'leaderless') becomeLeadingProvisionally(s, null);
}

/**
 * A supporter that could lead has a much longer log. If this peer won, everybody would wait until it has caught up
 * (E5).
 */
function isFarBehind(s: State, { owner, best }: VoteCount): boolean {
  const newest = best.lists.at(-1) ?? [];
  if (best.last.seq - s.log.last.seq <= s.config.farBehindEntries) return false;
  return s.peers.get(owner)?.leaving !== true && newest.some(({ id }) => id === owner);
}

/** Follows the leader that a refusal named, through the peer that named it. */
function onRefused(s: State, { leader, by }: { leader: PeerId; by: PeerId }): void {
  if (s.role.kind === 'following') {
    // This peer has a leader to write to, so it tries again ever more seldom. But if that leader is leaving, the
    // others are about to hear so, and refuse no more.
    if (s.peers.get(leader)?.leaving === true) waitForNews(s);
    else backOff(s);
    // The others may hold on to it for an hour (E17), and each try wakes a quiet group.
    if (s.role.leader === leader && leader < s.self.id) yieldForLonger(s);
    return;
  }
  putOffOwnTry(s);
  const peer = s.peers.get(by);
  const relayed = peer === undefined ? null : leaderThrough(s, peer);
  if (relayed?.id === leader) becomeFollowing(s, relayed);
}

interface VoteCount {
  /** The voters are a quorum of each list in effect in the best log among them. */
  readonly quorum: boolean;
  /** This peer is in the newest of those lists. */
  readonly listed: boolean;
  readonly owner: PeerId;
  readonly best: LogView;
}

/** Judges votes by the lists of the best log among the voters, the one with the greatest end. */
function judgeVotes(s: State, views: ReadonlyMap<PeerId, LogView>): VoteCount {
  let owner = s.self.id;
  let best = must(views.get(owner), "this peer's log is among the votes");
  for (const [id, view] of views) {
    if (comparePositions(view.last, best.last) > 0) {
      best = view;
      owner = id;
    }
  }
  const newest = best.lists.at(-1) ?? [];
  return {
    quorum: isQuorumOfEach(s, best.lists, (id) => views.has(id)),
    listed: isIn(newest, s.self),
    owner,
    best,
  };
}

function failAttempt(s: State): void {
  if (s.attempt?.kind === 'synchronising') noteStatusChange(s);
  endAttempt(s);
  noteFailure(s);
}

/** Promises itself an epoch above everything seen; others are asked once that is stored. */
export function prepare(s: State): void {
  const epoch: Epoch = { number: s.highestNumber + 1, leader: s.self.id };
  becomeCandidate(s, epoch);
  beginAttempt(s, {
    kind: 'preparing',
    epoch,
    deadline: s.now + patience(s, s.config.prepareMs),
    awaited: new Set(),
    promises: new Map(),
  });
  afterWrites(s, { kind: 'own-promise', epoch });
}

/**
 * PREPARE: promise, unless something higher was promised, an established leader stands against it, or a winner makes
 * progress (E5). Without the last reason a leader that does not hear the winner would prepare above it, and the two
 * would take turns for ever.
 */
export function onPrepare(s: State, from: PeerState, { epoch }: Prepare): void {
  if (epoch.leader !== from.id || s.stopped || !hasHistory(s)) return;
  hearOfNumber(s, epoch.number);
  if (compareEpochs(epoch, s.promised) < 0) {
    send(s, from.id, { kind: 'reject', epoch, promised: s.promised, leader: null });
    return;
  }
  const leader = leaderAgainst(s, from) ?? synchronisingWinner(s, from.id);
  if (leader !== null) {
    send(s, from.id, { kind: 'reject', epoch, promised: s.promised, leader });
    return;
  }
  raisePromise(s, epoch);
  becomePromised(s, from.id);
  sendAfterWrites(s, from.id, { kind: 'promise', epoch, ...logView(s) });
}

/** An own promise is on disk: asks everyone, if its epoch is still being prepared. */
export function onOwnPromise(s: State, epoch: Epoch): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, epoch) !== 0) return;
  attempt.promises.set(s.self.id, logView(s));
  // The other peers get their full time to answer: what this peer's disk took does not count.
  attempt.deadline = s.now + patience(s, s.config.prepareMs);
  for (const peer of s.peers.values()) {
    if (peer.reachable && counts(s, peer)) askForPromise(s, attempt, peer.id);
  }
  maybeWin(s, attempt);
}

function askForPromise(s: State, attempt: Preparing, peer: PeerId): void {
  attempt.awaited.add(peer);
  send(s, peer, { kind: 'prepare', epoch: attempt.epoch });
}

/** PROMISE for the epoch that is being prepared. */
export function onPromise(s: State, from: PeerId, promise: PromiseGranted): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, promise.epoch) !== 0) return;
  attempt.promises.set(from, promise);
  attempt.awaited.delete(from);
  maybeWin(s, attempt);
}

/** REJECT of a PREPARE: a leader stands against it, or a promise that the next try must exceed. */
export function onPrepareRejected(s: State, from: PeerId, reject: Reject): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, reject.epoch) !== 0) return;
  if (!attempt.awaited.delete(from)) return;
  if (reject.leader !== null && reject.leader !== s.self.id) {
    failAttempt(s);
    onRefused(s, { leader: reject.leader, by: from });
    return;
  }
  if (attempt.awaited.size === 0) failAttempt(s);
}

function maybeWin(s: State, attempt: Preparing): void {
  if (!attempt.promises.has(s.self.id)) return;
  if (compareEpochs(attempt.epoch, s.promised) < 0) {
    // Meanwhile catch-up brought final entries of a higher epoch, so this attempt is void.
    failAttempt(s);
    return;
  }
  // Catch-up may also have brought entries since this peer promised. Its log of now is what counts.
  attempt.promises.set(s.self.id, logView(s));
  const { quorum, listed, owner, best } = judgeVotes(s, attempt.promises);
  if (!quorum || !listed) {
    if (attempt.awaited.size === 0) failAttempt(s);
    return;
  }
  stopCatchUp(s);
  if (owner === s.self.id) {
    becomeLeading(s, attempt.epoch);
    return;
  }
  const synchronising: Synchronising = {
    kind: 'synchronising',
    epoch: attempt.epoch,
    owner,
    target: best.last,
    request: 0,
    progressAt: s.now,
    deadline: s.now + patience(s, s.config.syncMs),
  };
  beginAttempt(s, synchronising);
  noteStatusChange(s);
  hurryHeartbeats(s);
  fetchRest(s, synchronising, 'end');
}

/**
 * Fetches what the best promised log has after the end of this one. After a mismatch it begins at this peer's mark.
 */
function fetchRest(s: State, attempt: Synchronising, from: 'end' | 'mark'): void {
  const place = s.log.positionAt(from === 'end' ? s.log.last.seq : s.mark);
  attempt.request = nextRequest(s);
  send(s, attempt.owner, {
    kind: 'fetch',
    request: attempt.request,
    after: must(place, 'the mark and all behind it are in memory'),
    epoch: attempt.epoch,
  });
}

/** ENTRIES for a synchronising winner: each batch is one log-matching append. */
export function onSynchronisingEntries(s: State, from: PeerId, batch: Entries): void {
  const { attempt } = s;
  if (attempt?.kind !== 'synchronising') return;
  if (attempt.request !== batch.request || attempt.owner !== from) return;
  if (!batch.matched) {
    // From this peer's mark on everything matches, unless the owner has promised somebody else.
    if (batch.prev.seq === s.mark) failAttempt(s);
    else fetchRest(s, attempt, 'mark');
    return;
  }
  const adoption = adopt(s, batch);
  // Entries of a higher epoch than the one that was promised make this attempt void.
  const isVoid = compareEpochs(s.promised, attempt.epoch) !== 0;
  if (adoption !== 'adopted' || batch.entries.length === 0 || isVoid) {
    failAttempt(s);
    return;
  }
  attempt.progressAt = s.now;
  attempt.deadline = s.now + patience(s, s.config.syncMs);
  const end = must(batch.entries.at(-1), 'the batch is not empty');
  if (comparePositions(end, attempt.target) < 0) {
    const after = { epoch: end.epoch, seq: end.seq };
    attempt.request = nextRequest(s);
    send(s, from, { kind: 'fetch', request: attempt.request, after, epoch: attempt.epoch });
    return;
  }
  if (isListed(s)) becomeLeading(s, attempt.epoch);
  else failAttempt(s);
}

/** Deadlines of the present attempt. */
export function checkAttempt(s: State): void {
  const { attempt } = s;
  if (attempt === null) return;
  const isOver = s.now >= attempt.deadline;
  switch (attempt.kind) {
    case 'looking':
      forgetLost(s, attempt.awaited);
      if (isOver || attempt.awaited.size === 0) decide(s, attempt);
      return;
    case 'preparing': {
      forgetLost(s, attempt.awaited);
      const asked = attempt.promises.has(s.self.id);
      if (isOver || (asked && attempt.awaited.size === 0)) failAttempt(s);
      return;
    }
    case 'synchronising':
      if (isOver || !isConnected(s, attempt.owner)) failAttempt(s);
      return;
    default:
      assertNever(attempt, 'attempt');
  }
}

/**
 * Waits no more for peers that are lost. A peer whose link merely broke is not lost: it is asked again on the next
 * one.
 */
function forgetLost(s: State, awaited: Set<PeerId>): void {
  for (const id of awaited) if (!isConnected(s, id)) awaited.delete(id);
}

/** A new link to a peer: the question or its answer may have been lost with the old one. */
export function onRelinkedForAttempt(s: State, peer: PeerId): void {
  const { attempt } = s;
  const other = s.peers.get(peer);
  if (attempt === null || other === undefined || !counts(s, other)) return;
  switch (attempt.kind) {
    case 'looking':
      if (!attempt.supports.has(peer)) askForSupport(s, attempt, peer);
      return;
    case 'preparing': {
      const asked = attempt.promises.has(s.self.id);
      if (asked && !attempt.promises.has(peer)) askForPromise(s, attempt, peer);
      return;
    }
    case 'synchronising':
      if (attempt.owner === peer) fetchRest(s, attempt, 'end');
      return;
    default:
      assertNever(attempt, 'attempt');
  }
}

/** Another key speaks for this id now: votes that came with the old one are not this peer's. */
export function dropVotes({ attempt }: State, id: PeerId): void {
  if (attempt?.kind === 'looking') attempt.supports.delete(id);
  if (attempt?.kind === 'preparing') attempt.promises.delete(id);
}
