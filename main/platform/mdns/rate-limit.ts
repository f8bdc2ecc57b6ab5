/** Rate limit for mDNS traffic: one token bucket for each source address, and one for all sources together. */
import { TokenBucket } from '../../../shared/util/token-bucket.ts';

export class SourceRateLimiter {
  readonly #fromOne: number;
  readonly #all: TokenBucket;
  /** Least recently served first. A source whose bucket is full needs no entry. */
  readonly #sources = new Map<string, TokenBucket>();

  /** Both limits are per second. */
  constructor({ fromOne, fromAll }: { readonly fromOne: number; readonly fromAll: number }) {
    this.#fromOne = fromOne;
    this.#all = TokenBucket.perSecond(fromAll, performance.now());
  }

  /** Whether `source` may send one more. A refusal costs no tokens. */
  tryTake(source: string): boolean {
    const now = performance.now();
    const bucket = this.#sources.get(source) ?? TokenBucket.perSecond(this.#fromOne, now);
    if (bucket.left(now) < 1 || !this.#all.tryTake(1, now)) return false;
    bucket.take(1);
    this.#sources.delete(source);
    this.#sources.set(source, bucket);
    this.#evictIdle(now);
    return true;
  }

  #evictIdle(now: number): void {
    for (const [source, bucket] of this.#sources) {
      if (bucket.left(now) < this.#fromOne) return;
      this.#sources.delete(source);
    }
  }
}
