/**
 * A budget for reading from peers without a vote. Somebody with an old invite can send as much as the line carries. The
 * bytes beyond his part wait in his own computer, and everybody else goes on talking.
 */
import {
  FRAME_COSTS_BYTES,
  NEWCOMERS_BYTES_A_SECOND,
  READ_COSTS_BYTES,
  REST_MS_MIN,
  SENT_COSTS,
} from './limits.ts';

/** The work that some reads have made: what they brought, and the bytes sent since the reads before. */
export interface Traffic {
  readonly reads: number;
  readonly bytes: number;
  readonly frames: number;
  readonly sentBytes: number;
}

/** The part of one link in the budget that all newcomers share. */
export class Part {
  /** Until then it has had its part. A monotonic clock, milliseconds. */
  #until = 0;

  /** Takes traffic of this link; `newcomers` share the budget. Returns how long this link has to rest, milliseconds. */
  use({ reads, bytes, frames, sentBytes }: Traffic, newcomers: number, now: number): number {
    const work = reads * READ_COSTS_BYTES + frames * FRAME_COSTS_BYTES;
    const costs = bytes + work + sentBytes * SENT_COSTS;
    const perSecond = NEWCOMERS_BYTES_A_SECOND / newcomers;
    this.#until = Math.max(this.#until, now) + (costs / perSecond) * 1_000;
    const rest = this.#until - now;
    return rest < REST_MS_MIN ? 0 : rest;
  }
}
