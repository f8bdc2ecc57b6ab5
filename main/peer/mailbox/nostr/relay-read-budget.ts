/**
 * Bounds what one relay may make this process read, across reconnects. The bursts fit a backlog of 5,000 full envelopes twice;
 * the rates are far above what groups can post.
 */
import { TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { monotonicNow } from '../../../util/clock.ts';

const MESSAGES = { capacity: 20_000, rate: 10 };
const CHARS = { capacity: 512 * 1024 * 1024, rate: 128 * 1024 };
/** A forgery costs a signature check, and an honest relay sends none. */
const FORGERIES = { capacity: 64, rate: 0.1 };

export class RelayReadBudget {
  readonly #messages = new TokenBucket(MESSAGES, monotonicNow());
  readonly #chars = new TokenBucket(CHARS, monotonicNow());
  readonly #forgeries = new TokenBucket(FORGERIES, monotonicNow());

  allowsMessage(chars: number): boolean {
    const now = monotonicNow();
    return this.#messages.tryTake(1, now) && this.#chars.tryTake(chars, now);
  }

  tryChargeForgery(): boolean {
    return this.#forgeries.tryTake(1, monotonicNow());
  }
}
