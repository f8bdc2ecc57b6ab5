/**
 * Idle detection. In a group without activity heartbeats slow down and failure detection takes longer, which makes
 * membership of many groups cheap. Any traffic other than a heartbeat restores the full rate on all peers, and an
 * unresponsive peer is then suspected as quickly as in an active group.
 */
import { quietIntervalMs } from '../config.ts';
import type { Input } from '../ready.ts';
import type { ReplicaState } from '../state.ts';
import { writable } from '../writable.ts';
import { hasFullRate, isGroupIdle } from './heartbeat-rate.ts';

/** Records activity, local or signalled by a peer's faster heartbeats. */
export function trackGroupActivity(s: ReplicaState): void {
  const wasQuiet = isGroupIdle(s);
  writable(s).busyAt = s.now;
  if (!wasQuiet) return;
  for (const peer of s.peers.values()) {
    const isFull = hasFullRate(s, peer);
    // This heartbeat wakes the other peer, which replies at once. Only sparse connections are left out (T4).
    if (isFull || peer.detector.intervalMs <= quietIntervalMs(s.config))
      peer.nextHeartbeatAt = s.now;
    if (isFull && !peer.suspected) peer.detector.expectSoon(s.now);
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
