/**
 * Measures one link against what its two ends have promised. Each heartbeat says when the next one will be written, whatever a burst
 * or the patience may excuse, and how late its recipient is by the same measure. So a peer knows for how long a link has been dead in
 * either direction. That alone is no reason to act: witnesses.ts and flap-damping.ts compare it with other links.
 */
import { maxHeartbeatIntervalMs } from '../config.ts';
import type { PeerState } from '../peers.ts';
import type { ReplicaState } from '../state.ts';

/** A retransmission timeout lasts a round trip, and doubles with each loss in a row. */
const STALL_ROUND_TRIPS = 3;
const STALL_MS_MAX = 6_000;

/** The lateness from which a link counts as dead, milliseconds. A busy process is late by less. */
export function deadAfterMs({ config }: ReplicaState): number {
  return config.verdictIntervals * config.heartbeatMs;
}

/** How long the peer's next heartbeat has waited behind the bytes that keep arriving, milliseconds. */
export function backlogMs({ config }: ReplicaState, { detector, heartbeat }: PeerState): number {
  const withinMs = heartbeat?.testimony?.links.writesWithinMs ?? Infinity;
  return Math.max(0, detector.flowingMs - withinMs - config.heartbeatMs);
}

/** How long a stall may last on a link that was working off a backlog when it fell silent, milliseconds. Full queues drop packets. */
function stallMs(s: ReplicaState, peer: PeerState): number {
  const { backlogAt, delay, detector } = peer;
  const waitedMs = backlogMs(s, peer);
  const isFull = waitedMs > 0 || detector.lastByteAt - backlogAt <= delay.latestMs;
  return isFull ? Math.min(STALL_ROUND_TRIPS * Math.max(delay.ms, waitedMs), STALL_MS_MAX) : 0;
}

/** When the peer's next byte is due. Only a trusted peer's heartbeat promises one. */
export function dueAt(s: ReplicaState, peer: PeerState): number {
  const { detector, heartbeat } = peer;
  const links = heartbeat?.testimony?.links;
  if (!links) return Infinity;
  const withinMs = Math.min(links.writesWithinMs, maxHeartbeatIntervalMs(s.config));
  return Math.max(detector.lastByteAt, detector.resumedAt) + withinMs + stallMs(s, peer);
}

/** How long the peer's next byte is overdue, milliseconds. */
export function lateMs(s: ReplicaState, peer: PeerState): number {
  return Math.max(0, s.now - dueAt(s, peer));
}

/** How long this peer's bytes are overdue at the other one, as far as that has said (T14). A pause of this process does not count. */
export function unheardMs(s: ReplicaState, peer: PeerState): number {
  const { detector, heartbeat } = peer;
  const toldMs = heartbeat?.testimony?.links.lateMs ?? 0;
  const sinceMs = toldMs < deadAfterMs(s) ? 0 : s.now - detector.lastByteAt;
  return Math.max(0, Math.min(toldMs + sinceMs, s.now - detector.resumedAt) - stallMs(s, peer));
}

/** How long the link has been dead in either direction, milliseconds. */
export function missedMs(s: ReplicaState, peer: PeerState): number {
  return Math.max(lateMs(s, peer), unheardMs(s, peer));
}

/** The link's round trip, milliseconds. */
export function lagMs(s: ReplicaState, peer: PeerState): number {
  return peer.delay.latestMs + backlogMs(s, peer);
}

/** When a leader must tell a follower that it no longer hears it. The next heartbeat may be seconds away (T14). */
export function warningDueAt(s: ReplicaState, peer: PeerState): number {
  const isOwed = s.role.kind === 'leading' && peer.isConnectedAndOpen && !peer.isWarned;
  // The millisecond absorbs rounding, so that the heartbeat does report a dead link.
  return isOwed ? dueAt(s, peer) + deadAfterMs(s) + 1 : Infinity;
}
