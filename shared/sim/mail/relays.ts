/** Simulated Nostr relays: they filter by an event's own time, expire, page, limit the rate, and fail. */
import type { StoredEvent } from '../../mailbox/cursors.ts';
import type { LetterFacts } from '../../mailbox/machine.ts';
import { RETENTION_MS } from '../../mailbox/state.ts';
import type { PeerKey } from '../../model.ts';

/** A strict relay refuses events that are further ahead. */
const AHEAD_MS = 15 * 60_000;
const PAGE_EVENTS = 5;

export interface SimEvent extends StoredEvent {
  /** The true time of its post. */
  readonly postedAt: number;
  readonly sealedFor: readonly PeerKey[];
  /** Null for a join request. */
  readonly letter: LetterFacts | null;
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
    if (dropped.length > 0) this.events = this.events.filter((one) => !dropped.includes(one));
    return dropped;
  }

  /** The events of some authors and tags, each from its own time on, the newest first. */
  pages(since: ReadonlyMap<string, number>): readonly (readonly SimEvent[])[] {
    const matches = ({ author, createdAt, tag }: SimEvent): boolean =>
      createdAt >= Math.min(since.get(author) ?? Infinity, since.get(tag ?? '') ?? Infinity);
    const all = this.events.filter(matches).sort((a, b) => b.createdAt - a.createdAt);
    return Array.from({ length: Math.ceil(all.length / PAGE_EVENTS) }, (_, page) =>
      all.slice(page * PAGE_EVENTS, (page + 1) * PAGE_EVENTS),
    );
  }
}
