/**
 * When this peer stands for election, and how long it waits for others first. Only this file changes these
 * times. Whether there is a reason to stand is decided in election.ts.
 */
import type { Heartbeat } from '../messages.ts';
import { noteStatusChange } from '../output.ts';
import { type State, doubled, isConnected } from '../state.ts';
import type { PeerId, Seq } from '../types.ts';

/** After so many failures in a row the pause before the next try gets no longer. */
const FAILURES_MAX = 5;

export interface Standing {
  /** When it is this peer's turn to stand; null while it has no reason to. */
  standAt: number | null;
  /** How many peers above this one could stand when `standAt` was set. */
  above: number;
  /** Number of the last time that it stood. */
  round: number;
  /** It does not stand before this time. */
  waitUntil: number;
  /** The peer that was promised an epoch: how far it has got, and until when that is a reason to wait. */
  winner: { readonly id: PeerId; readonly progress: Seq; readonly until: number } | null;
  /** How often this peer has failed in a row. */
  failures: number;
  /** It has just failed: until then it neither answers others nor counts on winning. */
  failedUntil: number;
  /** How often it has led on above a promise in its way lately, and when last. */
  raises: number;
  raisedAt: number;
  /** When it lost the lead last, or was refused it. */
  yieldedAt: number;
  /** How long it lets lower peers lead after that, and until when. */
  yieldMs: number;
  yieldUntil: number;
}

// ---- its turn ----------------------------------------------------------------------------------

/** It is this peer's turn to stand. */
export function hasTurn({ standing, now }: State): boolean {
  return standing.standAt !== null && now >= standing.standAt;
}

/** Gets in line behind the peers above this one: the highest goes first. */
export function getInLine(s: State, above: number): void {
  const standing = s.standing as Standing;
  if (standing.standAt !== null && above >= standing.above) return;
  const { rankWaitMs } = s.config;
  const jitter = above === 0 ? 0 : s.random.unit() * rankWaitMs;
  const turn = s.now + above * rankWaitMs + jitter;
  standing.standAt = Math.min(standing.standAt ?? turn, turn);
  standing.above = above;
}

/** Gets in line behind all peers that can be elected, if it is not in line yet. */
export function getInLineLast(s: State): void {
  const standing = s.standing as Standing;
  standing.standAt ??= Math.max(s.now, standing.waitUntil) + s.config.prepareMs;
}

/** It is this peer's turn at once. */
export function goToFront(s: State): void {
  (s.standing as Standing).standAt = s.now;
}

/** There is no reason to stand any more. */
export function leaveLine(s: State): void {
  (s.standing as Standing).standAt = null;
}

/** Its turn has come: returns the number of this round. */
export function beginRound(s: State): number {
  const standing = s.standing as Standing;
  standing.standAt = null;
  standing.round += 1;
  return standing.round;
}

// ---- waiting for others ------------------------------------------------------------------------

/** Somebody else may win: this peer puts off its own try, and looks again soon. */
export function putOffOwnTry(s: State): void {
  wait(s, jittered(s, s.config.lookMs));
}

/** A higher peer has answered that it stands itself: it gets the time to win. */
export function waitForHigher(s: State): void {
  wait(s, jittered(s, s.config.prepareMs));
}

/** Others are about to hear what this peer has just heard: it gives them a moment. */
export function waitForNews(s: State): void {
  wait(s, s.config.rankWaitMs);
}

/** What this peer waited for has come, or never will. */
export function waitNoLonger(s: State): void {
  wait(s, 0);
}

function wait(s: State, ms: number): void {
  (s.standing as Standing).waitUntil = s.now + ms;
}

/** A number of milliseconds between `ms` and twice that, so that peers do not go on in step. */
function jittered(s: State, ms: number): number {
  return ms + s.random.unit() * ms;
}

// ---- a winner ----------------------------------------------------------------------------------

/** This peer has promised somebody an epoch, and waits for its COORDINATOR, but not for ever. */
export function waitForWinner(s: State, id: PeerId): void {
  const standing = s.standing as Standing;
  standing.standAt = null;
  // Its PREPARE may get through although it is not connected. Then we would not notice that it is lost.
  standing.winner = isConnected(s, id) ? { id, progress: 0, until: 0 } : null;
  wait(s, jittered(s, s.config.prepareMs));
}

/** The winner says how far it has got. While it makes progress, this peer goes on waiting (E5). */
export function waitOnForWinner(s: State, from: PeerId, { synchronising }: Heartbeat): void {
  const standing = s.standing as Standing;
  const { winner } = standing;
  if (winner === null || winner.id !== from || synchronising === null) return;
  if (winner.until !== 0 && synchronising <= winner.progress) return;
  if (winner.until === 0) noteStatusChange(s);
  const until = s.now + s.config.syncMs;
  standing.winner = { id: from, progress: synchronising, until };
  standing.waitUntil = Math.max(standing.waitUntil, until);
}

/** A winner that is lost announces nothing: there is nothing to wait for. */
export function forgetLostWinner(s: State): void {
  const { winner } = s.standing;
  if (winner === null || isConnected(s, winner.id)) return;
  forgetWinner(s);
  waitNoLonger(s);
  noteStatusChange(s);
}

/** Nobody that was promised an epoch is waited for any more. */
export function forgetWinner(s: State): void {
  (s.standing as Standing).winner = null;
}

// ---- failures ----------------------------------------------------------------------------------

/** This try led nowhere: pauses before the next one, longer each time. */
export function backOff(s: State): void {
  const standing = s.standing as Standing;
  standing.failures = Math.min(standing.failures + 1, FAILURES_MAX);
  wait(s, jittered(s, s.config.retryMs * 2 ** (standing.failures - 1)));
}

/** An attempt to win failed: for a while this peer does not say that it can. */
export function noteFailure(s: State): void {
  (s.standing as Standing).failedUntil = s.now + s.config.prepareMs;
  backOff(s);
}

/** There is an established leader: this peer, or one that it follows. */
export function forgetFailures(s: State): void {
  const standing = s.standing as Standing;
  standing.winner = null;
  standing.failures = 0;
}

/** How long replies are waited for. After failures it is longer: a round trip may just take that long here. */
export function patience(s: State, ms: number): number {
  return doubled(ms, s.standing.failures);
}

/** This leader leads on in a higher epoch, for the sake of somebody who had promised more. */
export function noteRaise(s: State): void {
  const standing = s.standing as Standing;
  standing.raises = raisesLately(s) + 1;
  standing.raisedAt = s.now;
}

/** How long a leader lets itself be refused before it does so. */
export function raisePatience(s: State): number {
  return doubled(s.config.reprepareMs, raisesLately(s));
}

function raisesLately({ standing, now, config }: State): number {
  const { raises, raisedAt } = standing;
  // A leader that is refused again waits for its next turn. That is no quiet time.
  const quietSince = raisedAt + doubled(config.reprepareMs, raises);
  return now - quietSince > config.yieldResetMs ? 0 : raises;
}

// ---- a lower leader ----------------------------------------------------------------------------

/** If this peer had the lead, it has lost it now. */
export function noteLostLead(s: State): void {
  const { role } = s;
  const led = role.kind === 'leading' || (role.kind === 'leading-provisionally' && role.resumable);
  if (led && !s.membership.leaving) yieldForLonger(s);
}

/**
 * This peer waits before it takes over from a lower leader, longer each time, so that a flapping peer does not cost the
 * others two elections a time (E11).
 */
export function yieldForLonger(s: State): void {
  const { config } = s;
  const standing = s.standing as Standing;
  if (s.now - standing.yieldedAt > config.yieldResetMs) standing.yieldMs = 0;
  standing.yieldMs =
    standing.yieldMs === 0 ? config.yieldMs : Math.min(standing.yieldMs * 2, config.yieldMaxMs);
  standing.yieldedAt = s.now;
  standing.yieldUntil = s.now + standing.yieldMs;
}

/** The next time at which one of these waits ends, if it is before `latest`. */
export function nextTurn({ standing, now }: State, latest: number): number {
  let at = latest;
  if (standing.standAt !== null) at = Math.min(at, standing.standAt);
  if (standing.waitUntil > now) at = Math.min(at, standing.waitUntil);
  if (standing.yieldUntil > now) at = Math.min(at, standing.yieldUntil);
  return at;
}
