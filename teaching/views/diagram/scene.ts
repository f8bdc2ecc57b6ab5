/** The layout and callbacks that all layers of the diagram share. */
import type { TraceTimeline } from '../../../shared/trace/timeline.ts';
import type { NameOf } from '../../i18n/index.ts';
import type { TimeAxis } from './axis.ts';
import type { FrameFilter } from './filter.ts';
import type { LabelLayout } from './label-layout.ts';

/** Upper bound on a frame's latency unless its receiver is frozen, in milliseconds. */
export const FRAME_LATENCY_MAX_MS = 2_000;

export interface DiagramContext {
  readonly timeline: TraceTimeline;
  readonly axis: TimeAxis;
  readonly labels: LabelLayout;
  readonly since: number;
  /** The playhead's time and position. */
  readonly at: number;
  readonly now: number;
  readonly picked: number | null;
  readonly filter: FrameFilter;
  readonly zoom: number;
  /** Approximate character width, in pixels. */
  readonly letter: number;
  /** The distance between two lanes, pixels. */
  readonly room: number;
  /** The horizontal extent of the lanes. */
  readonly left: number;
  readonly right: number;
  readonly xOf: (peer: number) => number;
  readonly yOf: (at: number) => number;
  readonly nameOf: NameOf;
  readonly onPick: (frame: number) => void;
  /** Called when the user drags a frame's arrow away. */
  readonly onDrag: (frame: number) => void;
}

export interface VisibleTimeRange {
  readonly from: number;
  readonly to: number;
}
