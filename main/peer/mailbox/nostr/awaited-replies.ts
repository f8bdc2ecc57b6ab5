/** The replies that a relay session is waiting for, with a watchdog that fires if the relay stays silent while a reply is outstanding. */
import { Alarm, monotonicNow } from '../../../util/clock.ts';
import type { RelayReply } from './reply.ts';

export interface AwaitedRepliesOwner {
  /** How long the relay may be silent now. */
  readonly silenceMs: () => number;
  readonly onStalled: () => void;
}

export class AwaitedReplies {
  readonly #owner: AwaitedRepliesOwner;
  readonly #waiting = new Map<string, (reply: RelayReply | null) => void>();
  readonly #watchdog = new Alarm(() => this.#watch());
  #silentSince = 0;
  #isClosed = false;

  constructor(owner: AwaitedRepliesOwner) {
    this.#owner = owner;
  }

  /** Null if no reply comes. */
  wait(key: string, timeoutMs?: number): Promise<RelayReply | null> {
    if (this.#isClosed) return Promise.resolve(null);
    if (this.#waiting.size === 0) {
      this.trackHeard();
      this.#watch();
    }
    return new Promise((resolve) => {
      const earlier = this.#waiting.get(key);
      const timer =
        timeoutMs === undefined ? undefined : setTimeout(() => this.settle(key, null), timeoutMs);
      this.#waiting.set(key, (reply) => {
        earlier?.(reply);
        clearTimeout(timer);
        this.#waiting.delete(key);
        if (this.#waiting.size === 0) this.#watchdog.clear();
        resolve(reply);
      });
    });
  }

  /** False if nothing waits under this key. */
  settle(key: string, reply: RelayReply | null): boolean {
    const settle = this.#waiting.get(key);
    settle?.(reply);
    return settle !== undefined;
  }

  /** Call for each reply, awaited or not: it resets the watchdog. */
  trackHeard(): void {
    this.#silentSince = monotonicNow();
  }

  close(): void {
    this.#isClosed = true;
    for (const settle of this.#waiting.values()) settle(null);
  }

  #watch(): void {
    const deadline = this.#silentSince + this.#owner.silenceMs();
    if (monotonicNow() >= deadline) this.#owner.onStalled();
    else this.#watchdog.set(deadline);
  }
}
