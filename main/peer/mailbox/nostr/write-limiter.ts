/** The rate limit on events to one relay, for the whole app: relays count per IP address, and some ban it after a burst. */
import type { RelayRefusal } from '../../../../shared/mailbox/status.ts';
import { TokenBucket } from '../../../../shared/token-bucket.ts';
import { monotonicNow } from '../../clock.ts';

const LIMITS = { capacity: 6, rate: 3 / 60 };
const BACKOFF_MS = 60_000;
const BACKOFF_MS_MAX = 3_600_000;

export type WriteFault =
  | { readonly state: 'refusing'; readonly detail: RelayRefusal }
  | { readonly state: 'dropping' };

export class WriteLimiter {
  readonly #bucket = new TokenBucket(LIMITS, monotonicNow());
  #fault: WriteFault | null = null;
  #failures = 0;
  #resumeAt = 0;

  /** What went wrong with the last event. */
  get fault(): WriteFault | null {
    return this.#fault;
  }

  get isBackingOff(): boolean {
    return monotonicNow() < this.#resumeAt;
  }

  /** Whole tokens. After a fault, a single event tests the relay. */
  get tokens(): number {
    if (this.isBackingOff) return 0;
    const now = monotonicNow();
    if (this.#fault !== null && this.#resumeAt > 0) {
      this.#bucket.drain(Math.max(0, this.#bucket.left(now) - 1));
      this.#resumeAt = 0;
    }
    return Math.floor(this.#bucket.left(now));
  }

  /** The monotonic time at which {@link tokens} may grow next. */
  get nextTokenAt(): number {
    if (this.isBackingOff) return this.#resumeAt;
    const now = monotonicNow();
    return now + ((1 - (this.#bucket.left(now) % 1)) / LIMITS.rate) * 1_000;
  }

  take(): void {
    this.#bucket.tryTake(1, monotonicNow());
  }

  refund(): void {
    this.#bucket.take(-1);
  }

  /** Events that were in flight together count as one failure, and a success among them does not end the backoff. */
  report(fault: WriteFault | null): void {
    if (this.isBackingOff) return;
    this.#fault = fault;
    if (fault === null) this.#failures = 0;
    else
      this.#resumeAt =
        monotonicNow() + Math.min(BACKOFF_MS_MAX, BACKOFF_MS * 2 ** this.#failures++);
  }
}
