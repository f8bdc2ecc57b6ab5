/**
 * When heartbeats are due. A large group has n² connections, so only those along which a leader is followed keep the full rate. On all
 * others together, a peer sends a constant number of heartbeats a second (T4). Delay slows every rate down (T6).
 */
import { HEARTBEAT_MS_MIN, maxHeartbeatIntervalMs, quietIntervalMs } from '../config.ts';
import type { Heartbeat } from '../frames.ts';
import { isLargeGroup } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import { type ReplicaState, leaderRoute } from '../state.ts';
import { warningDueAt } from './links.ts';

/** Only heartbeats have been exchanged for `quietAfterMs`. */
export function isGroupIdle({ busyAt, config, now }: ReplicaState): boolean {
  return now - busyAt >= config.quietAfterMs;
}

/** This candidate has won its pre-vote. From then on the others rely on it as on a leader. */
export function isWinning({ attempt }: ReplicaState): boolean {
  return attempt !== null && attempt.kind !== 'pre-voting';
}

/** The connection has the full rate while the group is active. */
export function hasFullRate(s: ReplicaState, peer: PeerState): boolean {
  const { kind } = s.role;
  if (!isLargeGroup(s) || kind === 'leading' || isWinning(s)) return true;
  if (kind === 'leading-provisionally') return peer.heartbeat?.leader === s.self.id;
  return peer.id === leaderRoute(s) || peer.id === s.epoch.leader;
}

/** The sender has left the idle state (E15), or has begun to follow through this peer. A smaller step only reflects the delay. */
export function returnsToFullRate(
  { config }: ReplicaState,
  peer: PeerState,
  { intervalMs }: Heartbeat,
): boolean {
  const quietMs = quietIntervalMs(config);
  const beforeMs = peer.heartbeat?.intervalMs ?? 0;
  return intervalMs < quietMs && beforeMs >= Math.min(quietMs, intervalMs * config.quietFactor);
}

export function isHeartbeatDue(s: ReplicaState, peer: PeerState): boolean {
  if (s.now >= warningDueAt(s, peer)) return true;
  return s.now >= peer.nextHeartbeatAt || (peer.lacksOurRole && actsOnOurRole(s, peer));
}

/** The peer leads, looks for a way to a leader, or might yield to the last one (E11). Any other can wait for the next heartbeat. */
function actsOnOurRole(s: ReplicaState, peer: PeerState): boolean {
  if (hasFullRate(s, peer)) return true;
  // The role is about to change again.
  if (s.candidacy.winner !== null) return false;
  if (peer.heartbeat?.established !== true) return true;
  return s.role.kind !== 'following' && peer.id > s.epoch.leader;
}

/** The interval to announce to this peer, milliseconds. */
export function intervalTo(s: ReplicaState, peer: PeerState): number {
  const { config, pace } = s;
  // Match a peer that sends heartbeats faster, so that it does not suspect this one.
  const theirs = Math.max(peer.heartbeat?.intervalMs ?? Infinity, HEARTBEAT_MS_MIN);
  const heartbeatMs = Math.min(config.heartbeatMs, theirs);
  const quietMs = heartbeatMs * config.quietFactor;
  const stretch = stretchOf(s, peer);
  if (hasFullRate(s, peer)) return Math.max(isGroupIdle(s) ? quietMs : 0, heartbeatMs * stretch);
  // That peer follows the leader through this one.
  if (theirs < quietMs) return quietMs;
  return Math.min(quietMs * Math.ceil(pace.crowding) * stretch, maxHeartbeatIntervalMs(config));
}

/** More than one heartbeat in two round trips tells nothing new, and lengthens the queues. */
function stretchOf({ config, pace }: ReplicaState, peer: PeerState): number {
  const delayMs = Math.max(pace.sustainedMs, peer.delay.sustainedMs);
  return Math.max(1, Math.floor((2 * delayMs) / config.heartbeatMs));
}

/** A link to the leader is judged by its heartbeats, so delay slows them only to the quiet rate, or in a crowd to a constant number (T10). */
function longestGapMs(s: ReplicaState, peer: PeerState): number {
  const { config, pace, role } = s;
  const isJudged =
    role.kind === 'leading' || (role.kind === 'following' && role.leader === peer.id);
  return isJudged ? quietIntervalMs(config) * Math.max(1, pace.crowding / 2) : Infinity;
}

/** When the heartbeat after one that announces `intervalMs` is due. */
export function nextHeartbeatAt(s: ReplicaState, peer: PeerState, intervalMs: number): number {
  const quietMs = quietIntervalMs(s.config);
  // A connection gets slower than the quiet rate only once both ends have announced that.
  const acceptedMs = Math.max(quietMs, peer.heartbeat?.intervalMs ?? 0);
  const waitMs = Math.min(intervalMs, acceptedMs, longestGapMs(s, peer));
  const next = s.now + waitMs;
  // Idle heartbeats are aligned, so that an app in many groups wakes once for all of them.
  if (isGroupIdle(s)) return next - (next % Math.min(waitMs, quietMs));
  if (waitMs <= quietMs) return next;
  // Jitter spreads sparse heartbeats, so that some connection always has a fresh sample of the delay. Several share one turn.
  const spread = next - (s.random.unit() * waitMs) / 4;
  return spread - (spread % s.config.heartbeatMs);
}
