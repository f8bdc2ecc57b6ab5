/** The token bucket behind the rate limits. It has no clock: `now` is monotonic milliseconds. */

export interface BucketLimits {
  /** Tokens added each second. */
  readonly rate: number;
  /** The largest burst. */
  readonly capacity: number;
}

export class TokenBucket {
  readonly #rate: number;
  readonly #capacity: number;
  #tokens: number;
  #refilledAt: number;

  /** The bucket starts full. */
  constructor({ rate, capacity }: BucketLimits, now: number) {
    this.#rate = rate;
    this.#capacity = capacity;
    this.#tokens = capacity;
    this.#refilledAt = now;
  }

  /** A bucket whose burst is one second's tokens. */
  static perSecond(rate: number, now: number): TokenBucket {
    return new TokenBucket({ rate, capacity: rate }, now);
  }

  /** Refills the bucket and returns its tokens; negative while {@link take} has left it in debt. */
  left(now: number): number {
    const added = ((now - this.#refilledAt) / 1_000) * this.#rate;
    this.#tokens = Math.min(this.#capacity, this.#tokens + added);
    this.#refilledAt = now;
    return this.#tokens;
  }

  /** Takes `count` tokens if at least `reserve` then remain. */
  tryTake(count: number, now: number, reserve = 0): boolean {
    if (this.left(now) < count + reserve) return false;
    this.#tokens -= count;
    return true;
  }

  /** Takes `count` tokens, and goes into debt if there are fewer. */
  take(count: number): void {
    this.#tokens -= count;
  }

  /** Takes up to `count` tokens, and leaves no debt. */
  drain(count: number): void {
    this.#tokens = Math.max(0, this.#tokens - count);
  }
}

/** A rate limit for each key, such as a sender. Only the buckets that are not full take memory. */
export class KeyedTokenBuckets<Key> {
  readonly #limits: BucketLimits;
  /** Least recently served first. */
  readonly #buckets = new Map<Key, TokenBucket>();

  constructor(limits: BucketLimits) {
    this.#limits = limits;
  }

  tryTake(key: Key, count: number, now: number): boolean {
    const bucket = this.#buckets.get(key) ?? new TokenBucket(this.#limits, now);
    if (!bucket.tryTake(count, now)) return false;
    this.#buckets.delete(key);
    this.#buckets.set(key, bucket);
    for (const [idleKey, idle] of this.#buckets) {
      if (idle.left(now) < this.#limits.capacity) break;
      this.#buckets.delete(idleKey);
    }
    return true;
  }
}
