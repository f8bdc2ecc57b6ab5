/**
 * Throttles unsolicited `status` events in a group with many topics. Each event lists all topics, so one event per new
 * topic would make the output quadratic.
 */
import type { PeerStatus } from '../../../shared/status/peer.ts';

/** No throttling up to this many topics. */
const FEW_TOPICS = 50;
/** Above that, a status in which only the topics changed is delayed this long. */
const HOLD_MS = 1_000;

export class StatusThrottle {
  readonly #print: (status: PeerStatus) => void;
  readonly #current: () => PeerStatus | undefined;
  /** The last printed status, as {@link urgentPartOf} gives it. */
  #lastUrgentPart = '';
  #timer: NodeJS.Timeout | null = null;

  /** `current` returns the up-to-date status, because a delayed one would have an outdated `commit`. */
  constructor(print: (status: PeerStatus) => void, current: () => PeerStatus | undefined) {
    this.#print = print;
    this.#current = current;
  }

  /** Prints an unsolicited status, now or after the delay. */
  printThrottled(status: PeerStatus): void {
    const hasFewTopics = (status.topics?.length ?? 0) <= FEW_TOPICS;
    if (hasFewTopics || urgentPartOf(status) !== this.#lastUrgentPart) this.print(status);
    else this.#timer ??= setTimeout(() => this.flush(), HOLD_MS);
  }

  /** Prints at once, superseding any delayed status. */
  print(status: PeerStatus): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#lastUrgentPart = urgentPartOf(status);
    this.#print(status);
  }

  /** Prints now if a status is being delayed. */
  flush(): void {
    const status = this.#timer === null ? undefined : this.#current();
    if (status !== undefined) this.print(status);
  }
}

/** The fields whose change bypasses the throttle: all but the topics and the values that change with every message. */
function urgentPartOf(status: PeerStatus): string {
  const peers = status.peers.map(({ connected, id, suspected }) => [id, connected, suspected]);
  const ignored: Partial<PeerStatus> = { topics: [], commit: 0, hash: '', pendingCount: 0 };
  return JSON.stringify({ ...status, ...ignored, peers });
}
