/**
 * Finds out that a file of this user has reached a member whose app does not announce that: after such an app has asked for
 * bytes, everybody is asked for a while who has the file.
 */
import type { Timer } from '#platform/runtime';

const ASK_MS = 1_000;
const ASKS = 30;

export class Receipts {
  readonly #isOpen: (digest: string) => boolean;
  readonly #find: (digest: string) => void;
  /** How many more times each file is asked about. */
  readonly #asks = new Map<string, number>();
  #timer: Timer | null = null;

  /** `isOpen`: no member is known to have the file. `find` asks everybody. */
  constructor(isOpen: (digest: string) => boolean, find: (digest: string) => void) {
    this.#isOpen = isOpen;
    this.#find = find;
  }

  /** A peer has asked for bytes of a file. */
  expect(digest: string): void {
    if (!this.#isOpen(digest)) return;
    this.#asks.set(digest, ASKS);
    this.#timer ??= setInterval(() => this.#ask(), ASK_MS);
  }

  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }

  #ask(): void {
    for (const [digest, left] of this.#asks) {
      if (left === 0 || !this.#isOpen(digest)) this.#asks.delete(digest);
      else {
        this.#asks.set(digest, left - 1);
        this.#find(digest);
      }
    }
    if (this.#asks.size === 0) this.close();
  }
}
