/**
 * The diagram's non-linear time axis. Events are spaced far enough apart to read, long idle periods are compressed, and
 * time is linear in between. The axis grows with the timeline.
 */
import {
  type TraceTimeline,
  partitionPoint,
  turnsBetween,
} from '../../../shared/trace/timeline.ts';

const PX_PER_MS = 0.9;
const GAP_MIN = 15;
const GAP_MAX = 46;

/** The height of a program's debugging line, in pixels, and how many stand below one marker. */
export const PRINT_LINE = 14;
export const PRINT_LINES_MAX = 3;

/** Zoom factors. Below 1 there is no room for labels. */
export const ZOOMS: readonly number[] = [0.25, 0.5, 1, 2, 4];

/** An idle period that the axis compresses. `y` is its middle. */
export interface AxisFold {
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

export class TimeAxis {
  readonly since: number;
  readonly folds: readonly AxisFold[] = [];
  readonly #moments: readonly number[];
  /** The pixels that debugging lines take below a moment. */
  readonly #roomAt: (at: number) => number;
  readonly #gapMin: number;
  readonly #gapMax: number;
  readonly #pxPerMs: number;
  readonly #times: number[];
  readonly #places: number[] = [0];
  #seen = 0;

  /** With heartbeats shown, events are dense, so they get less space each. */
  constructor(timeline: TraceTimeline, since: number, withHeartbeats: boolean, zoom: number) {
    this.#moments = withHeartbeats ? timeline.frameTimes : timeline.moments;
    this.#roomAt = (at) => {
      const turns = turnsBetween(timeline, at, at).filter(
        (turn) => withHeartbeats || !turn.isQuiet,
      );
      const lines = turns.reduce((sum, { prints }) => sum + prints.length, 0);
      return zoom < 1 ? 0 : PRINT_LINE * Math.min(lines, PRINT_LINES_MAX);
    };
    this.#gapMin = zoom * (withHeartbeats ? GAP_MIN / 3 : GAP_MIN);
    this.#gapMax = zoom * GAP_MAX;
    this.#pxPerMs = zoom * PX_PER_MS;
    this.since = since;
    this.#times = [since];
  }

  /** Extends the axis to the timeline's new events. */
  grow(): void {
    const moments = this.#moments;
    for (; this.#seen < moments.length; this.#seen++) {
      const at = moments[this.#seen] as number;
      const last = this.#times.at(-1) as number;
      if (at <= last) continue;
      const y = (this.#places.at(-1) as number) + this.#roomAt(last);
      const gap = Math.min(this.#gapMax, Math.max(this.#gapMin, (at - last) * this.#pxPerMs));
      if (gap === this.#gapMax) {
        (this.folds as AxisFold[]).push({ from: last, to: at, y: y + gap / 2 });
      }
      this.#times.push(at);
      this.#places.push(y + gap);
    }
  }

  /** Pixels from the top. */
  yOf(at: number): number {
    const next = partitionPoint(this.#times, (time) => time > at);
    const [time = this.since, y = 0] = [this.#times[next - 1], this.#places[next - 1]];
    const laterTime = this.#times[next];
    const laterY = this.#places[next];
    if (next === 0) return 0;
    if (laterTime === undefined || laterY === undefined) {
      return y + Math.min(this.#gapMax, (at - time) * this.#pxPerMs);
    }
    const part = (at - time) / (laterTime - time);
    // The position shortly after an event must not depend on whether the next event is known yet.
    return y + Math.min(laterY - y, Math.max(part * (laterY - y), (at - time) * this.#pxPerMs));
  }

  /** The inverse of `yOf`. */
  timeAt(y: number): number {
    const next = partitionPoint(this.#places, (place) => place > y);
    return this.#times[next - 1] ?? this.since;
  }
}
