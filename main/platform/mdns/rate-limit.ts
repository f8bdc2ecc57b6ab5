/** Rate limit for mDNS traffic: one token bucket for each source address, and one for all sources together. */
import { KeyedTokenBuckets, TokenBucket } from '../../../shared/util/token-bucket.ts';

export class SourceRateLimiter {
  readonly #all: TokenBucket;
  readonly #sources: KeyedTokenBuckets<string>;

  /** Both limits are per second. */
  constructor({ fromOne, fromAll }: { readonly fromOne: number; readonly fromAll: number }) {
    this.#all = TokenBucket.perSecond(fromAll, performance.now());
    this.#sources = new KeyedTokenBuckets({ rate: fromOne, capacity: fromOne });
  }

  /** Whether `source` may send one more. A refusal costs no tokens. */
  tryTake(source: string): boolean {
    const now = performance.now();
    if (this.#all.left(now) < 1 || !this.#sources.tryTake(source, 1, now)) return false;
    this.#all.take(1);
    return true;
  }
}
