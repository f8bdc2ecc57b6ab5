/** Decides whether a polled status is sent to the renderer, where each one causes a render. */
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';

/** Latencies differ at every poll, even when idle. If nothing else changed, only every tenth status is sent. */
const POLLS_PER_LATENCY_UPDATE = 10;
/** A latency change is noise unless it exceeds both `NOISE_MS` and the fraction `NOISE_SHARE` of the previous value. */
const NOISE_MS = 5;
const NOISE_SHARE = 0.25;

export class StatusPollThrottle {
  #skipped = 0;

  /** `sent` is the status that the renderer has. */
  shouldSend(status: PeerStatus, sent: PeerStatus | null): boolean {
    const isSame = (print: (status: PeerStatus) => string): boolean =>
      sent !== null && isDeepEqual(status.topics, sent.topics) && print(status) === print(sent);
    if (isSame(withoutTopics)) return false;
    const isOnlyLatency = sent !== null && isSame(withoutLatencies);
    if (isOnlyLatency && isNoise(status, sent)) return false;
    this.#skipped = isOnlyLatency ? (this.#skipped + 1) % POLLS_PER_LATENCY_UPDATE : 0;
    return this.#skipped === 0;
  }
}

function isNoise(status: PeerStatus, sent: PeerStatus): boolean {
  return status.peers.every(({ rttMs }, at) => {
    const before = sent.peers[at]?.rttMs ?? 0;
    return Math.abs((rttMs ?? 0) - before) <= Math.max(NOISE_MS, before * NOISE_SHARE);
  });
}

/** The topics may be many, and are the same array while they don't change. */
function withoutTopics(status: object): string {
  return JSON.stringify({ ...status, topics: undefined });
}

/** Keeps whether a latency is known, so that a connection's first measurement counts as a change. */
function withoutLatencies(status: PeerStatus): string {
  const peers = status.peers.map((peer) => ({ ...peer, phi: 0, rttMs: peer.rttMs === null }));
  return withoutTopics({ ...status, peers });
}
