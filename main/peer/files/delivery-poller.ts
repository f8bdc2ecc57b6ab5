/**
 * Detects delivery of this user's files to older apps, which do not announce a finished download. After a peer has
 * requested bytes of an undelivered file, all peers are polled with FIND for a while.
 */
import type { Timer } from '#platform/runtime';

const ASK_MS = 1_000;
const ASKS = 30;

export class DeliveryPoller {
  readonly #isOpen: (digest: string) => boolean;
  readonly #find: (digest: string) => void;
  /** Remaining polls per file. */
  readonly #asks = new Map<string, number>();
  #timer: Timer | null = null;

  /** `isOpen`: no other member is known to have the file. `find` broadcasts FIND. */
  constructor(isOpen: (digest: string) => boolean, find: (digest: string) => void) {
    this.#isOpen = isOpen;
    this.#find = find;
  }

  /** Called when a peer requests bytes of a file. */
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
