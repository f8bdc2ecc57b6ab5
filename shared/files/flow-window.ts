/**
 * How much a peer asks for at once on one link. A file fills whatever a link can carry, and everything else then waits behind
 * it. So the window grows only while answers come as quickly as on an idle link, and shrinks when they take longer. On a busy
 * computer some answers are late and others are not; on a full line all of them are.
 */

/** A text waits for as much at most: for 17 ms on a line of 2 Mbit/s. */
const WINDOW_BYTES_MIN = 4 * 1024;
const WINDOW_BYTES_MAX = 4 * 1024 * 1024;
const WINDOW_BYTES_FIRST = 32 * 1024;
/** What an answer may take longer than the quickest one, milliseconds. */
const PATIENCE_MS = 12;
/** An answer that takes so much longer is enough to shrink the window, milliseconds. Else it takes several. */
const LATE_MS = 100;
const LATE_ANSWERS = 3;

export class Window {
  /** Bytes that may be asked for and not here. */
  bytes = WINDOW_BYTES_FIRST;
  #bestMs = Infinity;
  #hasBeenLate = false;
  /** Late answers more than quick ones, lately. */
  #late = 0;

  /** A PING has been answered after this time. */
  note(pingMs: number): void {
    this.#bestMs = Math.min(this.#bestMs, pingMs);
    const lateMs = pingMs - this.#bestMs;
    if (lateMs <= PATIENCE_MS) {
      this.#late = Math.max(0, this.#late - 1);
      this.#resize(this.#hasBeenLate ? 1.1 : 2);
      return;
    }
    this.#hasBeenLate = true;
    this.#late += 1;
    if (lateMs <= LATE_MS && this.#late < LATE_ANSWERS) return;
    this.#late = 0;
    this.#resize(0.5);
  }

  #resize(factor: number): void {
    const next = Math.round(this.bytes * factor);
    this.bytes = Math.min(WINDOW_BYTES_MAX, Math.max(WINDOW_BYTES_MIN, next));
  }
}
