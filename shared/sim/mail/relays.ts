/** Simulated Nostr relays. They filter by an event's `created_at`, expire events, rate-limit and fail. */
import type { StoredEvent } from '../../mailbox/cursors.ts';
import type { LetterSummary } from '../../mailbox/machine.ts';
import { RETENTION_MS } from '../../mailbox/state.ts';
import { secondsOf, type TimeRange } from '../../util/time-ranges.ts';
import type { PeerKey } from '../../model.ts';

/** A strict relay rejects events whose timestamp is further in the future than this. */
const AHEAD_MS = 15 * 60_000;

export interface SimEvent extends StoredEvent {
  /** When the event was posted, in simulated time, without the author's clock skew. */
  readonly postedAt: number;
  readonly sealedFor: readonly PeerKey[];
  /** The keys that open it: one for each device of `sealedFor`. */
  readonly boxes: readonly string[];
  /** The weekly key that it announces. */
  readonly senderBox: string;
  /** Null for a join request. */
  readonly letter: LetterSummary | null;
}

export class SimRelay {
  readonly url: string;
  events: readonly SimEvent[] = [];
  readonly #isStrict: boolean;

  constructor(url: string, isStrict: boolean) {
    [this.url, this.#isStrict] = [url, isStrict];
  }

  store(event: SimEvent, time: number): boolean {
    if (event.createdAt + RETENTION_MS <= time) return false;
    if (this.#isStrict && event.createdAt > time + AHEAD_MS) return false;
    this.events = [...this.events, event];
    return true;
  }

  /** Returns the events that it has dropped. */
  drop(isDropped: (event: SimEvent) => boolean): readonly SimEvent[] {
    const dropped = this.events.filter(isDropped);
    if (dropped.length > 0) this.events = this.events.filter((event) => !dropped.includes(event));
    return dropped;
  }

  /** The events of an author or a tag within a range, newest first. */
  query(key: string, [since, until]: TimeRange): readonly SimEvent[] {
    const matches = ({ author, createdAt, tag }: SimEvent): boolean =>
      (author === key || tag === key) &&
      secondsOf(createdAt) >= since &&
      secondsOf(createdAt) <= until;
    return this.events.filter(matches).sort((a, b) => b.createdAt - a.createdAt);
  }
}
