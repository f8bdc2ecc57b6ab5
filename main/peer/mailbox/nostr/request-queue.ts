/** Admits a session's REQs: a few at a time, and within the relay's limit on frames. */
import type { BucketLimits, TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { Alarm, monotonicNow } from '../../../util/clock.ts';

/**
 * nostream allows an IP address 240 frames a minute, so every frame takes a token. Posts overdraw the bucket and don't wait,
 * because the write limiter bounds them.
 */
export const FRAME_LIMITS: BucketLimits = { capacity: 80, rate: 1.5 };
/** With the reader's 12 live subscriptions, this stays under the 20 that some relays allow. */
const OPEN_MAX = 4;

/** The most urgent first. */
const PURPOSES = ['read-back', 'reading', 'lookup'] as const;
export type RequestPurpose = (typeof PURPOSES)[number];
/** How many rate-limit tokens must be available before a REQ is sent. Lookups leave enough for the requests of a group that starts up. */
const TOKENS_NEEDED: Readonly<Record<RequestPurpose, number>> = {
  'read-back': -Infinity,
  reading: 1,
  lookup: 30,
};

export class RequestQueue {
  readonly #frames: TokenBucket;
  readonly #waiting: Record<RequestPurpose, (() => void)[]> = {
    'read-back': [],
    reading: [],
    lookup: [],
  };
  readonly #alarm = new Alarm(() => this.#admit());
  #open = 0;
  #isClosed = false;

  constructor(frames: TokenBucket) {
    this.#frames = frames;
  }

  /** `request` must send its REQ before it first awaits. */
  run<Answer>(purpose: RequestPurpose, request: () => Promise<Answer>): Promise<Answer> {
    return new Promise((resolve) => {
      this.#waiting[purpose].push(() => {
        this.#open++;
        resolve(request().finally(() => this.#release()));
      });
      this.#admit();
    });
  }

  /** Releases all waiting requests; each then sees that its session is closed. */
  close(): void {
    this.#isClosed = true;
    this.#admit();
  }

  #release(): void {
    this.#open--;
    this.#admit();
  }

  #admit(): void {
    this.#alarm.clear();
    for (const purpose of PURPOSES) {
      const waiting = this.#waiting[purpose];
      while (waiting.length > 0 && this.#open < OPEN_MAX) {
        const now = monotonicNow();
        const lacking = TOKENS_NEEDED[purpose] - this.#frames.left(now);
        if (lacking > 0 && !this.#isClosed) {
          this.#alarm.set(now + Math.ceil((lacking / FRAME_LIMITS.rate) * 1_000));
          return;
        }
        waiting.shift()?.();
      }
    }
  }
}
