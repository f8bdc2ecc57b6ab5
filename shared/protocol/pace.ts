/**
 * How timeouts and rates follow the network and the size of the group (T1 to T9). All of it derives from the connections' delay
 * estimates (delay-estimate.ts). In a small group on a fast network, each function here gives the configured value.
 */
import { markStatusDirty } from './output.ts';
import type { PeerState } from './peers.ts';
import { type ReplicaState, isOutvoted, newestVoterSet } from './state.ts';
import { isKnownVoter } from './trust.ts';
import type { PeerId } from './types.ts';
import { writable } from './writable.ts';

/** A live peer may be silent for this many round trips: TCP doubles its timeout with each of three losses in a row. */
export const PATIENCE_ROUND_TRIPS = 8;
/** Two slow connections are an early sign of a crowded medium, but may be just two bad links. They count up to this delay. */
const EARLY_SIGN_MS_MAX = 500;
/** The median delay at which the status begins to report a slow network, and the one at which it ends, milliseconds. */
const SLOW_MS = { from: 500, until: 200 };
/** A silence that begins this soon after a slow spell counts as part of it, milliseconds. */
const SLOW_LATELY_MS = 10_000;
/** A peer that withholds its echoes prolongs a timeout by at most this factor. */
const IN_TRANSIT_FACTOR_MAX = 16;
/** The queueing delay that a catch-up may cause for other members, milliseconds. */
const CATCH_UP_QUEUEING_MS = 50;
const CATCH_UP_SHRINK_MAX = 16;

/** What the connections to the voters have in common. */
export interface Pace {
  /** The delay to expect on any connection, milliseconds. */
  readonly delayMs: number;
  /** The median of their latest round trips, milliseconds. */
  readonly latestMs: number;
  /** The median of their sustained delays, milliseconds. */
  readonly sustainedMs: number;
  /** The patience that the slowest connection needs, milliseconds. */
  readonly longestPatienceMs: number;
  /** The size of the group as a multiple of `largeGroup`. */
  readonly crowding: number;
  readonly isSlow: boolean;
}

/** Renews the pace, and each failure detector's patience (T1). */
export function updatePace(s: ReplicaState): void {
  const open = [...s.peers.values()].filter((peer) => peer.isTransportOpen);
  const estimates = open
    .filter((peer) => peer.delay.rttMs !== null && isKnownVoter(s, peer))
    .map((peer) => peer.delay);
  const peaks = estimates.map(({ ms }) => ms).sort((a, b) => b - a);
  const sustained = estimates.map(({ sustainedMs }) => sustainedMs).sort((a, b) => b - a);
  const latest = estimates.map(({ latestMs }) => latestMs).sort((a, b) => b - a);
  const middle = estimates.length >> 1;
  const [longestMs = 0, secondMs = 0] = peaks;
  const medianMs = peaks[middle] ?? 0;
  const size = Math.max(newestVoterSet(s)?.voters.length ?? 0, open.length + 1);
  const isSlow = medianMs > (s.pace.isSlow ? SLOW_MS.until : SLOW_MS.from);
  if (isSlow !== s.pace.isSlow) markStatusDirty(s);
  writable(s).pace = {
    delayMs: Math.max(medianMs, Math.min(secondMs, EARLY_SIGN_MS_MAX)),
    latestMs: latest[middle] ?? 0,
    sustainedMs: sustained[middle] ?? 0,
    longestPatienceMs: PATIENCE_ROUND_TRIPS * longestMs,
    crowding: size / s.config.largeGroup,
    isSlow,
  };
  for (const peer of s.peers.values()) {
    peer.detector.patienceMs = patienceMs(s, peer);
    if (peer.detector.patienceMs > PATIENCE_ROUND_TRIPS * SLOW_MS.until) peer.slowAt = s.now;
  }
}

/**
 * The leader that this peer has lost on a slow network, while nothing shows that it is gone: their connection is open, no verdict
 * has been passed, and no other leader is established. The status goes on naming it (T9).
 */
export function overdueLeaderOf(s: ReplicaState): PeerId | null {
  const { epoch, peers, role } = s;
  const peer = peers.get(epoch.leader);
  if (role.kind === 'leading' || role.kind === 'following' || !peer?.isTransportOpen) return null;
  if (peer.detector.isGivenUp || isOutvoted(s, peer.id)) return null;
  const wasSlow = peer.slowAt >= peer.heartbeatAt - SLOW_LATELY_MS;
  return wasSlow && peer.heartbeat?.leader === peer.id ? peer.id : null;
}

export function hasSlowRoundTrips({ pace }: ReplicaState): boolean {
  return pace.latestMs > SLOW_MS.until;
}

export function isLargeGroup(s: ReplicaState): boolean {
  return s.pace.crowding >= 1;
}

/** How many messages each peer may have on the way to the leader, whatever the others send (T12). */
export function inflowShare(s: ReplicaState): number {
  if (!isLargeGroup(s)) return Infinity;
  return Math.ceil(s.config.inflowMessages / Math.max(1, s.peers.size));
}

/** How late a frame from this peer may be, or from any peer, milliseconds. */
export function patienceMs(s: ReplicaState, peer?: PeerState): number {
  const delayMs = Math.max(s.pace.delayMs, peer?.delay.ms ?? 0);
  return Math.max(PATIENCE_ROUND_TRIPS * delayMs, peer?.delay.burstMs ?? 0);
}

/** The time for one step of an election, which takes `ms` in a small group on a fast network (T5). A past peak does not count. */
export function electionStepMs(s: ReplicaState, ms: number): number {
  const voters = newestVoterSet(s)?.voters.length ?? 0;
  return Math.max(ms * Math.max(1, voters / s.config.largeGroup), 3 * s.pace.latestMs);
}

/** Whether the reply to a frame is late although neither can still be in a queue. Only then may the frame be repeated (T3). */
export function isOverdue(s: ReplicaState, to: PeerId, sentAt: number, timeoutMs: number): boolean {
  const waitedMs = s.now - sentAt;
  if (waitedMs < timeoutMs) return false;
  const delay = s.peers.get(to)?.delay;
  if (delay === undefined || waitedMs >= IN_TRANSIT_FACTOR_MAX * timeoutMs) return true;
  return !delay.isInTransit(sentAt) && delay.heardUpTo >= sentAt + timeoutMs / 2;
}

/** The size of a catch-up batch for this peer. It shrinks while frames queue on the way to the other voters (T7). */
export function catchUpBytes(s: ReplicaState, to: PeerId): number {
  let queueingMs = CATCH_UP_QUEUEING_MS;
  for (const peer of s.peers.values()) {
    if (peer.id !== to && peer.isConnectedAndOpen && isKnownVoter(s, peer))
      queueingMs = Math.max(queueingMs, peer.delay.queueingMs);
  }
  const shrink = Math.min((queueingMs / CATCH_UP_QUEUEING_MS) ** 2, CATCH_UP_SHRINK_MAX);
  return s.config.batchBytes / shrink;
}
