/**
 * Coalesced timers for all groups of this process. A wake-up costs far more than the work it does, so one wake-up serves all groups, and is
 * aligned with the heartbeats of idle groups.
 */
import type { Timer } from '#platform/runtime';
import { monotonicNow } from '../../util/clock.ts';

/** Calls its listeners in turn whenever the monotonic clock reaches a multiple of the interval. */
export class SharedTimer {
  readonly #intervalMs: number;
  readonly #listeners = new Set<() => void>();
  #timer: Timer | undefined;

  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /** Returns a function that removes the listener. */
  add(listener: () => void): () => void {
    if (this.#listeners.size === 0) this.#schedule();
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) clearTimeout(this.#timer);
    };
  }

  /** A timer may fire slightly early, so the next multiple is at least half an interval away. */
  #schedule(): void {
    const now = monotonicNow();
    const next = Math.ceil(now / this.#intervalMs + 0.5) * this.#intervalMs;
    this.#timer = setTimeout(() => this.#tick(), Math.ceil(next - now));
  }

  #tick(): void {
    this.#schedule();
    for (const listener of this.#listeners) listener();
  }
}
