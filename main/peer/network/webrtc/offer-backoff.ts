/** Backoff for a browser's WebRTC offers. The dialler retries every two seconds, but each offer posts an event to the Nostr relays. */

const FIRST_MS = 10_000;
const LONGEST_MS = 5 * 60_000;
/** After this many failures in a row, a further offer is sent only once the counter `demand` or `returns` has changed. */
const UNPROMPTED_MAX = 3;
/** A connection that ends sooner counts as a failure. */
const STABLE_MS = 30_000;

/** The time, and two counters whose change allows another offer: `Signalling.demand` and `PeerConnections.resumeCount`. */
export interface BackoffConditions {
  readonly now: number;
  readonly demand: number;
  readonly returns: number;
}

export class OfferBackoff {
  #failures = 0;
  #last: BackoffConditions | null = null;

  get failures(): number {
    return this.#failures;
  }

  isDue({ demand, now, returns }: BackoffConditions): boolean {
    const last = this.#last;
    if (last === null || this.#failures === 0) return true;
    const waitedMs = now - last.now;
    if (returns !== last.returns) return waitedMs >= FIRST_MS;
    if (this.#failures >= UNPROMPTED_MAX && demand === last.demand) return false;
    return waitedMs >= Math.min(LONGEST_MS, FIRST_MS * 3 ** (this.#failures - 1));
  }

  onAttemptEnded(conditionsAtStart: BackoffConditions, connectedMs = 0): void {
    this.#failures = connectedMs >= STABLE_MS ? 0 : this.#failures + 1;
    this.#last = conditionsAtStart;
  }
}
