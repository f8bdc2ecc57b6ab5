/** A reconciliation loop: runs commands one at a time, and after each a reconciliation that moves the actual state towards the desired one. */
import type { Logger } from '../../util/logger.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';

export interface ReconcilerDeps {
  /** Must be idempotent: it runs after every change, and so a crash at any point loses nothing. */
  readonly reconcile: () => Promise<void>;
  /** Called after each command and each reconciliation. */
  readonly save?: () => void;
  /** Timeout after which the queue starts the next task without cancelling the current one, milliseconds; unlimited by default. */
  readonly taskTimeoutMs?: number;
  readonly logger: Logger;
}

export class Reconciler {
  readonly #deps: ReconcilerDeps;
  #queue: Promise<unknown> = Promise.resolve();
  #isQueued = false;

  constructor(deps: ReconcilerDeps) {
    this.#deps = deps;
  }

  /** Queues a reconciliation, unless one is waiting. */
  reconcile(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#enqueue(() => {
      this.#isQueued = false;
      return this.#deps.reconcile();
    }).catch((error: unknown) =>
      this.#deps.logger.error('reconcile-failed', { why: String(error) }),
    );
  }

  /** Queues a command, and a reconciliation after it. */
  command<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    return this.#enqueue(work).finally(() => this.reconcile());
  }

  #enqueue<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    const { save, taskTimeoutMs } = this.#deps;
    const done = this.#queue.then(work).finally(save);
    const ended = done.catch(() => null);
    this.#queue =
      taskTimeoutMs === undefined
        ? ended
        : this.#queue.then(() => waitAtMost(ended, taskTimeoutMs));
    return done;
  }
}
