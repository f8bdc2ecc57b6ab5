/** Carries out what was asked for in its order, though some of it has to wait for an answer of the disk. */
export class Turns {
  /** Null if nothing waits. */
  #last: Promise<unknown> | null = null;

  /** `work` runs at once, or after everything before it; what it returns is waited for. */
  take(work: () => Promise<unknown> | null): void {
    const turn = this.#last === null ? work() : this.#last.then(work);
    if (turn === null) return;
    this.#last = turn;
    void turn.then(() => {
      if (this.#last === turn) this.#last = null;
    });
  }

  /** Resolves after everything that was taken; null if nothing waits. */
  done(): Promise<void> | null {
    const last = this.#last;
    return last === null ? null : last.then(() => this.done() ?? undefined);
  }
}
