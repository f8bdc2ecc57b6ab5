/**
 * Throttles reading from strangers: peers that were never voters, and are no learners. The holder of an old invite can send at
 * line rate; backpressure keeps what exceeds its share on the sender's machine, and other peers are unaffected.
 */
import {
  FRAME_COSTS_BYTES,
  STRANGERS_BYTES_PER_SECOND,
  READ_COSTS_BYTES,
  READ_PAUSE_MS_MIN,
  SENT_BYTE_WEIGHT,
} from './limits.ts';

/** Traffic to charge to a connection's read budget: what was received, and what was sent since the previous charge. */
export interface ReadTraffic {
  readonly reads: number;
  readonly bytes: number;
  readonly frames: number;
  readonly sentBytes: number;
}

/** One connection's share of the budget. */
export class ReadBudgetShare {
  /** The time up to which its share is used up; monotonic milliseconds. */
  #exhaustedUntil = 0;

  /** Charges traffic; `strangers` connections share the budget. Returns how long to pause reading, milliseconds. */
  use({ reads, bytes, frames, sentBytes }: ReadTraffic, strangers: number, now: number): number {
    const work = reads * READ_COSTS_BYTES + frames * FRAME_COSTS_BYTES;
    const costs = bytes + work + sentBytes * SENT_BYTE_WEIGHT;
    const perSecond = STRANGERS_BYTES_PER_SECOND / strangers;
    this.#exhaustedUntil = Math.max(this.#exhaustedUntil, now) + (costs / perSecond) * 1_000;
    const pauseMs = this.#exhaustedUntil - now;
    return pauseMs < READ_PAUSE_MS_MIN ? 0 : pauseMs;
  }
}
