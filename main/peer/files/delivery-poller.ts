/**
 * Detects delivery of this user's files to older apps, which do not announce a finished download. After a peer has
 * requested bytes of an undelivered file, all peers are polled with FIND for a while.
 */
import type { Timer } from '#platform/runtime';

const POLL_MS = 1_000;
const POLLS_MAX = 30;

export class DeliveryPoller {
  readonly #isUndelivered: (digest: string) => boolean;
  readonly #find: (digest: string) => void;
  /** Remaining polls per file. */
  readonly #pollsLeft = new Map<string, number>();
  #timer: Timer | null = null;

  /** `isUndelivered`: whether no other member is known to have the file. `find` broadcasts FIND. */
  constructor(isUndelivered: (digest: string) => boolean, find: (digest: string) => void) {
    this.#isUndelivered = isUndelivered;
    this.#find = find;
  }

  /** Called when a peer requests bytes of a file. */
  expect(digest: string): void {
    if (!this.#isUndelivered(digest)) return;
    this.#pollsLeft.set(digest, POLLS_MAX);
    this.#timer ??= setInterval(() => this.#poll(), POLL_MS);
  }

  close(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }

  #poll(): void {
    for (const [digest, left] of this.#pollsLeft) {
      if (left === 0 || !this.#isUndelivered(digest)) this.#pollsLeft.delete(digest);
      else {
        this.#pollsLeft.set(digest, left - 1);
        this.#find(digest);
      }
    }
    if (this.#pollsLeft.size === 0) this.close();
  }
}
