/** A reconciliation loop: runs commands one at a time, and after each a reconciliation that moves the actual state towards the desired one. */
import { Alarm, yieldToEventLoop } from '../../util/clock.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { ServiceDeps } from './lazy-service.ts';

/** With `hasTaskTimeout`, the queue starts the next task after this long, without cancelling the current one. */
const TASK_TIMEOUT_MS = 10_000;

export interface ReconcilerDeps extends ServiceDeps {
  /** Must be idempotent: it runs after every change, and so a crash at any point loses nothing. Not called after the shutdown. */
  readonly reconcile: () => Promise<void>;
  /** Called after each command and each reconciliation. */
  readonly afterTask?: () => void;
  readonly onBusyChanged?: () => void;
  /** For tasks that wait for a group's disk, which may hang. */
  readonly hasTaskTimeout?: boolean;
}

export class Reconciler {
  readonly #deps: ReconcilerDeps;
  #queue: Promise<unknown> = Promise.resolve();
  #isQueued = false;
  #commands = 0;
  readonly #settled = new Alarm(() => this.#reconcileSoon());

  constructor(deps: ReconcilerDeps) {
    this.#deps = deps;
  }

  /** Whether a command, or the reconciliation that finishes its work, has yet to end. */
  get isBusy(): boolean {
    return this.#commands > 0;
  }

  /** Queues a reconciliation, unless one is waiting. While many groups open, it first lets their changes settle. */
  reconcile(): void {
    const { settlingMs } = this.#deps.manager;
    if (settlingMs > 0 && !this.isBusy) this.#settled.within(settlingMs);
    else this.#reconcileSoon();
  }

  #reconcileSoon(): void {
    this.#settled.clear();
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#enqueue(async () => {
      // One reconciliation then serves all changes of this turn of the event loop, in a task of its own.
      await yieldToEventLoop();
      this.#isQueued = false;
      if (!this.#deps.manager.isShutDown) await this.#deps.reconcile();
    }).catch((error: unknown) =>
      this.#deps.logger.error('reconcile-failed', { why: String(error) }),
    );
  }

  /** Queues a command, and a reconciliation after it. */
  command<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    const count = (change: number): void => {
      this.#commands += change;
      this.#deps.onBusyChanged?.();
    };
    count(1);
    return this.#enqueue(work).finally(() => {
      this.reconcile();
      void this.#queue.then(() => count(-1));
    });
  }

  /** Queues an attempt at a job, and a reconciliation after it if `turn` resolves with true. */
  async takeTurn(turn: () => Promise<boolean>): Promise<void> {
    if (await this.#enqueue(turn)) this.reconcile();
  }

  #enqueue<Value>(work: () => Value | Promise<Value>): Promise<Value> {
    const { afterTask, hasTaskTimeout } = this.#deps;
    const done = this.#queue.then(work).finally(afterTask);
    const ended = done.catch(() => null);
    this.#queue = hasTaskTimeout
      ? this.#queue.then(() => waitAtMost(ended, TASK_TIMEOUT_MS))
      : ended;
    return done;
  }
}
