/** The layout and callbacks that all layers of the diagram share. */
import type { TimeAxis } from './axis.ts';
import type { FrameFilter } from './filter.ts';
import type { LabelLayout } from './label-layout.ts';
import type { TimelineProps } from '../timeline-props.ts';

/** Upper bound on a frame's latency unless its receiver is frozen, in milliseconds. */
export const FRAME_LATENCY_MAX_MS = 2_000;

export interface DiagramProps extends TimelineProps {
  readonly picked: number | null;
  readonly filter: FrameFilter;
  readonly zoom: number;
  readonly onPick: (frame: number) => void;
  /** Called when the user drags a frame's arrow away. */
  readonly onDrag: (frame: number) => void;
}

export interface DiagramContext extends DiagramProps {
  /** The time range to draw. */
  readonly window: { readonly from: number; readonly to: number };
  readonly axis: TimeAxis;
  readonly labels: LabelLayout;
  /** The playhead's position. */
  readonly now: number;
  /** Approximate character width, in pixels. */
  readonly characterWidth: number;
  /** The distance between two lanes, pixels. */
  readonly laneWidth: number;
  /** The drawing's width, in pixels. */
  readonly width: number;
  /** The horizontal extent of the lanes. */
  readonly left: number;
  readonly right: number;
  readonly xOf: (peer: number) => number;
  readonly yOf: (at: number) => number;
}
