/** Units of time, in milliseconds. */

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** The current time on both clocks. */
export interface Now {
  /** Milliseconds since 1970, on a clock that may be wrong and may jump. */
  readonly wall: number;
  readonly monotonic: number;
}

/** How long work may hold a thread before it yields: well below the 50 ms from which a task is noticed. */
export const TIME_SLICE_MS = 15;
