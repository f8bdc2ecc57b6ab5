/**
 * Bully election (Garcia-Molina 1982) in three phases: pre-vote, prepare, announce.
 *
 * The highest peer that can win campaigns. Its pre-vote (ELECTION) persists nothing, so a candidate that cannot win
 * disrupts nothing (E2). With a quorum of supporters it collects durable promises (PREPARE), adopts the most up-to-date
 * promised log, and announces itself (COORDINATOR). Without a quorum it leads provisionally. A peer refuses a candidate
 * only for an established leader (E3) or a winner that is making progress (E5). A peer outside the newest voter set of
 * the more up-to-date log neither answers nor wins (E4).
 */
import { assertNever, must } from '../../util/assert.ts';
import { waitsToLead } from '../membership/membership.ts';
import type {
  Answer,
  Election,
  VoterIds,
  Entries,
  LogSummary,
  Prepare,
  PromiseGranted,
  PreVoteRefusal,
  Reject,
  Support,
} from '../frames.ts';
import { afterWrites, nextRequest, markStatusDirty, send, sendAfterWrites } from '../output.ts';
import { isLargeGroup, isOverdue } from '../pace.ts';
import { type PeerState, sendHeartbeatsSoon } from '../peers.ts';
import { appendFromPeer } from '../replication/append.ts';
import { stopCatchUp } from '../replication/catch-up.ts';
import type { PreVoting, Preparing, CampaignReason, Synchronising } from '../roles.ts';
import {
  type ReplicaState,
  activeVoterIds,
  hasHistory,
  heardLeader,
  hearsQuorum,
  isConnected,
  isInVoterSet,
  isOutvoted,
  isSelfVoter,
  isStandingDown,
  isQuorumOfEach,
  leaderThrough,
  logSummary,
  newestVoterSet,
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
import { isTrustedPeer, wasVoter } from '../trust.ts';
import {
  type Epoch,
  type PeerId,
  type PeerKey,
  compareEpochs,
  comparePositions,
} from '../types.ts';
import {
  backOff,
  beginRound,
  forgetLostWinner,
  scheduleCampaign,
  scheduleCampaignLast,
  campaignNow,
  isCampaignDue,
  cancelCampaign,
  letGoFirst,
  syncPatienceMs,
  trackFailure,
  replyTimeoutMs,
  postponeCampaign,
  waitForHigher,
  waitForPropagation,
  yieldForLonger,
} from './candidacy.ts';
import {
  expectsHigherLeader,
  hearsOfEstablished,
  indirectLeader,
  letsOthersLead,
  maybeYield,
  yields,
} from './flap-damping.ts';
import { campaignsLast, hasSaidItCampaignsLast } from './lead-wait.ts';
import { observeEpochNumber, raisePromise } from './promise.ts';
import { isDialling } from './start-up.ts';

/**
 * A candidate that is far behind defers to a more up-to-date peer this many times, then assumes that it will not
 * campaign.
 */
const DEFERRALS_MAX = 4;

/** Why this peer should campaign now; null if it should not. */
export function campaignReason(s: ReplicaState): CampaignReason | null {
  if (s.hasDiverged || isStandingDown(s) || !isSelfVoter(s)) return null;
  const { role } = s;
  switch (role.kind) {
    case 'leaderless':
      // While its first dials are outstanding (E21), a peer campaigns once, and again only when it hears a quorum or
      // learns of an established leader.
      if (s.candidacy.round > 0 && isDialling(s) && !mayReunite(s)) return null;
      return yields(s) ? null : 'no-leader';
    case 'leading':
      return null;
    case 'following':
      if (role.via !== null) return mayCampaignAgainst(s, role.leader) ? 'reunion' : null;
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

/** This peer has no established leader, but reaches a quorum or hears of such a leader (E1). */
function mayReunite(s: ReplicaState): boolean {
  return (hearsQuorum(s) || hearsOfEstablished(s)) && !yields(s);
}

/** This peer follows a lower leader indirectly and reaches a quorum, which will not refuse a higher candidate. */
function mayCampaignAgainst(s: ReplicaState, leader: PeerId): boolean {
  return s.self.id > leader && !letsOthersLead(s) && hearsQuorum(s);
}

/**
 * This peer is higher than the leader and caught up. The distance is measured to the leader's *last* seq: measured to
 * its commit index, takeovers could repeat forever before the lower leader commits anything (E6).
 */
function mayTakeOver(s: ReplicaState, leader: PeerId, epoch: Epoch): boolean {
  if (s.self.id < leader || letsOthersLead(s)) return false;
  if (expectsHigherLeader(s, leader)) return false;
  const { role } = s;
  if (role.kind !== 'following' || role.matched === 0 || role.behind) return false;
  const last = s.peers.get(leader)?.heartbeat?.last.seq;
  const final = s.log.epochAt(s.commitIndex);
  return (
    last !== undefined &&
    role.matched + s.config.caughtUpEntries >= Math.max(last, s.log.last.seq) &&
    final !== undefined &&
    compareEpochs(final, epoch) === 0
  );
}

/** Counts the reachable voters with a higher id that will campaign before this peer. */
function peersAbove(s: ReplicaState): number {
  const voterSet = newestVoterSet(s);
  if (voterSet === null) return 0;
  let above = 0;
  for (const { id } of voterSet.voters) {
    if (id <= s.self.id) continue;
    const peer = s.peers.get(id);
    if (peer?.isConnectedAndOpen === true && !peer.leaving && !hasSaidItCampaignsLast(s, peer))
      above++;
  }
  return above;
}

/**
 * A non-voter cannot win and does not campaign. If there is no leader it still leads provisionally, so that joining
 * peers can chat, but only after the voters have had time to elect one.
 */
function maybeLeadAsNonVoter(s: ReplicaState): void {
  if (s.role.kind !== 'leaderless' || s.attempt !== null) return;
  if (s.membership.leaving || s.hasDiverged) return;
  scheduleCampaignLast(s);
  if (isCampaignDue(s)) maybeLeadProvisionally(s);
}

/** Campaigns if there is a reason and the timer is due. A yielding peer follows its peers' leader instead. */
export function maybeCampaign(s: ReplicaState): void {
  forgetLostWinner(s);
  maybeYield(s);
  if (!isSelfVoter(s)) {
    maybeLeadAsNonVoter(s);
    return;
  }
  if (s.attempt !== null || campaignReason(s) === null) {
    cancelCampaign(s);
    return;
  }
  if (s.now < s.candidacy.waitUntil) return;
  const stableVoters = campaignsLast(s) ? (newestVoterSet(s)?.voters.length ?? 0) : 0;
  scheduleCampaign(s, peersAbove(s) + stableVoters);
  if (isCampaignDue(s)) startPreVote(s);
}

function startPreVote(s: ReplicaState): void {
  const reason = must(campaignReason(s), 'a campaign starts only with a reason');
  const attempt: PreVoting = {
    kind: 'pre-voting',
    round: beginRound(s),
    reason,
    askedAt: s.now,
    awaited: new Set(),
    supports: new Map(),
    answered: false,
    refusedFor: null,
  };
  beginAttempt(s, attempt);
  for (const peer of s.peers.values()) {
    if (peer.isConnectedAndOpen && isTrustedPeer(s, peer)) askForSupport(s, attempt, peer.id);
  }
  if (attempt.awaited.size === 0) decide(s, attempt);
}

function askForSupport(s: ReplicaState, attempt: PreVoting, peer: PeerId): void {
  const { epoch, seq } = s.log.last;
  const voterSet: VoterIds = newestVoterSet(s)?.voters ?? [];
  attempt.awaited.add(peer);
  send(s, peer, { kind: 'election', round: attempt.round, last: { epoch, seq }, voterSet });
}

/**
 * Records the active voter sets that a voter reports: this peer's log may lack them, and their members are trusted
 * (V8).
 */
function trackReportedVoters(s: ReplicaState, by: PeerState, voterSets: readonly VoterIds[]): void {
  if (wasVoter(s, by))
    (s.reportedVoterSets as Map<PeerKey, readonly VoterIds[]>).set(by.key, voterSets);
}

/** ELECTION (pre-vote): refuses in favour of a leader, answers and campaigns, or supports. Persists nothing. */
export function onElection(s: ReplicaState, from: PeerState, election: Election): void {
  if (s.hasDiverged) return;
  trackReportedVoters(s, from, [election.voterSet]);
  const { round } = election;
  const leader = leaderAgainst(s, from) ?? synchronisingWinner(s, from.id);
  if (leader !== null) {
    send(s, from.id, { kind: 'refuse', round, leader });
    return;
  }
  if (from.id < s.self.id && canAnswer(s, election)) {
    send(s, from.id, { kind: 'answer', round });
    // In a large group many peers answer, so each keeps to its turn (T5).
    if (s.attempt === null && !isLargeGroup(s)) campaignNow(s);
    return;
  }
  if (from.id > s.self.id && s.attempt?.kind === 'pre-voting') {
    // Only postpone this peer's campaign: the higher candidate may turn out to be unable to win.
    endAttempt(s);
    postponeCampaign(s);
  }
  if (from.id > s.self.id && isLargeGroup(s)) letGoFirst(s, from.id);
  send(s, from.id, { kind: 'support', round, ...logSummary(s) });
}

/** The established leader in whose favour the candidate is refused; null if there is none. */
function leaderAgainst(s: ReplicaState, candidate: PeerState): PeerId | null {
  const leader = heardLeader(s);
  if (leader === null || leader === candidate.id) return null;
  const voterSet = newestVoterSet(s);
  const listed = voterSet !== null && isInVoterSet(voterSet.voters, candidate);
  // The candidate's version or configuration may not apply the leadership delay itself.
  const isTooEarly = waitsToLead(s, candidate.key);
  return leader > candidate.id || !listed || isTooEarly ? leader : null;
}

/** The election's winner (this peer, or the one that it promised) while it makes progress in fetching entries (E5); otherwise null. */
function synchronisingWinner(s: ReplicaState, candidate: PeerId): PeerId | null {
  const { attempt } = s;
  const { winner } = s.candidacy;
  if (attempt?.kind === 'synchronising' && s.now < attempt.progressAt + syncPatienceMs(s)) {
    return s.self.id;
  }
  if (winner === null || winner.id === candidate || s.now >= winner.until) return null;
  return s.peers.get(winner.id)?.isConnected === true ? winner.id : null;
}

function canAnswer(s: ReplicaState, election: Election): boolean {
  if (campaignReason(s) === null || !hearsQuorum(s) || s.now < s.candidacy.failedUntil)
    return false;
  if (s.attempt === null && (s.now < s.candidacy.waitUntil || campaignsLast(s))) return false;
  if (comparePositions(election.last, s.log.last) <= 0) return true;
  const behind = election.last.seq - s.log.last.seq;
  return behind <= s.config.farBehindEntries && isInVoterSet(election.voterSet, s.self);
}

/** Handles ANSWER, SUPPORT or REFUSE for the current pre-vote round. */
export function onPreVoteReply(
  s: ReplicaState,
  peer: PeerState,
  reply: Answer | Support | PreVoteRefusal,
): void {
  const { attempt } = s;
  const from = peer.id;
  if (reply.kind === 'support') trackReportedVoters(s, peer, reply.voterSets);
  if (attempt?.kind !== 'pre-voting' || reply.round !== attempt.round) return;
  attempt.awaited.delete(from);
  switch (reply.kind) {
    case 'answer':
      attempt.answered = true;
      break;
    case 'support':
      attempt.supports.set(from, reply);
      break;
    case 'refuse':
      if (isOutvoted(s, reply.leader)) break;
      attempt.refusedFor = { leader: reply.leader, by: from };
      // This leader can be followed right away, whatever the other replies say.
      if (s.peers.get(from)?.followedLeader?.id === reply.leader) attempt.awaited.clear();
      break;
    default:
      assertNever(reply, 'reply');
  }
  if (attempt.awaited.size === 0) decide(s, attempt);
}

/** Ends the pre-vote: waits, follows indirectly, prepares, or leads provisionally. */
function decide(s: ReplicaState, attempt: PreVoting): void {
  endAttempt(s);
  if (attempt.refusedFor !== null) {
    onRefused(s, attempt.refusedFor);
    return;
  }
  if (attempt.answered) {
    waitForHigher(s);
    return;
  }
  const summaries = new Map<PeerId, LogSummary>(attempt.supports);
  summaries.set(s.self.id, logSummary(s));
  const count = tallyVotes(s, summaries);
  if (count.quorum && count.listed) {
    if (isFarBehind(s, count) && s.candidacy.failures < DEFERRALS_MAX) {
      backOff(s);
      return;
    }
    // Checked again right before PREPARE: the reason may have lapsed while the replies arrived.
    if (campaignReason(s) !== null) prepare(s);
    return;
  }
  backOff(s);
  if (count.quorum) return;
  // This peer was not refused but cannot win, so it follows its peers' leader and they forward its messages. If it
  // reaches a quorum, though, it can win the next round or resume its epoch.
  const indirect = hearsQuorum(s) ? null : indirectLeader(s);
  if (indirect !== null) becomeFollowing(s, indirect);
  else maybeLeadProvisionally(s);
}

function maybeLeadProvisionally(s: ReplicaState): void {
  if (s.role.kind === 'leaderless' && !isDialling(s)) becomeLeadingProvisionally(s, null);
}

/** An electable supporter has a much longer log. If this peer won, the group would stall until it caught up (E5). */
function isFarBehind(s: ReplicaState, { bestPeer, best }: VoteCount): boolean {
  const newest = best.voterSets.at(-1) ?? [];
  if (best.last.seq - s.log.last.seq <= s.config.farBehindEntries) return false;
  return s.peers.get(bestPeer)?.leaving !== true && newest.some(({ id }) => id === bestPeer);
}

/** Follows the leader named in a refusal, through the peer that refused. */
function onRefused(s: ReplicaState, { leader, by }: { leader: PeerId; by: PeerId }): void {
  if (s.role.kind === 'following') {
    // This peer already follows a leader, so it backs off. If that leader is leaving, it waits only briefly: the other
    // peers are about to learn of that, and will stop refusing.
    if (s.peers.get(leader)?.leaving === true) waitForPropagation(s);
    else backOff(s);
    // Retry less often: the other peers may refuse a new voter for an hour (E17), and each attempt wakes an idle group.
    if (s.role.leader === leader && leader < s.self.id) yieldForLonger(s);
    return;
  }
  postponeCampaign(s);
  const peer = s.peers.get(by);
  const indirect = peer === undefined ? null : leaderThrough(s, peer);
  if (indirect?.id === leader) becomeFollowing(s, indirect);
}

interface VoteCount {
  /** The votes are a quorum of each active voter set in the most up-to-date log among them. */
  readonly quorum: boolean;
  /** This peer is in the newest of those voter sets. */
  readonly listed: boolean;
  readonly bestPeer: PeerId;
  readonly best: LogSummary;
}

/** Tallies votes against the voter sets of the most up-to-date log among the voting peers. */
function tallyVotes(s: ReplicaState, summaries: ReadonlyMap<PeerId, LogSummary>): VoteCount {
  let bestPeer = s.self.id;
  let best = must(summaries.get(bestPeer), "this peer's log is among the votes");
  for (const [id, summary] of summaries) {
    if (comparePositions(summary.last, best.last) > 0) {
      best = summary;
      bestPeer = id;
    }
  }
  const newest = best.voterSets.at(-1) ?? [];
  return {
    quorum: isQuorumOfEach(s, best.voterSets, (id) => summaries.has(id)),
    listed: isInVoterSet(newest, s.self),
    bestPeer,
    best,
  };
}

function failAttempt(s: ReplicaState): void {
  if (s.attempt?.kind === 'synchronising') markStatusDirty(s);
  endAttempt(s);
  trackFailure(s);
}

/** Promises itself an epoch above every one seen. PREPARE is sent once that promise is durable. */
export function prepare(s: ReplicaState): void {
  const epoch: Epoch = { number: s.highestNumber + 1, leader: s.self.id };
  becomeCandidate(s, epoch);
  beginAttempt(s, {
    kind: 'preparing',
    epoch,
    askedAt: s.now,
    awaited: new Set(),
    promises: new Map(),
  });
  // The last heartbeats were sparse ones, and would excuse a dead link for seconds (T18).
  if (isLargeGroup(s)) sendHeartbeatsSoon(s);
  afterWrites(s, { kind: 'own-promise', epoch });
}

/**
 * PREPARE: promises, unless this peer has promised a higher epoch, an established leader takes precedence, or a winner
 * is making progress (E5). Without the last condition, a leader that cannot hear the winner would prepare a higher
 * epoch, and the two would livelock.
 */
export function onPrepare(s: ReplicaState, from: PeerState, { epoch }: Prepare): void {
  if (epoch.leader !== from.id || s.hasDiverged || !hasHistory(s)) return;
  observeEpochNumber(s, epoch.number);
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
  sendAfterWrites(s, from.id, { kind: 'promise', epoch, ...logSummary(s) });
}

/** The candidate's own promise is durable: sends PREPARE, if that epoch is still being prepared. */
export function onOwnPromise(s: ReplicaState, epoch: Epoch): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, epoch) !== 0) return;
  attempt.promises.set(s.self.id, logSummary(s));
  // Restart the timeout: the time spent on this peer's disk must not shorten the others' time to reply.
  attempt.askedAt = s.now;
  for (const peer of s.peers.values()) {
    if (peer.isConnectedAndOpen && isTrustedPeer(s, peer)) askForPromise(s, attempt, peer.id);
  }
  maybeWin(s, attempt);
}

function askForPromise(s: ReplicaState, attempt: Preparing, peer: PeerId): void {
  attempt.awaited.add(peer);
  send(s, peer, { kind: 'prepare', epoch: attempt.epoch });
}

/** PROMISE for the epoch that is being prepared. */
export function onPromise(s: ReplicaState, from: PeerId, promise: PromiseGranted): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, promise.epoch) !== 0) return;
  attempt.promises.set(from, promise);
  attempt.awaited.delete(from);
  maybeWin(s, attempt);
}

/** REJECT of a PREPARE, in favour of a leader or because of a promise that the next attempt must exceed. */
export function onPrepareRejected(s: ReplicaState, from: PeerId, reject: Reject): void {
  const { attempt } = s;
  if (attempt?.kind !== 'preparing' || compareEpochs(attempt.epoch, reject.epoch) !== 0) return;
  if (!attempt.awaited.delete(from)) return;
  if (reject.leader !== null && reject.leader !== s.self.id && !isOutvoted(s, reject.leader)) {
    failAttempt(s);
    onRefused(s, { leader: reject.leader, by: from });
    return;
  }
  if (attempt.awaited.size === 0) failAttempt(s);
}

function maybeWin(s: ReplicaState, attempt: Preparing): void {
  if (!attempt.promises.has(s.self.id)) return;
  if (compareEpochs(attempt.epoch, s.promised) < 0) {
    // Meanwhile catch-up brought final entries of a higher epoch, so this attempt is void.
    failAttempt(s);
    return;
  }
  // Catch-up may also have appended entries since this peer promised, so use its current log.
  attempt.promises.set(s.self.id, logSummary(s));
  const { quorum, listed, bestPeer, best } = tallyVotes(s, attempt.promises);
  if (!quorum || !listed) {
    if (attempt.awaited.size === 0) failAttempt(s);
    return;
  }
  stopCatchUp(s);
  if (bestPeer === s.self.id) {
    becomeLeading(s, attempt.epoch);
    return;
  }
  const synchronising: Synchronising = {
    kind: 'synchronising',
    epoch: attempt.epoch,
    bestPeer,
    target: best.last,
    request: 0,
    progressAt: s.now,
  };
  beginAttempt(s, synchronising);
  markStatusDirty(s);
  sendHeartbeatsSoon(s);
  fetchRest(s, synchronising, 'end');
}

/**
 * Fetches the rest of the most up-to-date promised log: from the end of this log, or after a mismatch from the commit
 * index.
 */
function fetchRest(s: ReplicaState, attempt: Synchronising, from: 'end' | 'commit'): void {
  const position = s.log.positionAt(from === 'end' ? s.log.last.seq : s.commitIndex);
  attempt.request = nextRequest(s);
  send(s, attempt.bestPeer, {
    kind: 'fetch',
    request: attempt.request,
    after: must(position, 'the log from the commit index on is in memory'),
    epoch: attempt.epoch,
  });
}

/** ENTRIES for a synchronising winner: each batch is one log-matching append. */
export function onSynchronisingEntries(s: ReplicaState, from: PeerId, batch: Entries): void {
  const { attempt } = s;
  if (attempt?.kind !== 'synchronising') return;
  if (attempt.request !== batch.request || attempt.bestPeer !== from) return;
  if (!batch.matched) {
    // The logs always match at the commit index, unless the source has promised another candidate since.
    if (batch.prev.seq === s.commitIndex) failAttempt(s);
    else fetchRest(s, attempt, 'commit');
    return;
  }
  const adoption = appendFromPeer(s, batch);
  // Entries of a higher epoch than the one that was promised make this attempt void.
  const isVoid = compareEpochs(s.promised, attempt.epoch) !== 0;
  if (adoption !== 'adopted' || batch.entries.length === 0 || isVoid) {
    failAttempt(s);
    return;
  }
  attempt.progressAt = s.now;
  const end = must(batch.entries.at(-1), 'the batch is not empty');
  if (comparePositions(end, attempt.target) < 0) {
    const after = { epoch: end.epoch, seq: end.seq };
    attempt.request = nextRequest(s);
    send(s, from, { kind: 'fetch', request: attempt.request, after, epoch: attempt.epoch });
    return;
  }
  if (isSelfVoter(s)) becomeLeading(s, attempt.epoch);
  else failAttempt(s);
}

/** When a candidate stops waiting for replies. It moves with the delay (T5). */
export function deadlineOf(s: ReplicaState, { kind, askedAt }: PreVoting | Preparing): number {
  const { preVoteMs, prepareMs } = s.config;
  return askedAt + replyTimeoutMs(s, kind === 'pre-voting' ? preVoteMs : prepareMs);
}

/** A pre-vote that goes on beyond its deadline also asks the peers that have been heard since it began. */
function askLatecomers(s: ReplicaState, attempt: PreVoting): void {
  if (!awaitsQuorumInTransit(s, attempt)) return;
  for (const peer of s.peers.values()) {
    const wasAsked = attempt.awaited.has(peer.id) || attempt.supports.has(peer.id);
    if (!wasAsked && peer.isConnectedAndOpen && isTrustedPeer(s, peer))
      askForSupport(s, attempt, peer.id);
  }
}

/** The votes are no quorum yet, but would be with those that may still be in a queue (T3). */
function awaitsQuorumInTransit(s: ReplicaState, attempt: PreVoting | Preparing): boolean {
  if (attempt.kind === 'pre-voting' && (attempt.answered || attempt.refusedFor)) return false;
  const votes = attempt.kind === 'pre-voting' ? attempt.supports : attempt.promises;
  const hasVoted = (id: PeerId): boolean => id === s.self.id || votes.has(id);
  const mayVote = (id: PeerId): boolean =>
    attempt.awaited.has(id) && !isOverdue(s, id, attempt.askedAt, s.config.preVoteMs);
  const voterSets = activeVoterIds(s);
  if (isQuorumOfEach(s, voterSets, hasVoted)) return false;
  return isQuorumOfEach(s, voterSets, (id) => hasVoted(id) || mayVote(id));
}

/** Checks the deadlines of the current attempt. */
export function checkAttempt(s: ReplicaState): void {
  const { attempt } = s;
  if (attempt === null) return;
  if (attempt.kind === 'pre-voting' && s.now >= deadlineOf(s, attempt)) askLatecomers(s, attempt);
  const isTimedOut =
    attempt.kind === 'synchronising'
      ? isOverdue(s, attempt.bestPeer, attempt.progressAt, replyTimeoutMs(s, s.config.syncMs))
      : s.now >= deadlineOf(s, attempt) && !awaitsQuorumInTransit(s, attempt);
  switch (attempt.kind) {
    case 'pre-voting':
      stopAwaitingDisconnected(s, attempt.awaited);
      if (isTimedOut || attempt.awaited.size === 0) decide(s, attempt);
      return;
    case 'preparing': {
      stopAwaitingDisconnected(s, attempt.awaited);
      const hasSentPrepare = attempt.promises.has(s.self.id);
      if (isTimedOut || (hasSentPrepare && attempt.awaited.size === 0)) failAttempt(s);
      return;
    }
    case 'synchronising':
      if (isTimedOut || !isConnected(s, attempt.bestPeer)) failAttempt(s);
      return;
    default:
      assertNever(attempt, 'attempt');
  }
}

/**
 * Stops waiting for peers that are no longer connected. A peer whose connection merely dropped is still awaited, and is
 * asked again when it reconnects.
 */
function stopAwaitingDisconnected(s: ReplicaState, awaited: Set<PeerId>): void {
  for (const id of awaited) if (!isConnected(s, id)) awaited.delete(id);
}

/** Repeats the request after a reconnect: it or its reply may have been lost with the old connection. */
export function retryAttemptOnReconnect(s: ReplicaState, peer: PeerId): void {
  const { attempt } = s;
  const other = s.peers.get(peer);
  if (attempt === null || other === undefined || !isTrustedPeer(s, other)) return;
  switch (attempt.kind) {
    case 'pre-voting':
      if (!attempt.supports.has(peer)) askForSupport(s, attempt, peer);
      return;
    case 'preparing': {
      const hasSentPrepare = attempt.promises.has(s.self.id);
      if (hasSentPrepare && !attempt.promises.has(peer)) askForPromise(s, attempt, peer);
      return;
    }
    case 'synchronising':
      if (attempt.bestPeer === peer) fetchRest(s, attempt, 'end');
      return;
    default:
      assertNever(attempt, 'attempt');
  }
}

/** Discards the votes of `id` after a different key has connected under that id. */
export function dropVotes({ attempt }: ReplicaState, id: PeerId): void {
  if (attempt?.kind === 'pre-voting') attempt.supports.delete(id);
  if (attempt?.kind === 'preparing') attempt.promises.delete(id);
}
