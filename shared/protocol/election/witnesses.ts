/**
 * Tells a hung leader from a slow network by asking other peers, like SWIM's indirect probes (Das et al. 2002).
 *
 * A live leader is never silent towards everybody: however slow the network is, it keeps writing to its *deputies*, the highest
 * other voters (T10). Every heartbeat says how long its sender has had no byte from the leader, which makes each voter a *witness*. A
 * deputy that knows of no byte for too long asks them all. If half of them answer promptly, and none has had a byte, the network is not
 * the cause, and its *verdict* ends every peer's patience (T11). Slow answers defer the verdict. If a witness hears the leader,
 * dead-links.ts decides. An election's winner counts as a leader from its PREPARE on.
 *
 * Only deputies ask, so an inquiry costs O(n) frames.
 */
import { must } from '../../util/assert.ts';
import { defaultConfig, maxHeartbeatIntervalMs, quietIntervalMs } from '../config.ts';
import type { LinkReport, Testimony } from '../frames.ts';
import { markStatusDirty } from '../output.ts';
import type { PeerState } from '../peers.ts';
import {
  type ReplicaState,
  isOutvoted,
  isSelfVoter,
  leaderRoute,
  newestVoterSet,
} from '../state.ts';
import type { PeerId } from '../types.ts';
import { isGroupIdle, isWinning } from './heartbeat-rate.ts';
import { ownWait } from './lead-wait.ts';
import { deadAfterMs, lagMs, lateMs, missedMs, unheardMs } from './links.ts';

/** Enough that two bad links, or two deputies that fail with the leader, leave one. */
export const DEPUTIES = 3;
/** A verdict waits for this many of a witness's round trips more: queues that delay its answer delay the leader's bytes too. */
export const VERDICT_ROUND_TRIPS = 2;
/** A verdict stands for this multiple of the silence that it takes: long enough for an election. */
const VERDICT_STANDS = 2;

/** The peer that this one relies on for progress: the winner that it has promised, or else its last established leader. */
export function awaitedLeader({ candidacy, epoch }: ReplicaState): PeerId {
  return candidacy.winner?.id ?? epoch.leader;
}

/** The connected voters other than `leader`, highest first. */
export function witnessesOf(s: ReplicaState, leader: PeerId): PeerState[] {
  const witnesses: PeerState[] = [];
  for (const { id, key } of newestVoterSet(s)?.voters ?? []) {
    const peer = s.peers.get(id);
    if (id !== leader && peer?.key === key && peer.isConnectedAndOpen) witnesses.push(peer);
  }
  return witnesses.reverse();
}

function deputyIntervalMs(s: ReplicaState): number {
  return isGroupIdle(s) ? quietIntervalMs(s.config) : s.config.heartbeatMs;
}

/** Lets no delay slow down a leader's heartbeats to its deputies (T10). */
export function keepDeputiesInformed(s: ReplicaState): void {
  const witnesses = isWinning(s) || s.role.kind === 'leading' ? witnessesOf(s, s.self.id) : [];
  if (witnesses.length < 2) return;
  for (const deputy of witnesses.slice(0, DEPUTIES))
    deputy.nextHeartbeatAt = Math.min(deputy.nextHeartbeatAt, s.now + deputyIntervalMs(s));
}

/** The testimony of the heartbeat that goes to `peer` now. */
export function takeTestimony(s: ReplicaState, peer: PeerState): Testimony {
  const { purpose, about } = peer.nextTestimony ?? { purpose: 'report', about: awaitedLeader(s) };
  peer.nextTestimony = null;
  const leader = s.peers.get(about);
  const silenceMs = leader === undefined ? null : s.now - leader.detector.lastByteAt;
  const links: LinkReport = {
    writesWithinMs: Math.max(0, peer.nextHeartbeatAt - s.now),
    lateMs: lateMs(s, peer),
    missedMs: leader === undefined ? 0 : missedMs(s, leader),
    lagMs: leader === undefined ? 0 : lagMs(s, leader),
    wait: ownWait(s),
  };
  peer.isWarned = links.lateMs >= deadAfterMs(s);
  return { purpose, about, silenceMs, deputyIntervalMs: deputyIntervalMs(s), links };
}

/** How often a leader has promised to write to its deputies, and the unit in which its lateness counts; null until a heartbeat of it has counted. */
function promiseOf(
  { config }: ReplicaState,
  { heartbeat }: PeerState,
): { readonly intervalMs: number; readonly unitMs: number } | null {
  if (!heartbeat?.testimony) return null;
  const intervalMs = Math.min(heartbeat.testimony.deputyIntervalMs, maxHeartbeatIntervalMs(config));
  // A short interval of this peer is no reason to be strict with a leader that has the default.
  const leadersMs = Math.min(intervalMs, defaultConfig.heartbeatMs);
  return { intervalMs, unitMs: Math.max(config.heartbeatMs, leadersMs) };
}

/** How long a link to this leader must be dead before anybody acts on it, milliseconds. */
export function limitMsFor(s: ReplicaState, leader: PeerState): number {
  return s.config.verdictIntervals * (promiseOf(s, leader)?.unitMs ?? s.config.heartbeatMs);
}

/** Answers a question at once. Adopts a voter's verdict, unless that leader is on time here, or another one is established. */
export function onTestimony(s: ReplicaState, from: PeerState, testimony: Testimony): void {
  if (testimony.purpose === 'report') return;
  from.nextTestimony ??= { purpose: 'report', about: testimony.about };
  from.nextHeartbeatAt = s.now;
  const leader = s.peers.get(testimony.about);
  if (testimony.purpose !== 'verdict' || leader === undefined) return;
  const isEstablished = s.role.kind === 'leading' || s.role.kind === 'following';
  if (isEstablished && leader.id !== awaitedLeader(s)) return;
  if (misses(s, leader) && witnessesOf(s, leader.id).includes(from)) giveUp(s, leader);
}

function isLate(s: ReplicaState, leader: PeerState): boolean {
  const promise = promiseOf(s, leader);
  if (promise === null) return false;
  return s.now - leader.detector.lastByteAt > promise.intervalMs + promise.unitMs;
}

function misses(s: ReplicaState, leader: PeerState): boolean {
  return isLate(s, leader) || unheardMs(s, leader) > s.config.heartbeatMs;
}

/** Without waiting for a tick: the ELECTION of the verdict's sender comes next, and must not be refused. */
function giveUp(s: ReplicaState, leader: PeerState): void {
  const until = s.now + VERDICT_STANDS * limitMsFor(s, leader);
  if (!isOutvoted(s, leader.id)) markStatusDirty(s);
  leader.verdict = { until, promised: s.promised };
  if (unheardMs(s, leader) > s.config.heartbeatMs) leader.hearsUs = false;
  if (!isLate(s, leader) || leader.detector.isGivenUp) return;
  leader.detector.giveUp();
  leader.suspected = true;
  markStatusDirty(s);
}

/** Gives the leader up. A deputy tells everybody once, and then again each witness that still follows it. */
export function passVerdict(
  s: ReplicaState,
  leader: PeerState,
  witnesses: readonly PeerState[],
): void {
  const isNews = !isOutvoted(s, leader.id);
  giveUp(s, leader);
  if (rankAmong(s, witnesses) >= DEPUTIES) return;
  const recipients = isNews
    ? [...s.peers.values()].filter((peer) => peer !== leader)
    : witnesses.filter((peer) => peer.heartbeat?.leader === leader.id && mayAsk(s, peer));
  for (const peer of recipients) ask(s, peer, 'verdict', leader);
}

function rankAmong(s: ReplicaState, witnesses: readonly PeerState[]): number {
  return witnesses.filter(({ id }) => id > s.self.id).length;
}

/** Some voter still waits for this leader. One such voter refuses every candidate. */
export function isAwaited(
  s: ReplicaState,
  leader: PeerState,
  witnesses: readonly PeerState[],
): boolean {
  if (s.candidacy.winner !== null || leaderRoute(s) === leader.id) return true;
  return witnesses.some((witness) => follows(witness, leader));
}

/** A deputy's view of its leader's silence. */
interface Inquiry {
  readonly leader: PeerState;
  readonly witnesses: readonly PeerState[];
  /** A verdict needs testimony that the silence has lasted until then. */
  readonly overdueAt: number;
}

/** Null unless this peer is a deputy, and misses a leader that some voter still waits for. */
function inquiryOf(s: ReplicaState): Inquiry | null {
  const leader = s.peers.get(awaitedLeader(s));
  if (leader === undefined || !isLate(s, leader) || !isSelfVoter(s)) return null;
  const witnesses = witnessesOf(s, leader.id);
  const rank = rankAmong(s, witnesses);
  if (rank >= DEPUTIES || witnesses.length === 0) return null;
  if (!isAwaited(s, leader, witnesses)) return null;
  const followers = witnesses.filter((witness) => follows(witness, leader));
  // A new voter's last heartbeat may be from before it was trusted. It may hear the leader.
  if (followers.some(({ heartbeat }) => heartbeat?.testimony === null)) return null;
  let heardAt = Math.max(leader.detector.lastByteAt, leader.detector.resumedAt);
  for (const witness of witnesses) {
    const silenceMs = silenceReportedBy(witness, leader);
    if (silenceMs !== null) heardAt = Math.max(heardAt, witness.delay.heardUpTo - silenceMs);
  }
  const { intervalMs, unitMs } = must(promiseOf(s, leader), 'only a promise makes a leader late');
  const overdueAt = heardAt + intervalMs + (s.config.verdictIntervals + rank) * unitMs;
  return { leader, witnesses, overdueAt };
}

export function follows({ followedLeader }: PeerState, leader: PeerState): boolean {
  return followedLeader?.id === leader.id;
}

/** Without an echo, the time of a testimony is unknown. */
export function silenceReportedBy({ heartbeat }: PeerState, leader: PeerState): number | null {
  if (heartbeat?.testimony?.about !== leader.id || heartbeat.echo === null) return null;
  return heartbeat.testimony.silenceMs;
}

/** The first question goes out early, so that a witness that hears the leader has its say before the verdict. */
function firstQuestionAt({ config }: ReplicaState, { overdueAt }: Inquiry): number {
  return overdueAt - config.heartbeatMs / 2;
}

/** When {@link inquire} has something to do, unless the leader is heard first. */
export function nextInquiryAt(s: ReplicaState): number {
  const inquiry = inquiryOf(s);
  return inquiry === null ? Infinity : firstQuestionAt(s, inquiry);
}

/** Passes a verdict on a leader that no witness hears, or asks them (T11). */
export function inquire(s: ReplicaState): void {
  const inquiry = inquiryOf(s);
  if (inquiry === null || s.now < firstQuestionAt(s, inquiry)) return;
  const { leader, overdueAt, witnesses } = inquiry;
  const confirming = witnesses.filter((witness) => {
    const { heardUpTo, rttMs } = witness.delay;
    if (rttMs === null || silenceReportedBy(witness, leader) === null) return false;
    return heardUpTo >= overdueAt + VERDICT_ROUND_TRIPS * rttMs;
  });
  if (2 * confirming.length >= witnesses.length) passVerdict(s, leader, witnesses);
  else for (const witness of witnesses) if (mayAsk(s, witness)) ask(s, witness, 'question', leader);
}

/** The last question to this peer has arrived, and is at least `gapMs` old. */
export function mayAsk(
  s: ReplicaState,
  { askedAt, delay }: PeerState,
  gapMs = s.config.heartbeatMs,
): boolean {
  return askedAt === null || (s.now - askedAt >= gapMs && !delay.isInTransit(askedAt));
}

export function ask(
  s: ReplicaState,
  peer: PeerState,
  purpose: 'question' | 'verdict',
  leader: PeerState,
): void {
  peer.nextTestimony = { purpose, about: leader.id };
  peer.nextHeartbeatAt = s.now;
  peer.askedAt = s.now;
}
