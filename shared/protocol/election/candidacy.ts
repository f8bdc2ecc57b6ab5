/**
 * Election timers: when this peer campaigns, and how long it first waits or backs off. Only this file changes them;
 * election.ts decides whether there is a reason to campaign.
 */
import { quietIntervalMs } from '../config.ts';
import type { AnnouncedWait, KeptHeartbeat } from '../frames.ts';
import { markStatusDirty } from '../output.ts';
import { electionStepMs, hasSlowRoundTrips, patienceMs } from '../pace.ts';
import { type ReplicaState, exponentialBackoffMs, isConnected } from '../state.ts';
import type { PeerId, Seq } from '../types.ts';

/** The backoff stops growing after this many consecutive failures. */
const FAILURES_MAX = 5;
/** Pre-vote, prepare and announce. */
const ELECTION_STEPS = 3;
/** Flap damping doubles up to this many breaks. Then it quadruples, so that it soon outlasts the gaps between rare ones. */
const GENTLE_BREAKS = 3;

export interface Candidacy {
  /** When this peer is due to campaign; null while it has no reason to. */
  campaignAt: number | null;
  /** Number of eligible higher peers when `campaignAt` was set. */
  higherPeerCount: number;
  /** Number of this peer's latest pre-vote round. */
  round: number;
  /** This peer does not campaign before this time. */
  waitUntil: number;
  /** The higher candidates that this peer has let go first since it last had an established leader. */
  readonly awaitedCandidates: Set<PeerId>;
  /** The candidate that this peer promised: its synchronisation progress, and until when this peer waits for it. */
  winner: { readonly id: PeerId; readonly progress: Seq; readonly until: number } | null;
  /** Consecutive failed attempts. */
  failures: number;
  /** After a failed attempt, this peer does not ANSWER other candidates until this time. */
  failedUntil: number;
  /** How often this leader has recently raised its epoch above a follower's promise, and when it last did. */
  raises: number;
  raisedAt: number;
  /** When this peer last lost leadership or was refused it. */
  yieldedAt: number;
  /** The current flap-damping delay, during which lower peers may lead, and its end. */
  yieldMs: number;
  yieldUntil: number;
  /** How often this peer's connection has broken since it lost the lead to a lower peer, that time included, and when it last was broken. */
  breaks: number;
  brokenAt: number;
  /** It is broken now. Watched only while there are recent breaks. */
  isCutOff: boolean;
  /** The wait that this peer's status last had a reason to show. */
  announcedWait: AnnouncedWait | null;
}

// ---- scheduling a campaign ---------------------------------------------------------------------

export function isCampaignDue({ candidacy, now }: ReplicaState): boolean {
  return candidacy.campaignAt !== null && now >= candidacy.campaignAt;
}

/** Schedules a campaign, delayed by the number of higher peers, so that the highest goes first. */
export function scheduleCampaign(s: ReplicaState, above: number): void {
  const candidacy = s.candidacy as Candidacy;
  if (candidacy.campaignAt !== null && above >= candidacy.higherPeerCount) return;
  const { rankWaitMs, rankWaitMaxMs } = s.config;
  const jitter = above === 0 ? 0 : s.random.unit() * rankWaitMs;
  // Where an ELECTION takes longer to arrive, each such step lets twice as many peers campaign (T5).
  const stepMs = Math.min(electionStepMs(s, rankWaitMs), rankWaitMaxMs);
  const slowerMs = (stepMs - rankWaitMs) * Math.log2(1 + above);
  const dueAt = s.now + above * rankWaitMs + slowerMs + jitter;
  candidacy.campaignAt = Math.min(candidacy.campaignAt ?? dueAt, dueAt);
  candidacy.higherPeerCount = above;
}

/** Schedules a non-voter's campaign for when the voters have had time to elect a leader, unless one is scheduled already. */
export function scheduleCampaignLast(s: ReplicaState): void {
  const candidacy = s.candidacy as Candidacy;
  candidacy.campaignAt ??=
    Math.max(s.now, candidacy.waitUntil) + electionStepMs(s, s.config.prepareMs);
}

export function campaignNow(s: ReplicaState): void {
  (s.candidacy as Candidacy).campaignAt = s.now;
}

export function cancelCampaign(s: ReplicaState): void {
  (s.candidacy as Candidacy).campaignAt = null;
}

/** Starts a pre-vote round and returns its number. */
export function beginRound(s: ReplicaState): number {
  const candidacy = s.candidacy as Candidacy;
  candidacy.campaignAt = null;
  candidacy.round += 1;
  return candidacy.round;
}

// ---- waiting for others ------------------------------------------------------------------------

/** Another candidate may win: postpones this peer's campaign by about one pre-vote timeout. */
export function postponeCampaign(s: ReplicaState): void {
  wait(s, jittered(s, s.config.preVoteMs));
}

/** A higher peer campaigns: lets it go first (T5). Only once, because it may be unable to win. */
export function letGoFirst(s: ReplicaState, candidate: PeerId): void {
  const { awaitedCandidates, campaignAt } = s.candidacy as Candidacy;
  if (campaignAt === null || awaitedCandidates.has(candidate)) return;
  awaitedCandidates.add(candidate);
  (s.candidacy as Candidacy).campaignAt = campaignAt + electionStepMs(s, s.config.preVoteMs);
}

/** A higher peer has answered and campaigns itself: gives it time to win. */
export function waitForHigher(s: ReplicaState): void {
  wait(s, jittered(s, s.config.prepareMs));
}

/** Waits briefly, so that the other peers learn what this peer has just learned. */
export function waitForPropagation(s: ReplicaState): void {
  wait(s, s.config.rankWaitMs);
}

export function clearElectionDelay(s: ReplicaState): void {
  wait(s, 0);
}

/** Shortens the waits that began on a slower network, on which a step of `prepareMs` took `stepBeforeMs` (T5). */
export function shortenWaits(s: ReplicaState, stepBeforeMs: number): void {
  const candidacy = s.candidacy as Candidacy;
  const share = electionStepMs(s, s.config.prepareMs) / stepBeforeMs;
  if (share >= 1 || candidacy.winner !== null) return;
  const shortened = (at: number): number => Math.min(at, s.now + (at - s.now) * share);
  candidacy.waitUntil = shortened(candidacy.waitUntil);
  if (candidacy.campaignAt !== null) candidacy.campaignAt = shortened(candidacy.campaignAt);
}

function wait(s: ReplicaState, ms: number): void {
  (s.candidacy as Candidacy).waitUntil = s.now + ms;
}

/** A duration between one election step of `ms` and twice that, so that peers do not retry in lockstep. */
function jittered(s: ReplicaState, ms: number): number {
  return electionStepMs(s, ms) * (1 + s.random.unit());
}

// ---- waiting for the promised candidate --------------------------------------------------------

/** After promising an epoch to `id`, waits a bounded time for its COORDINATOR. */
export function waitForWinner(s: ReplicaState, id: PeerId): void {
  const candidacy = s.candidacy as Candidacy;
  candidacy.campaignAt = null;
  // A PREPARE can arrive from a peer that is not connected, whose failure this peer would not detect.
  candidacy.winner = isConnected(s, id) ? { id, progress: 0, until: 0 } : null;
  wait(s, jittered(s, s.config.prepareMs));
}

/** Extends the wait for the winner as long as its heartbeats report synchronisation progress (E5). */
export function extendWaitForWinner(
  s: ReplicaState,
  from: PeerId,
  { synchronising }: KeptHeartbeat,
): void {
  const candidacy = s.candidacy as Candidacy;
  const { winner } = candidacy;
  if (winner === null || winner.id !== from || synchronising === null) return;
  if (winner.until !== 0 && synchronising <= winner.progress) return;
  if (winner.until === 0) markStatusDirty(s);
  const until = s.now + syncPatienceMs(s);
  candidacy.winner = { id: from, progress: synchronising, until };
  candidacy.waitUntil = Math.max(candidacy.waitUntil, until);
}

/** How long a winner may take for one batch before other candidates are heard again. */
export function syncPatienceMs(s: ReplicaState): number {
  return Math.max(s.config.syncMs, patienceMs(s));
}

/** Stops waiting for a winner that is no longer connected. */
export function forgetLostWinner(s: ReplicaState): void {
  const { winner } = s.candidacy;
  if (winner === null || isConnected(s, winner.id)) return;
  forgetWinner(s);
  clearElectionDelay(s);
  markStatusDirty(s);
}

/** A winner that follows another peer has given up. While it is awaited, this peer's testimony says nothing about the leader (T16). */
export function forgetWinnerThatFollows(
  s: ReplicaState,
  from: PeerId,
  { leader }: KeptHeartbeat,
): void {
  if (s.candidacy.winner?.id !== from || leader === null || leader === from) return;
  forgetWinner(s);
  markStatusDirty(s);
}

export function forgetWinner(s: ReplicaState): void {
  (s.candidacy as Candidacy).winner = null;
}

// ---- backoff -----------------------------------------------------------------------------------

/** Exponential backoff with jitter after a failed attempt. */
export function backOff(s: ReplicaState): void {
  const candidacy = s.candidacy as Candidacy;
  candidacy.failures = Math.min(candidacy.failures + 1, FAILURES_MAX);
  wait(s, jittered(s, s.config.retryMs * 2 ** (candidacy.failures - 1)));
}

/** Records a failed attempt: backs off, and for a while does not ANSWER other candidates. */
export function trackFailure(s: ReplicaState): void {
  (s.candidacy as Candidacy).failedUntil = s.now + s.config.prepareMs;
  backOff(s);
}

/** Resets the backoff once this peer is, or follows, an established leader. */
export function resetElectionBackoff(s: ReplicaState): void {
  const candidacy = s.candidacy as Candidacy;
  candidacy.winner = null;
  candidacy.failures = 0;
  candidacy.awaitedCandidates.clear();
}

/** The timeout for replies. It doubles with each failure, because the round trip may simply be that slow. */
export function replyTimeoutMs(s: ReplicaState, ms: number): number {
  return Math.max(exponentialBackoffMs(ms, s.candidacy.failures), electionStepMs(s, ms));
}

/** Records that this leader moves to a higher epoch because a follower had promised one above its own. */
export function trackEpochRaise(s: ReplicaState): void {
  const candidacy = s.candidacy as Candidacy;
  candidacy.raises = recentRaiseCount(s) + 1;
  candidacy.raisedAt = s.now;
}

/** How long a leader tolerates rejections before it raises its epoch. */
export function epochRaiseDelayMs(s: ReplicaState): number {
  const backoffMs = exponentialBackoffMs(s.config.reprepareMs, recentRaiseCount(s));
  return Math.max(backoffMs, ELECTION_STEPS * electionStepMs(s, 0));
}

function recentRaiseCount({ candidacy, now, config }: ReplicaState): number {
  const { raises, raisedAt } = candidacy;
  // The time that a rejected leader spends waiting for its next raise does not count towards the reset.
  const quietSince = raisedAt + exponentialBackoffMs(config.reprepareMs, raises);
  return now - quietSince > config.yieldResetMs ? 0 : raises;
}

// ---- flap damping ------------------------------------------------------------------------------

/** Starts flap damping if this peer was the leader. `successor` is null if it is unknown. */
export function trackLostLead(s: ReplicaState, successor: PeerId | null = null): void {
  const { role } = s;
  const led = role.kind === 'leading' || (role.kind === 'leading-provisionally' && role.resumable);
  if (!led || s.membership.leaving) return;
  if (successor === null || successor < s.self.id) trackBreak(s);
  yieldForLonger(s);
}

/** The breaks of this peer's connection; 0 once it has been calm for long after the wait that they caused. */
export function recentBreaks({ candidacy, config, now }: ReplicaState): number {
  return now - candidacy.yieldUntil > config.dampingMaxMs ? 0 : candidacy.breaks;
}

/** This peer's connection is broken: its wait starts again, and is longer if this is another break (E26). */
export function trackBreak(s: ReplicaState): void {
  const { config } = s;
  const candidacy = s.candidacy as Candidacy;
  const before = recentBreaks(s);
  const isSame = before > 0 && s.now - candidacy.brokenAt <= 2 * quietIntervalMs(config);
  const breaks = isSame ? before : before + 1;
  const doublings = breaks - 1 + Math.max(0, breaks - GENTLE_BREAKS);
  const waitMs = Math.min(config.yieldMs * 2 ** doublings, config.dampingMaxMs);
  candidacy.breaks = breaks;
  candidacy.brokenAt = s.now;
  candidacy.yieldUntil = Math.max(candidacy.yieldUntil, s.now + waitMs);
}

export function trackCutOff(s: ReplicaState, isCutOff: boolean): void {
  (s.candidacy as Candidacy).isCutOff = isCutOff;
  if (isCutOff) trackBreak(s);
}

/** Shows a change of this peer's wait in its status. */
export function trackWait(s: ReplicaState, wait: AnnouncedWait | null): void {
  (s.candidacy as Candidacy).announcedWait = wait;
  markStatusDirty(s);
}

/**
 * Delays this peer's next takeover from a lower leader, exponentially, so that a flapping peer does not cause two
 * elections per flap (E11).
 */
export function yieldForLonger(s: ReplicaState): void {
  const { config } = s;
  const candidacy = s.candidacy as Candidacy;
  if (s.now - candidacy.yieldedAt > config.yieldResetMs) candidacy.yieldMs = 0;
  candidacy.yieldMs =
    candidacy.yieldMs === 0 ? config.yieldMs : Math.min(candidacy.yieldMs * 2, config.yieldMaxMs);
  candidacy.yieldedAt = s.now;
  candidacy.breaks = recentBreaks(s);
  candidacy.yieldUntil = Math.max(candidacy.yieldUntil, s.now + candidacy.yieldMs);
}

/** That delay does not run out on a slow network, whose load may have cost this peer the lead, until the longest one is over (E11). */
export function yieldWhileSlow(s: ReplicaState): void {
  const candidacy = s.candidacy as Candidacy;
  if (s.now >= candidacy.yieldUntil || !hasSlowRoundTrips(s)) return;
  const { yieldMs, yieldMaxMs } = s.config;
  const until = Math.min(s.now + yieldMs, candidacy.yieldedAt + yieldMaxMs);
  candidacy.yieldUntil = Math.max(candidacy.yieldUntil, until);
}

/** The earliest expiry of these timers, or `latest` if that is sooner. */
export function nextElectionTimer({ candidacy, now }: ReplicaState, latest: number): number {
  let at = latest;
  if (candidacy.campaignAt !== null) at = Math.min(at, candidacy.campaignAt);
  if (candidacy.waitUntil > now) at = Math.min(at, candidacy.waitUntil);
  if (candidacy.yieldUntil > now) at = Math.min(at, candidacy.yieldUntil);
  return at;
}
