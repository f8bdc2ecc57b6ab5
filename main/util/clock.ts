/**
 * A peer's clocks and timers: a monotonic clock for measurements, and the wall clock for times that users see. The core
 * receives both times as inputs, and reads no clock itself.
 */
import { runtime, type Timer } from '#platform/runtime';
import { TIME_SLICE_MS } from '../../shared/util/durations.ts';
import type { Guard } from './guard.ts';

/**
 * Milliseconds since 1970, monotonic within a process, and comparable between peers on one machine. Its whole seconds fall at about the
 * same moment in all peers, so the heartbeats of idle groups coincide and wake a machine only once.
 */
export function monotonicNow(): number {
  return performance.timeOrigin + performance.now();
}

/** Milliseconds since 1970. */
export function wallNow(): number {
  // oxlint-disable-next-line no-restricted-properties -- the peer's only read of the wall clock
  return Date.now();
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, ms));
}

export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => runtime.setImmediate(resolve));
}

/** Yields to the event loop between two items once the loop over them has run for a time slice. */
export async function* inTimeSlices<Item>(items: Iterable<Item>): AsyncGenerator<Item> {
  let begun = monotonicNow();
  for (const item of items) {
    yield item;
    if (monotonicNow() - begun < TIME_SLICE_MS) continue;
    await yieldToEventLoop();
    begun = monotonicNow();
  }
}

/** `Promise.all` over `start` of each item. The starts are spread over time slices, and none waits for an earlier item's end. */
export async function allInTimeSlices<Item, Value>(
  items: Iterable<Item>,
  start: (item: Item) => Promise<Value>,
): Promise<Value[]> {
  const started: Promise<Value>[] = [];
  for await (const item of inTimeSlices(items)) {
    const running = start(item);
    // Its rejection is handled only after the loop.
    running.catch(() => null);
    started.push(running);
  }
  return Promise.all(started);
}

/**
 * A reschedulable timer. A later deadline does not move it: it fires at the earlier one, and its owner then sets it again. That
 * is cheaper than a new timer for every message.
 */
export class Alarm {
  readonly #onFire: () => void;
  #timer: Timer | null = null;
  #at = Number.POSITIVE_INFINITY;

  constructor(onFire: () => void) {
    this.#onFire = onFire;
  }

  /** Fires at monotonic time `at`, or earlier if it is already set to an earlier time. */
  set(at: number): void {
    if (this.#timer !== null && this.#at <= at) return;
    this.clear();
    this.#at = at;
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        this.#onFire();
      },
      Math.max(0, Math.ceil(at - monotonicNow())),
    );
  }

  /** Fires in `ms` milliseconds at the latest. */
  within(ms: number): void {
    this.set(monotonicNow() + ms);
  }

  get isSet(): boolean {
    return this.#timer !== null;
  }

  clear(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}

/** A set of timeouts that are cancelled when their owner closes, and that don't keep the process alive. */
export class Timeouts {
  readonly #pending = new Set<Timer>();
  readonly #guard: Guard;
  #isClosed = false;

  constructor(guard: Guard = (action) => action()) {
    this.#guard = guard;
  }

  after(ms: number, action: () => void): void {
    if (this.#isClosed) return;
    const timer: Timer = setTimeout(() => {
      this.#pending.delete(timer);
      this.#guard(action);
    }, ms);
    this.#pending.add(runtime.unref(timer));
  }

  /** Cancels the pending timeouts, and ignores those that are set later. */
  close(): void {
    this.#isClosed = true;
    for (const timer of this.#pending) clearTimeout(timer);
    this.#pending.clear();
  }
}
