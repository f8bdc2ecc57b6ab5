/**
 * Time as the node sees it: a monotonic clock for everything that is measured, the wall clock for what
 * people read, and one alarm that wakes the replica. The core gets both as numbers and reads neither.
 */
import type { Timer } from '#platform/runtime';

/**
 * Milliseconds since 1970 that never go back while a process runs. By them peers on one computer can be compared. Peers
 * everywhere begin a second at about the same moment, so the heartbeats of quiet groups meet, and wake a computer once.
 */
export function monotonicNow(): number {
  return performance.timeOrigin + performance.now();
}

/** Milliseconds since 1970. */
export function wallNow(): number {
  return Date.now();
}

/**
 * One timer that can be moved. Moving it later is free: it fires early once, and the next look at the clock sets it
 * again. That is cheaper than a new timer for every message.
 */
export class Alarm {
  readonly #ring: () => void;
  #timer: Timer | null = null;
  #at = Number.POSITIVE_INFINITY;

  constructor(ring: () => void) {
    this.#ring = ring;
  }

  /** Rings at monotonic time `at` or a little earlier. */
  set(at: number): void {
    if (this.#timer !== null && this.#at <= at) return;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#at = at;
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        this.#ring();
      },
      Math.max(0, Math.ceil(at - monotonicNow())),
    );
  }

  /** Stays silent from now on, until it is set again. */
  clear(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
