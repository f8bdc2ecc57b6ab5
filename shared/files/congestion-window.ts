/**
 * Delay-based congestion window for file downloads on one connection. A transfer would otherwise saturate the
 * connection and delay all other traffic. The window grows while round-trip times stay near the minimum, and shrinks
 * when they rise. Occasional late replies are tolerated: they indicate a busy computer, whereas congestion delays all replies.
 */

/** The smallest window. A chat message then waits behind at most this much file data: 17 ms at 2 Mbit/s. */
const WINDOW_BYTES_MIN = 4 * 1024;
const WINDOW_BYTES_MAX = 4 * 1024 * 1024;
const WINDOW_BYTES_INITIAL = 32 * 1024;
/** Tolerated delay above the minimum round-trip time. */
const DELAY_TARGET_MS = 12;
/** One reply delayed by this much shrinks the window. Smaller delays must recur to do so. */
const LATE_MS = 100;
const LATE_REPLIES_MAX = 3;

export class CongestionWindow {
  /** The limit on bytes in flight. */
  bytes = WINDOW_BYTES_INITIAL;
  #minRttMs = Infinity;
  #hasBeenLate = false;
  /** Late replies minus timely ones since the window last shrank; never below 0. */
  #late = 0;

  /** Records the round-trip time of a PING. */
  addSample(pingMs: number): void {
    this.#minRttMs = Math.min(this.#minRttMs, pingMs);
    const lateMs = pingMs - this.#minRttMs;
    if (lateMs <= DELAY_TARGET_MS) {
      this.#late = Math.max(0, this.#late - 1);
      this.#resize(this.#hasBeenLate ? 1.1 : 2);
      return;
    }
    this.#hasBeenLate = true;
    this.#late += 1;
    if (lateMs <= LATE_MS && this.#late < LATE_REPLIES_MAX) return;
    this.#late = 0;
    this.#resize(0.5);
  }

  #resize(factor: number): void {
    const next = Math.round(this.bytes * factor);
    this.bytes = Math.min(WINDOW_BYTES_MAX, Math.max(WINDOW_BYTES_MIN, next));
  }
}
