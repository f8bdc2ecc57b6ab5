/** Adaptive playback speed: slow while frames are in flight, faster while the group is idle. */
import { type TraceTimeline, partitionPoint } from '../../../shared/trace/timeline.ts';

/** Speed-up factor while the group is idle. */
const IDLE_SPEEDUP = 14;
/** The group counts as busy for this long after an event, in simulated milliseconds. */
const RECENT_MS = 40;

/** Simulated time per unit of wall-clock time. */
export const DEFAULT_PLAYBACK_SPEED = 0.06;

/** Slow enough to read each frame's label in flight. */
export const READING_SPEED = 0.03;

export interface PlaybackRate {
  /** Time of the latest notable event. */
  readonly last: number;
  readonly isBusy: boolean;
  /** Timeline time per unit of wall-clock time. */
  readonly rate: number;
}

export function playbackRateAt(timeline: TraceTimeline, at: number, speed: number): PlaybackRate {
  const last = timeline.moments[partitionPoint(timeline.moments, (moment) => moment > at) - 1] ?? 0;
  const isBusy = at - last < RECENT_MS || hasFrameInFlight(timeline, at);
  const hurried = Math.max(speed, DEFAULT_PLAYBACK_SPEED) * IDLE_SPEEDUP;
  return { last, isBusy, rate: Math.min(1, isBusy ? speed : hurried) };
}

/** Whether a frame with new information is in flight. */
function hasFrameInFlight(timeline: TraceTimeline, at: number): boolean {
  const recent = timeline.framesSent(at - 200, at);
  return recent.some(({ end, isQuiet }) => !isQuiet && (end === null || end.at > at));
}
