/**
 * Where a time stands in the diagram. Moments at which something happened are kept apart far enough to read, and long
 * quiet times are short. In between, time runs evenly. The axis grows with the picture.
 */
import { type Picture, firstFrom } from '../../../shared/trace/timeline.ts';

const PX_PER_MS = 0.9;
const GAP_MIN = 15;
const GAP_MAX = 46;

/** How many times larger than usual the diagram can be. Below 1 it has no room for words. */
export const ZOOMS: readonly number[] = [0.25, 0.5, 1, 2, 4];

/** A gap that was made shorter: this much time is missing there. */
export interface Fold {
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

export class Axis {
  readonly since: number;
  readonly folds: readonly Fold[] = [];
  readonly #moments: readonly number[];
  readonly #gapMin: number;
  readonly #gapMax: number;
  readonly #pxPerMs: number;
  readonly #times: number[];
  readonly #places: number[] = [0];
  #seen = 0;

  /** With signs of life there is always something: then less room has to do. */
  constructor(picture: Picture, since: number, withSignsOfLife: boolean, zoom = 1) {
    this.#moments = withSignsOfLife ? picture.beats : picture.moments;
    this.#gapMin = zoom * (withSignsOfLife ? GAP_MIN / 3 : GAP_MIN);
    this.#gapMax = zoom * GAP_MAX;
    this.#pxPerMs = zoom * PX_PER_MS;
    this.since = since;
    this.#times = [since];
  }

  /** Takes in what is new in the picture. */
  grow(): void {
    const moments = this.#moments;
    for (; this.#seen < moments.length; this.#seen++) {
      const at = moments[this.#seen] as number;
      const last = this.#times.at(-1) as number;
      if (at <= last) continue;
      const y = this.#places.at(-1) as number;
      const gap = Math.min(this.#gapMax, Math.max(this.#gapMin, (at - last) * this.#pxPerMs));
      if (gap === this.#gapMax) {
        (this.folds as Fold[]).push({ from: last, to: at, y: y + gap / 2 });
      }
      this.#times.push(at);
      this.#places.push(y + gap);
    }
  }

  /** Pixels from the top. */
  yOf(at: number): number {
    const next = firstFrom(this.#times, (time) => time > at);
    const [time = this.since, y = 0] = [this.#times[next - 1], this.#places[next - 1]];
    const [laterTime, laterY] = [this.#times[next], this.#places[next]];
    if (next === 0) return 0;
    if (laterTime === undefined || laterY === undefined) {
      return y + Math.min(this.#gapMax, (at - time) * this.#pxPerMs);
    }
    const part = (at - time) / (laterTime - time);
    // A short while after a moment looks the same whether the next one is known or not.
    return y + Math.min(laterY - y, Math.max(part * (laterY - y), (at - time) * this.#pxPerMs));
  }

  /** The time that stands there. */
  timeAt(y: number): number {
    const next = firstFrom(this.#places, (place) => place > y);
    return this.#times[next - 1] ?? this.since;
  }
}
