/**
 * Idle detection. In a group without activity heartbeats slow down and failure detection takes longer, which makes
 * membership of many groups cheap. Any traffic other than a heartbeat restores the full rate on all peers, and an
 * unresponsive peer is then suspected as quickly as in an active group.
 */
import { sendHeartbeatsSoon } from '../peers.ts';
import type { Input } from '../ready.ts';
import type { ReplicaState } from '../state.ts';
import { writable } from '../writable.ts';

/** Only heartbeats have been exchanged for `quietAfterMs`. */
export function isGroupIdle({ busyAt, config, now }: ReplicaState): boolean {
  return now - busyAt >= config.quietAfterMs;
}

/** Records activity, local or signalled by a peer's faster heartbeats. */
export function trackGroupActivity(s: ReplicaState): void {
  const wasQuiet = isGroupIdle(s);
  writable(s).busyAt = s.now;
  if (!wasQuiet) return;
  // These heartbeats wake the other peers, which reply at once.
  sendHeartbeatsSoon(s);
  // Cap the measured round trip: a wrong measurement would delay the detection of a failed peer.
  const longest = s.config.heartbeatMs * s.config.floorIntervals;
  for (const { detector, rttMs, suspected } of s.peers.values()) {
    if (!suspected) detector.expectSoon(s.now + Math.min(rttMs ?? 0, longest));
  }
}

/** Whether an input counts as activity. Ticks, heartbeats and disk completions do not. */
export function isGroupActivity(input: Input): boolean {
  switch (input.kind) {
    case 'frame':
      return input.frame.kind !== 'heartbeat';
    case 'submit':
    case 'connected':
    case 'disconnected':
    case 'leave':
    case 'rename':
    case 'moved':
      return true;
    default:
      return false;
  }
}
