/**
 * The failure detector for one peer. Any received byte proves liveness. A silence may last for three announced heartbeat intervals, or
 * for one interval and the patience. Both only say what might delay a frame, so a verdict of witnesses (witnesses.ts) cuts them short.
 * The caller supplies the time.
 */
import { type ProtocolConfig, maxHeartbeatIntervalMs } from '../config.ts';

/** The suspicion level at which a peer is suspected. */
const PHI_SUSPECTED = 8;

export class FailureDetector {
  /** How late the network may make a heartbeat, milliseconds (T1). */
  patienceMs = 0;
  readonly #config: ProtocolConfig;
  #lastByteAt: number;
  /** From when the silence counts: the last byte, or the end of a pause or of the idle state. */
  #expectedSince: number;
  #intervalMs: number;
  #flowingMs = 0;
  #isGivenUp = false;
  #resumedAt = -Infinity;
  #returnedAt = -Infinity;

  constructor(config: ProtocolConfig, now: number) {
    this.#config = config;
    this.#lastByteAt = now;
    this.#expectedSince = now;
    this.#intervalMs = config.heartbeatMs;
  }

  /** The interval that the peer has announced, within the limits, milliseconds. */
  get intervalMs(): number {
    return this.#intervalMs;
  }

  /** When the peer was last heard for certain. Bytes that are read just after a pause may have waited since its start. */
  get lastByteAt(): number {
    return this.#lastByteAt;
  }

  /** When this process last resumed from a pause. */
  get resumedAt(): number {
    return this.#resumedAt;
  }

  /** For how long bytes have kept arriving since the last heartbeat, milliseconds. */
  get flowingMs(): number {
    return this.#flowingMs;
  }

  /** When the peer was last heard after a suspicion. */
  get returnedAt(): number {
    return this.#returnedAt;
  }

  get isGivenUp(): boolean {
    return this.#isGivenUp;
  }

  /** This process was paused, which is not the peer's silence (E12). */
  onResumed(now: number): void {
    this.#expectedSince = now;
    this.#resumedAt = now;
  }

  onBytesReceived(now: number): void {
    if (this.isSuspect(now)) this.#returnedAt = now;
    if (now - this.#resumedAt >= this.#config.heartbeatMs) this.#lastByteAt = now;
    this.#flowingMs += Math.min(now - this.#expectedSince, this.#config.heartbeatMs);
    this.#expectedSince = now;
    this.#isGivenUp = false;
  }

  onHeartbeat(now: number, intervalMs: number): void {
    this.onBytesReceived(now);
    this.#flowingMs = 0;
    const { heartbeatMs } = this.#config;
    this.#intervalMs = Math.min(
      Math.max(intervalMs, heartbeatMs),
      maxHeartbeatIntervalMs(this.#config),
    );
  }

  /** Expects a peer that has announced the quiet rate to return to the full one. */
  expectSoon(now: number): void {
    const { heartbeatMs, quietFactor } = this.#config;
    this.#expectedSince = now;
    if (this.#intervalMs <= heartbeatMs * quietFactor) this.#intervalMs = heartbeatMs;
  }

  /** Witnesses have shown that the network is not the cause of this silence. The peer is suspected until its next byte. */
  giveUp(): void {
    this.#isGivenUp = true;
  }

  /** When a peer that stays silent is suspected without a verdict. */
  get timeoutAt(): number {
    const { floorIntervals, heartbeatMs, yieldResetMs } = this.#config;
    // A path that has stalled will stall again. Twice the time leaves such a leader to the verdict (E11).
    const hasStalled = this.#expectedSince - this.#returnedAt < yieldResetMs;
    const floorMs = floorIntervals * Math.max(this.#intervalMs, hasStalled ? 2 * heartbeatMs : 0);
    return this.#expectedSince + Math.max(floorMs, this.#intervalMs + this.patienceMs);
  }

  isSuspect(now: number): boolean {
    return this.#isGivenUp || now >= this.timeoutAt;
  }

  hasMissedHeartbeat(now: number): boolean {
    return now - this.#expectedSince >= 2 * this.#intervalMs;
  }

  /** The suspicion level for displays: 0 until a heartbeat is due, and 8 or more for a suspect. */
  phi(now: number): number {
    const dueAt = this.#expectedSince + this.#intervalMs;
    const share = (now - dueAt) / (this.timeoutAt - dueAt);
    return PHI_SUSPECTED * Math.max(share, this.#isGivenUp ? 1 : 0);
  }
}
