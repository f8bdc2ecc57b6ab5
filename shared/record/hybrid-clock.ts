/**
 * A hybrid logical clock for `sentAt`. A record refers only to its author's previous record, so among pending messages
 * of different authors only the timestamp sorts a reply after the message that prompted it.
 */

/** Maximum drift: timestamps that are more than this ahead of the wall clock are ignored. */
export const CLOCK_LEAD_MAX_MS = 24 * 3_600_000;

/** `now` is always the wall clock, milliseconds since 1970. */
export class HybridClock {
  /** The latest time that was observed or issued. */
  #latest = 0;
  /** The wall time at which {@link next} last returned `#latest`; null if `#latest` came from {@link observe}. */
  #issuedAt: number | null = null;

  /** Advances the clock to the timestamp of a stored record. */
  observe(sentAt: number, now: number): void {
    if (sentAt >= this.#latestAt(now) && sentAt < now + CLOCK_LEAD_MAX_MS)
      [this.#latest, this.#issuedAt] = [sentAt, null];
  }

  /** The time for a new record. Records of one millisecond share it, so that a burst does not outrun the wall clock. */
  next(now: number): number {
    if (now !== this.#issuedAt) this.#latest = Math.max(now, this.#latestAt(now) + 1);
    this.#issuedAt = now;
    return this.#latest;
  }

  /** Discards `#latest` if the wall clock was set back by more than the maximum drift. */
  #latestAt(now: number): number {
    return this.#latest <= now + CLOCK_LEAD_MAX_MS ? this.#latest : 0;
  }
}
