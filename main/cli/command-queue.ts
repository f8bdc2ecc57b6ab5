/**
 * Keeps the commands of a headless peer in the order in which they have come, from standard input, hooks and the control socket alike:
 * a command starts once the record of the one before it has its place in the outbox, or was refused. Commands of one batch read the disk at once.
 */

/** The number of waiting commands at which no more input is read. */
const WAITING_MAX = 1_024;

/** The number of commands that read the disk at once. */
const BATCH_MAX = 256;

/** Returns a promise if later commands must wait for it. */
type Step = () => Promise<unknown> | null;

export class CommandQueue {
  /** Null while the queue is idle. */
  #last: Promise<unknown> | null = null;
  #waitingCount = 0;
  readonly #waitingQueries = new Set<Step>();
  #isCopying = false;
  /** The last step in the queue, if it is a batch that has not started. */
  #openBatch: { readonly kind: unknown; readonly steps: Step[] } | null = null;
  #lastPrepared: Promise<unknown> = Promise.resolve();

  get isIdle(): boolean {
    return this.#last === null;
  }

  /** Whether the running command copies a file, which may take minutes. */
  get isCopying(): boolean {
    return this.#isCopying;
  }

  /** Runs `step` synchronously if the queue is idle, and otherwise after all earlier steps. */
  enqueue(step: Step): void {
    this.#openBatch = null;
    const task = this.#last === null ? step() : this.#last.then(step);
    if (task === null) return;
    this.#last = task;
    this.#waitingCount += 1;
    void task.then(() => {
      this.#waitingCount -= 1;
      if (this.#last === task) this.#last = null;
    });
  }

  /**
   * Like {@link enqueue}, but adjacent steps of one kind start together, and so share a signature and an fsync. One at a time, each step's
   * reads would wait for the fsync of the record before it. A step must pass its reads through {@link inOrder}.
   */
  enqueueBatched(kind: unknown, step: Step): void {
    if (this.isIdle) return this.enqueue(step);
    const open = this.#openBatch;
    const joins = open !== null && open.kind === kind && open.steps.length < BATCH_MAX;
    const batch = joins ? open : { kind, steps: [] };
    batch.steps.push(step);
    // The first turn of a batch runs all its steps. The later turns are empty, and only count as waiting.
    this.enqueue(() => {
      if (this.#openBatch === batch) this.#openBatch = null;
      return Promise.all(batch.steps.splice(0).map(async (one) => one()));
    });
    this.#openBatch = batch;
  }

  /** Resolves with the result of a command's reads, but not before the earlier commands of its batch have got theirs. */
  inOrder<Value>(preparing: Promise<Value>): Promise<Value> {
    const prepared = Promise.all([preparing, this.#lastPrepared]).then(([value]) => value);
    this.#lastPrepared = prepared.catch(() => undefined);
    return prepared;
  }

  /** Like {@link enqueue}, for a command that writes no record. It runs in order, but starts at once while a file is being copied. */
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

  /** Runs a command in its turn. If it returns a promise, later commands wait for that. */
  run<Value>(command: () => Value | Promise<Value>): Promise<Value> {
    return new Promise((resolve) => {
      this.enqueue(() => {
        const outcome = command();
        resolve(outcome);
        return outcome instanceof Promise ? outcome.catch(() => undefined) : null;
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
