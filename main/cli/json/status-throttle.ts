/**
 * Limits how often a group with many topics prints its `status` unasked. Each one holds all topics, so one for every new
 * topic would grow with the square of their number.
 */
import type { NodeStatus } from '../../../shared/model.ts';

/** With up to this many topics nothing is held back. */
const FEW_TOPICS = 50;
/** With more, a status whose only news is about topics waits this long for further ones, milliseconds. */
const HOLD_MS = 1_000;

export class StatusThrottle {
  readonly #print: (status: NodeStatus) => void;
  readonly #current: () => NodeStatus | undefined;
  /** The last printed status, as {@link urgentPartOf} gives it. */
  #printed = '';
  #timer: NodeJS.Timeout | null = null;

  /** `current`: the status at that moment. One that was held back would have an outdated `commit`. */
  constructor(print: (status: NodeStatus) => void, current: () => NodeStatus | undefined) {
    this.#print = print;
    this.#current = current;
  }

  /** Takes a status that nobody has asked for. */
  offer(status: NodeStatus): void {
    const isFew = (status.topics?.length ?? 0) <= FEW_TOPICS;
    if (isFew || urgentPartOf(status) !== this.#printed) this.print(status);
    else this.#timer ??= setTimeout(() => this.flush(), HOLD_MS);
  }

  /** Prints at once, in place of what is held back. */
  print(status: NodeStatus): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#printed = urgentPartOf(status);
    this.#print(status);
  }

  /** Prints now if something is held back. */
  flush(): void {
    const status = this.#timer === null ? undefined : this.#current();
    if (status !== undefined) this.print(status);
  }
}

/** Without the topics, and without the figures that move with every message. */
function urgentPartOf(status: NodeStatus): string {
  const peers = status.peers.map(({ connected, id, suspected }) => [id, connected, suspected]);
  return JSON.stringify({ ...status, peers, topics: [], commit: 0, hash: '', pending: 0 });
}
