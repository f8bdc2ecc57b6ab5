/** One server's round-trip time, and the timeouts that follow from it. As in TCP, a timeout makes the next one longer. */
import { monotonicNow } from '../../util/clock.ts';

export const SILENCE_MS_MIN = 10_000;
/** Enough for TCP, TLS and a request at a round trip of 20 s. */
const SILENCE_MS_MAX = 120_000;
const ROUND_TRIPS_OF_SILENCE = 4;
/** The estimate rises at once, and each faster answer lowers it by this factor at most. */
const DECAY = 0.75;
const GROWTH = 3;
/** How long timeouts stay longer after the last one. */
const GROWTH_LASTS_MS = 10 * 60_000;

export class ServerTiming {
  /** Null until the server has answered. */
  measuredMs: number | null = null;
  /** When the last data of any download arrived. */
  heardAt = -Infinity;
  readonly #uplinkMs: () => number;
  #grown = { ms: 0, until: 0 };

  /** `uplinkMs` is the round trip of this device's own uplink, which no server can beat. */
  constructor(uplinkMs: () => number) {
    this.#uplinkMs = uplinkMs;
  }

  get roundTripMs(): number {
    return Math.max(this.measuredMs ?? 0, this.#uplinkMs());
  }

  /** How long the server may be silent, judged by its answers alone. */
  get silenceMs(): number {
    return Math.max(SILENCE_MS_MIN, ROUND_TRIPS_OF_SILENCE * this.roundTripMs);
  }

  /** As {@link silenceMs}, but longer after a timeout, since the uplink may be slower than any answer has shown. */
  get grownSilenceMs(): number {
    return Math.max(this.silenceMs, monotonicNow() < this.#grown.until ? this.#grown.ms : 0);
  }

  trackAnswer(afterMs: number): void {
    const sample = Math.min(afterMs, SILENCE_MS_MAX / ROUND_TRIPS_OF_SILENCE);
    this.measuredMs = Math.max(sample, DECAY * (this.measuredMs ?? 0));
  }

  trackTimeout(): void {
    const ms = Math.min(SILENCE_MS_MAX, GROWTH * this.grownSilenceMs);
    this.#grown = { ms, until: monotonicNow() + GROWTH_LASTS_MS };
  }
}
