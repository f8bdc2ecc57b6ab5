/** So much may come within a second, from one place and from all of them together. */
export class Quota {
  readonly #fromOne: number;
  readonly #fromAll: number;
  readonly #counts = new Map<string, number>();
  #count = 0;
  #second = 0;

  constructor(limits: { readonly fromOne: number; readonly fromAll: number }) {
    this.#fromOne = limits.fromOne;
    this.#fromAll = limits.fromAll;
  }

  /** Whether there is room for one more from this place. What is sent away does not use up the room of others. */
  take(place: string): boolean {
    const second = Math.floor(performance.now() / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#count = 0;
      this.#counts.clear();
    }
    const count = this.#counts.get(place) ?? 0;
    if (count >= this.#fromOne || this.#count >= this.#fromAll) return false;
    this.#counts.set(place, count + 1);
    this.#count++;
    return true;
  }
}
