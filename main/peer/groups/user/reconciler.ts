/** Runs commands one at a time, and between them a repair that compares what is with what should be. */
import type { Logger } from './logger.ts';

export interface ReconcilerOptions {
  /** Must be idempotent: it runs after every change. */
  readonly repair: () => Promise<void>;
  /** Called after each command and each repair. */
  readonly save: () => void;
  readonly log: Logger;
}

export class Reconciler {
  readonly #options: ReconcilerOptions;
  #queue: Promise<unknown> = Promise.resolve();
  #isRepairQueued = false;

  constructor(options: ReconcilerOptions) {
    this.#options = options;
  }

  /** Queues a repair, unless one is waiting. */
  repair(): void {
    if (this.#isRepairQueued) return;
    this.#isRepairQueued = true;
    this.#inTurn(() => {
      this.#isRepairQueued = false;
      return this.#options.repair();
    }).catch((error: unknown) => this.#options.log.error('repair-failed', { why: String(error) }));
  }

  /** A repair follows it. */
  command<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    return this.#inTurn(work).finally(() => this.repair());
  }

  #inTurn<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    const done = this.#queue.then(work).finally(this.#options.save);
    this.#queue = done.catch(() => null);
    return done;
  }
}
