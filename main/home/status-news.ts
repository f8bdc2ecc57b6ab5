/** Decides whether the window is told a status that was asked for. Each one makes the page render. */
import type { NodeStatus } from '../../shared/model.ts';

/** Latencies differ at every look, also while nothing happens. They alone are told at every tenth look. */
const LOOKS_FOR_LATENCIES = 10;

export class StatusNews {
  #withheld = 0;

  /** `told`: the status that the window has. */
  isNews(status: NodeStatus, told: NodeStatus | null): boolean {
    if (JSON.stringify(status) === JSON.stringify(told)) return false;
    const isOnlyLatency = told !== null && withoutLatencies(status) === withoutLatencies(told);
    this.#withheld = isOnlyLatency ? (this.#withheld + 1) % LOOKS_FOR_LATENCIES : 0;
    return this.#withheld === 0;
  }
}

/** The first latency of a link is news. */
function withoutLatencies(status: NodeStatus): string {
  const peers = status.peers.map((peer) => ({ ...peer, phi: 0, rttMs: peer.rttMs === null }));
  return JSON.stringify({ ...status, peers });
}
