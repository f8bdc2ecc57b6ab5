/**
 * The diagram's non-linear time axis. Events are spaced far enough apart to read, long idle periods are compressed, and
 * time is linear in between. The axis grows with the timeline.
 */
import { type TraceTimeline, partitionPoint } from '../../../shared/trace/timeline.ts';
import { rowCountAt } from '../program/marker-rows.ts';

const PX_PER_MS = 0.9;
const GAP_MIN = 15;
const GAP_MAX = 46;

/** The height of a row of text, in pixels. */
const ROW_HEIGHT = { usual: 14, phone: 17 } as const;
/** Vertical scale factor for the phone's larger font. */
const PHONE_ZOOM = 1.6;

/** Zoom factors. Below 1 there is no room for labels. */
export const ZOOMS: readonly number[] = [0.25, 0.5, 1, 2, 4];

/** An idle period that the axis compresses. `y` is its middle. */
export interface AxisFold {
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

interface AxisOptions {
  readonly withHeartbeats: boolean;
  readonly zoom: number;
  readonly isPhone: boolean;
  /** No fold begins from this time on. */
  readonly unfoldedFrom: number;
}

export class TimeAxis {
  readonly since: number;
  /** 0 if the zoom leaves no room for a program's texts. */
  readonly rowHeight: number;
  readonly folds: readonly AxisFold[] = [];
  readonly #moments: readonly number[];
  /** The pixels that a program's texts take below a moment. */
  readonly roomAt: (at: number) => number;
  readonly #unfoldedFrom: number;
  readonly #gapMin: number;
  readonly #gapMax: number;
  readonly #pxPerMs: number;
  readonly #times: number[];
  readonly #places: number[] = [0];
  #seen = 0;

  /** With heartbeats shown, events are dense, so they get less space each. */
  constructor(timeline: TraceTimeline, since: number, options: AxisOptions) {
    const { isPhone, withHeartbeats } = options;
    const zoom = options.zoom * (isPhone ? PHONE_ZOOM : 1);
    this.#moments = withHeartbeats ? timeline.frameTimes : momentsOf(timeline);
    this.#unfoldedFrom = options.unfoldedFrom;
    this.rowHeight = options.zoom < 1 ? 0 : ROW_HEIGHT[isPhone ? 'phone' : 'usual'];
    this.roomAt = (at) => {
      const rows = rowCountAt(timeline, at, withHeartbeats);
      return rows === 0
        ? 0
        : (rows - 1) * this.rowHeight + Math.max(0, this.rowHeight - this.#gapMin);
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
      const y = (this.#places.at(-1) as number) + this.roomAt(last);
      const gap = Math.min(this.#gapMax, Math.max(this.#gapMin, (at - last) * this.#pxPerMs));
      if (gap === this.#gapMax && last < this.#unfoldedFrom) {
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

/** The notable moments. A failed run is complete, so it also gets all others near the failure, and each arrow's start. */
function momentsOf(timeline: TraceTimeline): readonly number[] {
  const { failure, frames, frameTimes, moments, unfoldedFrom } = timeline;
  if (failure === null) return moments;
  const starts = frames.filter(({ isQuiet }) => !isQuiet).map(({ sentAt }) => sentAt);
  return [...moments, ...starts, ...frameTimes.filter((at) => at >= unfoldedFrom)].sort(
    (a, b) => a - b,
  );
}
