/** Decides whether the window is told a status that was asked for. Each one makes the page render. */
import type { NodeStatus } from '../../../../shared/model.ts';

/** Latencies differ at every look, also while nothing happens. They alone are told at every tenth look. */
const LOOKS_FOR_LATENCIES = 10;
/** A latency that has changed by less is the same to people: milliseconds, and a share of it. */
const NOISE_MS = 5;
const NOISE_SHARE = 0.25;

export class StatusNews {
  #withheld = 0;

  /** `told`: the status that the window has. */
  isNews(status: NodeStatus, told: NodeStatus | null): boolean {
    if (JSON.stringify(status) === JSON.stringify(told)) return false;
    const isOnlyLatency = told !== null && withoutLatencies(status) === withoutLatencies(told);
    if (isOnlyLatency && isNoise(status, told)) return false;
    this.#withheld = isOnlyLatency ? (this.#withheld + 1) % LOOKS_FOR_LATENCIES : 0;
    return this.#withheld === 0;
  }
}

function isNoise(status: NodeStatus, told: NodeStatus): boolean {
  return status.peers.every(({ rttMs }, at) => {
    const before = told.peers[at]?.rttMs ?? 0;
    return Math.abs((rttMs ?? 0) - before) <= Math.max(NOISE_MS, before * NOISE_SHARE);
  });
}

/** The first latency of a link is news. */
function withoutLatencies(status: NodeStatus): string {
  const peers = status.peers.map((peer) => ({ ...peer, phi: 0, rttMs: peer.rttMs === null }));
  return JSON.stringify({ ...status, peers });
}
