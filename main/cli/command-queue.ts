/**
 * Keeps the commands of a headless peer in the order in which they have come, from standard input, hooks and the control socket alike:
 * a command starts once the record of the one before it has its place in the outbox, or was refused.
 */

/** The number of waiting commands at which no more input is read. */
const WAITING_MAX = 1_024;

/** Returns a promise if later commands must wait for it. */
type Step = () => Promise<unknown> | null;

export class CommandQueue {
  /** Null while the queue is idle. */
  #last: Promise<unknown> | null = null;
  #waitingCount = 0;
  readonly #waitingQueries = new Set<Step>();
  #isCopying = false;

  get isIdle(): boolean {
    return this.#last === null;
  }

  /** Whether the running command copies a file, which may take minutes. */
  get isCopying(): boolean {
    return this.#isCopying;
  }

  /** Runs `step` synchronously if the queue is idle, and otherwise after all earlier steps. */
  enqueue(step: Step): void {
    const task = this.#last === null ? step() : this.#last.then(step);
    if (task === null) return;
    this.#last = task;
    this.#waitingCount += 1;
    void task.then(() => {
      this.#waitingCount -= 1;
      if (this.#last === task) this.#last = null;
    });
  }

  /** Like {@link enqueue}, for a command that writes no record. It waits only until a file is copied, and so may overtake from there on. */
  enqueueQuery(step: Step): void {
    let running: ReturnType<Step> = null;
    const start = (): ReturnType<Step> => {
      if (this.#waitingQueries.delete(start)) running = step();
      return running;
    };
    this.#waitingQueries.add(start);
    if (this.#isCopying) void start();
    this.enqueue(start);
  }

  /** Runs a command in its turn. Later ones wait until it has ended, or else until the synchronous code that calls `onQueued` has. */
  run<Value>(command: (onQueued: () => void) => Value | Promise<Value>): Promise<Value> {
    return new Promise((resolve) => {
      this.enqueue(() => {
        let onQueued = (): void => undefined;
        const queued = new Promise<void>((release) => (onQueued = release));
        const outcome = command(onQueued);
        resolve(outcome);
        if (!(outcome instanceof Promise)) return null;
        outcome.then(onQueued, onQueued);
        return queued;
      });
    });
  }

  /** The running command passes its copying of a file through here, so that queries need not wait for it. */
  async whileCopying<Value>(copying: Promise<Value>): Promise<Value> {
    this.#isCopying = true;
    for (const start of this.#waitingQueries) void start();
    try {
      return await copying;
    } finally {
      this.#isCopying = false;
    }
  }

  /** Resolves once the queue is idle; null if it already is. */
  idle(): Promise<void> | null {
    const last = this.#last;
    return last === null ? null : last.then(() => this.idle() ?? undefined);
  }

  /** Null while the queue has room. Otherwise resolves once the commands that wait now have had their turn. */
  backlog(): Promise<unknown> | null {
    return this.#waitingCount < WAITING_MAX ? null : this.#last;
  }
}
