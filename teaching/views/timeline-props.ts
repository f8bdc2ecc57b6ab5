/** The props that the views of a timeline share. */
import type { TraceTimeline } from '../../shared/trace/timeline.ts';

/** The part of a timeline that a view shows. */
export interface TimelineProps {
  readonly timeline: TraceTimeline;
  readonly since: number;
  /** The playhead. */
  readonly at: number;
}
