/** Runs tasks in order. A task runs synchronously unless an earlier asynchronous one is unfinished. */
export class SerialTaskQueue {
  /** Null while the queue is idle. */
  #last: Promise<unknown> | null = null;

  /** Runs `work` now, or after all earlier tasks. If it returns a promise, later tasks wait for that. */
  enqueue(work: () => Promise<unknown> | null): void {
    const task = this.#last === null ? work() : this.#last.then(work);
    if (task === null) return;
    this.#last = task;
    void task.then(() => {
      if (this.#last === task) this.#last = null;
    });
  }

  /** Resolves once the queue is idle; null if it already is. */
  idle(): Promise<void> | null {
    const last = this.#last;
    return last === null ? null : last.then(() => this.idle() ?? undefined);
  }
}
