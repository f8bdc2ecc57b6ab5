/**
 * How many bytes a peer may write. The allowance grows with each second, up to a limit.
 */
export class Allowance {
  readonly #aSecond: number;
  readonly #most: number;
  #left: number;
  #at: number;

  /** The allowance begins at its limit. `now`: monotonic milliseconds. */
  constructor(limits: { readonly aSecond: number; readonly most: number }, now: number) {
    this.#aSecond = limits.aSecond;
    this.#most = limits.most;
    this.#left = limits.most;
    this.#at = now;
  }

  /** What is left now, bytes; below 0 if the last time took more than there was. */
  left(now: number): number {
    this.#left = Math.min(this.#most, this.#left + ((now - this.#at) / 1_000) * this.#aSecond);
    this.#at = now;
    return this.#left;
  }

  take(bytes: number): void {
    this.#left -= bytes;
  }
}
