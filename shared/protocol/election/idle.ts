/**
 * A group in which nothing has happened for a while is quiet: heartbeats leave seldom, and it takes longer until a
 * silent peer is suspected. An app can then be in many groups at no cost. The first message, or anything else that is
 * more than a heartbeat, makes everybody fast again. A peer that does not answer then is suspected as soon as in any
 * other group.
 */
import { hurryHeartbeats } from '../peers.ts';
import type { Input } from '../ready.ts';
import type { State } from '../state.ts';

/** Nothing but heartbeats has come or gone for a while. */
export function isQuiet({ busyAt, config, now }: State): boolean {
  return now - busyAt >= config.quietAfterMs;
}

/** Something happens here, or a peer says by the pace of its heartbeats that something happens there. */
export function noteBusy(s: State): void {
  const wasQuiet = isQuiet(s);
  (s as { busyAt: number }).busyAt = s.now;
  if (!wasQuiet) return;
  // The others hear of it by these, and answer at once.
  hurryHeartbeats(s);
  // The measured round trip may be wrong. So it counts only up to a limit: otherwise a peer that is gone would be
  // waited for.
  const longest = s.config.heartbeatMs * s.config.floorIntervals;
  for (const { detector, rttMs, suspected } of s.peers.values()) {
    if (!suspected) detector.expectSoon(s.now + Math.min(rttMs ?? 0, longest));
  }
}

/** Whether an input is more than time that passes, a heartbeat, or an answer of the disk. */
export function isBusy(input: Input): boolean {
  switch (input.kind) {
    case 'message':
      return input.message.kind !== 'heartbeat';
    case 'submit':
    case 'link-up':
    case 'link-down':
    case 'leave':
    case 'rename':
    case 'moved':
      return true;
    default:
      return false;
  }
}
