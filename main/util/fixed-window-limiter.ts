/** A fixed-window rate limit. */
export class FixedWindowLimiter {
  readonly #limit: number;
  readonly #windowMs: number;
  #window = 0;
  #taken = 0;

  constructor(limit: number, windowMs: number) {
    this.#limit = limit;
    this.#windowMs = windowMs;
  }

  tryTake(now: number): boolean {
    const current = Math.floor(now / this.#windowMs);
    if (current !== this.#window) this.#taken = 0;
    this.#window = current;
    return ++this.#taken <= this.#limit;
  }
}
