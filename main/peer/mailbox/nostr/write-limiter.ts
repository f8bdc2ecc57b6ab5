/** The rate limit on events to one relay, for the whole app: relays count per IP address, and some ban it after a burst. */
import type { RelayRefusal } from '../../../../shared/status/mailbox.ts';
import { backoffMs } from '../../../../shared/util/backoff.ts';
import { type BucketLimits, TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { RateLimitedServers } from './rate-limited-servers.ts';

const LIMITS: BucketLimits = { capacity: 10, rate: 10 / 60 };
/** A club server takes all of its groups' letters, which public relays would share. It allows more than this. */
const CLUB_LIMITS: BucketLimits = { capacity: 20, rate: 20 / 60 };
/** For a relay that has recently rate-limited this client. */
const STRICT_LIMITS: BucketLimits = { capacity: 6, rate: 3 / 60 };
const BACKOFF_MS = 60_000;
const BACKOFF_MS_MAX = 3_600_000;

export type WriteFault =
  | { readonly state: 'refusing'; readonly detail: RelayRefusal }
  | { readonly state: 'dropping' };

/** Exponential backoff. Reports during a backoff are ignored, so events in flight together cause one failure, and can't end the backoff. */
class Backoff {
  resumeAt = 0;
  #failures = 0;

  get isOn(): boolean {
    return monotonicNow() < this.resumeAt;
  }

  report(isFailure: boolean): void {
    if (this.isOn) return;
    if (isFailure)
      this.resumeAt = monotonicNow() + backoffMs(this.#failures++, BACKOFF_MS, BACKOFF_MS_MAX);
    else this.#failures = 0;
  }
}

export class WriteLimiter {
  /** Holds back only ephemeral events: a relay that refuses those may well keep others. */
  readonly ephemeralBackoff: Backoff = new Backoff();
  readonly #backoff = new Backoff();
  readonly #server: string;
  readonly #rateLimitedServers: RateLimitedServers;
  readonly #limits: BucketLimits;
  readonly #bucket: TokenBucket;
  readonly #strictBucket = new TokenBucket(STRICT_LIMITS, monotonicNow());
  #fault: WriteFault | null = null;
  #isTestDue = false;

  constructor(server: string, rateLimitedServers: RateLimitedServers, isClub: boolean) {
    this.#limits = isClub ? CLUB_LIMITS : LIMITS;
    this.#bucket = new TokenBucket(this.#limits, monotonicNow());
    this.#server = server;
    this.#rateLimitedServers = rateLimitedServers;
  }

  /** What went wrong with the last event. */
  get fault(): WriteFault | null {
    return this.#fault;
  }

  get isBackingOff(): boolean {
    return this.#backoff.isOn;
  }

  /** The whole tokens available. When the backoff after a fault ends there is at most one, so that a single event tests the relay. */
  get tokens(): number {
    if (this.isBackingOff) return 0;
    const { bucket } = this.#current;
    const now = monotonicNow();
    if (this.#isTestDue) bucket.drain(Math.max(0, bucket.left(now) - 1));
    this.#isTestDue = false;
    return Math.floor(bucket.left(now));
  }

  /** The monotonic time at which {@link tokens} may grow next. */
  get nextTokenAt(): number {
    if (this.isBackingOff) return this.#backoff.resumeAt;
    const { bucket, rate } = this.#current;
    const now = monotonicNow();
    return now + ((1 - (bucket.left(now) % 1)) / rate) * 1_000;
  }

  take(): void {
    this.#current.bucket.tryTake(1, monotonicNow());
  }

  refund(): void {
    this.#current.bucket.take(-1);
  }

  report(fault: WriteFault | null): void {
    if (fault?.state === 'refusing' && fault.detail === 'rate-limit')
      this.#rateLimitedServers.add(this.#server);
    if (this.isBackingOff) return;
    this.#fault = fault;
    this.#isTestDue = fault !== null;
    this.#backoff.report(fault !== null);
  }

  get #current(): { readonly bucket: TokenBucket; readonly rate: number } {
    return this.#rateLimitedServers.has(this.#server)
      ? { bucket: this.#strictBucket, rate: STRICT_LIMITS.rate }
      : { bucket: this.#bucket, rate: this.#limits.rate };
  }
}
