/**
 * Timers that all groups of this process share. A process that wakes up costs far more than what it then does, so it looks
 * after all of its groups at once, at the moment at which the heartbeats of quiet groups leave.
 */
import type { Timer } from '#platform/runtime';
import { monotonicNow } from '../clock.ts';

/** Calls its listeners one after the other, whenever the clock shows a multiple of so many milliseconds. */
export class SharedTimer {
  readonly #ms: number;
  readonly #listeners = new Set<() => void>();
  #timer: Timer | undefined;

  constructor(ms: number) {
    this.#ms = ms;
  }

  /** Calls `listener` from now on; returns what ends that. */
  add(listener: () => void): () => void {
    if (this.#listeners.size === 0) this.#set();
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) clearTimeout(this.#timer);
    };
  }

  /** A timer may ring a little early, so the next multiple is half an interval away at least. */
  #set(): void {
    const now = monotonicNow();
    const next = Math.ceil(now / this.#ms + 0.5) * this.#ms;
    this.#timer = setTimeout(() => this.#ring(), Math.ceil(next - now));
  }

  #ring(): void {
    this.#set();
    for (const listener of this.#listeners) listener();
  }
}
