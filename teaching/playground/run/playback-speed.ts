/** Adaptive playback speed: slow while frames are in flight, faster while the group is idle. */
import { quietMsAt } from '../../../shared/trace/calm.ts';
import type { TraceTimeline } from '../../../shared/trace/timeline.ts';

/** Speed-up factor while the group is idle. */
const IDLE_SPEEDUP = 14;
/** The group counts as busy for this long after an event, in simulated milliseconds. */
const RECENT_MS = 40;

/** Simulated time per unit of wall-clock time. */
export const DEFAULT_PLAYBACK_SPEED = 0.06;

/** Slow enough to read each frame's label in flight. */
export const READING_SPEED = 0.03;

/** Timeline time per unit of wall-clock time. */
export function playbackRateAt(timeline: TraceTimeline, at: number, speed: number): number {
  const quietMs = quietMsAt(timeline, at);
  if (quietMs < RECENT_MS || hasFrameInFlight(timeline, at)) return speed;
  return Math.min(1, Math.max(speed, DEFAULT_PLAYBACK_SPEED) * IDLE_SPEEDUP);
}

/** Whether a frame with new information is in flight. */
function hasFrameInFlight(timeline: TraceTimeline, at: number): boolean {
  const recent = timeline.framesSent(at - 200, at);
  return recent.some(({ end, isQuiet }) => !isQuiet && (end === null || end.at > at));
}
