/** Measures the time that a program takes for one answer. It counts computing and sleeping, but not waiting for a processor. */
import type { ProcessSample } from './processor-use.ts';

export const TICK_MS = 50;
/** A program that gets less than one part in this many of a processor is given up. */
const SLOWDOWN_MAX = 100;

/** It goes by ticks, so the time for which the judge itself was suspended doesn't count. */
export class AnswerClock {
  readonly #sample: () => ProcessSample | null;
  #usedMs: ReadonlyMap<number, number> = new Map();
  #ticks = 0;
  #spentMs = 0;
  #limitMs: number;

  constructor(limitMs: number, sample: () => ProcessSample | null) {
    this.#limitMs = limitMs;
    this.#sample = sample;
  }

  get spentMs(): number {
    return this.#spentMs;
  }

  /** `silent`: the program has used up its time. `starved`: the machine has not given it that time. */
  get state(): 'running' | 'silent' | 'starved' {
    if (this.#spentMs >= this.#limitMs) return 'silent';
    return this.#ticks * TICK_MS >= this.#limitMs * SLOWDOWN_MAX ? 'starved' : 'running';
  }

  /** Leaves the program this much time from now on. */
  allow(ms: number): void {
    this.#limitMs = this.#spentMs + ms;
  }

  /** Returns the program's time since the last tick, for `charge`. */
  tick(): number {
    // Most answers come before a second tick, and then cost no sample.
    if (this.#ticks++ === 0) return 0;
    const sample = this.#sample();
    if (sample === null) return TICK_MS;
    const before = this.#usedMs;
    this.#usedMs = sample.usedMs;
    if (!sample.isRunnable) return TICK_MS;
    let usedMs = 0;
    for (const [pid, ms] of sample.usedMs) usedMs += ms - (before.get(pid) ?? ms);
    // Threads on several processors must not use the time up faster than a clock does.
    return Math.min(usedMs, TICK_MS);
  }

  charge(ms: number): void {
    this.#spentMs += ms;
  }
}
