/**
 * Phi accrual failure detector for one peer (Hayashibara et al. 2004).
 *
 * Instead of a fixed timeout, phi measures how unlikely the current silence is, given the peer's past heartbeat
 * intervals: at phi = 8 a healthy peer is silent for that long about once in 10^8 times. A floor of a few intervals
 * tolerates one late heartbeat, and each false suspicion widens the timeout for that peer, up to a cap and for some
 * minutes. Any received bytes prove liveness, but only heartbeats are interval samples. A silence that led to a suspicion
 * is not sampled unless such silences recur. The caller supplies the time.
 */
import { type ProtocolConfig, maxHeartbeatIntervalMs } from '../config.ts';

/** Heartbeat intervals remembered per peer: half a minute at the default rate. */
const SAMPLES_MAX = 120;

export class FailureDetector {
  /** How late the network may make a heartbeat, milliseconds (T1). */
  patienceMs = 0;
  readonly #config: ProtocolConfig;
  #lastLifeAt: number;
  #lastHeartbeatAt: number | null = null;
  #intervalMs: number;
  readonly #samples: number[] = [];
  #sum = 0;
  #sumOfSquares = 0;
  #next = 0;
  #paddingMs = 0;
  #widenedAt = -Infinity;

  constructor(config: ProtocolConfig, now: number) {
    this.#config = config;
    this.#lastLifeAt = now;
    this.#intervalMs = config.heartbeatMs;
  }

  /** The interval that the peer has announced, within the limits, milliseconds. */
  get intervalMs(): number {
    return this.#intervalMs;
  }

  /** Records that bytes arrived from the peer. */
  onBytesReceived(now: number): void {
    const { heartbeatMs, floorIntervals } = this.#config;
    const long = now - this.#lastLifeAt >= heartbeatMs * floorIntervals;
    // Don't sample the first silence that led to a suspicion. Recurring ones are sampled: they are this peer's normal timing.
    const isFirst = now - this.#widenedAt >= this.#config.widenedForMs;
    if (long && isFirst && this.isSuspect(now)) this.#lastHeartbeatAt = null;
    this.#lastLifeAt = now;
  }

  /** Records a heartbeat: samples the time since the last one, and stores the interval that the peer announces. */
  onHeartbeat(now: number, intervalMs: number): void {
    this.onBytesReceived(now);
    if (this.#lastHeartbeatAt !== null) this.#addSample(now - this.#lastHeartbeatAt);
    this.#lastHeartbeatAt = now;
    const { heartbeatMs } = this.#config;
    this.#intervalMs = Math.min(
      Math.max(intervalMs, heartbeatMs),
      maxHeartbeatIntervalMs(this.#config),
    );
  }

  /** Resets the current silence but keeps the samples. Called on a new connection and after a pause of this process. */
  restart(now: number): void {
    this.#lastLifeAt = now;
    this.#lastHeartbeatAt = null;
  }

  /** Expects a peer that has announced the quiet rate to return to the full one. */
  expectSoon(now: number): void {
    const { heartbeatMs, quietFactor } = this.#config;
    this.restart(now);
    if (this.#intervalMs <= heartbeatMs * quietFactor) this.#intervalMs = heartbeatMs;
  }

  /** After a false suspicion, temporarily widens the timeout for this peer, up to a cap. */
  widen(now: number): void {
    const { heartbeatMs, floorIntervals } = this.#config;
    const wider = this.#padding(now) + heartbeatMs;
    this.#paddingMs = Math.min(wider, heartbeatMs * floorIntervals);
    this.#widenedAt = now;
  }

  #padding(now: number): number {
    return now - this.#widenedAt < this.#config.widenedForMs ? this.#paddingMs : 0;
  }

  /** When a peer that stays silent can be suspected at the earliest. */
  floorEndsAt(now: number): number {
    const { floorIntervals } = this.#config;
    // A false suspicion both widens the floor and, through its long silence, raises the expected interval. Use the greater
    // of the two, not their sum.
    const widened = this.#intervalMs * floorIntervals + this.#padding(now);
    const delayed = this.#intervalMs + this.patienceMs;
    return this.#lastLifeAt + Math.max(this.#expectedInterval * floorIntervals, widened, delayed);
  }

  /** Suspicion level; 0 while the silence is shorter than the floor. */
  phi(now: number): number {
    if (now < this.floorEndsAt(now)) return 0;
    const { heartbeatMs } = this.#config;
    const count = this.#samples.length;
    const mean = count === 0 ? 0 : this.#sum / count;
    const variance = count < 2 ? 0 : Math.max(0, this.#sumOfSquares / count - mean * mean);
    const deviation = Math.max(Math.sqrt(variance), heartbeatMs / 4);
    const silence = now - this.#lastLifeAt;
    return phiOf((silence - this.#expectedInterval) / Math.min(deviation, heartbeatMs));
  }

  /** The announced interval plus the mean lateness of the heartbeats. */
  get #expectedInterval(): number {
    const count = this.#samples.length;
    const late = count === 0 ? 0 : this.#sum / count - this.#config.heartbeatMs;
    return this.#intervalMs + Math.max(0, late);
  }

  hasMissedHeartbeat(now: number): boolean {
    return now - this.#lastLifeAt >= 2 * this.#intervalMs;
  }

  isSuspect(now: number): boolean {
    return this.phi(now) >= this.#config.phiThreshold;
  }

  /** Subtracts the extra wait of a longer heartbeat interval, so that all samples are comparable. */
  #addSample(elapsedMs: number): void {
    const { heartbeatMs, quietFactor } = this.#config;
    const normalised = Math.max(0, elapsedMs - (this.#intervalMs - heartbeatMs));
    // Clamp outliers, so that one silence just short of a suspicion does not dominate the samples.
    const sample = Math.min(normalised, heartbeatMs * quietFactor * 2);
    const old = this.#samples[this.#next];
    if (old !== undefined) {
      this.#sum -= old;
      this.#sumOfSquares -= old * old;
    }
    this.#samples[this.#next] = sample;
    this.#sum += sample;
    this.#sumOfSquares += sample * sample;
    this.#next = (this.#next + 1) % SAMPLES_MAX;
  }
}

/** -log10 of the upper tail of the normal distribution at `y`, by its logistic approximation. */
function phiOf(y: number): number {
  const e = Math.exp(-y * (1.5976 + 0.070566 * y * y));
  const tail = e / (1 + e);
  return tail > 0 ? -Math.log10(tail) : 300;
}
