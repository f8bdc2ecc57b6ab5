/**
 * Chooses the events that a relay is asked for, to notice that it has lost some. A relay answers with whole events, so one check asks for
 * a bounded number. Those always include the ones that would show an early expiry, a wipe or a rollback.
 */
import { HOUR_MS, type Now } from '../util/durations.ts';

/** On one connection a relay is checked this often. */
const CHECK_INTERVAL_MS = HOUR_MS;
/** So many further events are asked for in one check. They take turns by the hour. */
const FURTHER_EVENTS_MAX = 16;
const SERVED_MAX = 5_000;

/** An event that a relay has confirmed, and that an absent device still needs. */
export interface AwaitedEvent {
  readonly id: string;
  readonly createdAt: number;
  /** By `shortKeyOf`; null if unknown. */
  readonly sender: number | null;
}

/** What is known of one relay's current connection. The times are monotonic. */
export class RelayChecks {
  /** When each event was last served or requested. */
  readonly #servedAt = new Map<string, number>();
  #checkedAt = -Infinity;

  trackServed(id: string, monotonic: number): void {
    if (this.#servedAt.size >= SERVED_MAX) this.#servedAt.clear();
    this.#servedAt.set(id, monotonic);
  }

  /** The relay may have lost more, so the next check is due at once. */
  trackLoss(): void {
    this.#checkedAt = -Infinity;
  }

  isDue({ monotonic }: Now): boolean {
    return monotonic - this.#checkedAt >= CHECK_INTERVAL_MS;
  }

  /** Begins a check, and returns the ids to ask for. */
  begin(awaited: readonly AwaitedEvent[], { monotonic, wall }: Now): readonly string[] {
    const unconfirmed = [...new Map(awaited.map((event) => [event.id, event])).values()]
      .filter(({ id }) => monotonic - (this.#servedAt.get(id) ?? -Infinity) >= CHECK_INTERVAL_MS)
      .sort((a, b) => a.createdAt - b.createdAt);
    // A rollback takes a relay's latest arrivals. Clocks differ, so only the events of one sender show that order.
    const newestBySender = new Map(unconfirmed.map((event) => [event.sender, event]));
    const ends = new Set([...unconfirmed.slice(0, 1), ...newestBySender.values()]);
    const others = unconfirmed.filter((event) => !ends.has(event));
    const first = (Math.floor(wall / HOUR_MS) * FURTHER_EVENTS_MAX) % Math.max(1, others.length);
    const further = [...others.slice(first), ...others.slice(0, first)];
    const ids = [...ends, ...further.slice(0, FURTHER_EVENTS_MAX)].map(({ id }) => id);
    for (const id of ids) this.trackServed(id, monotonic);
    if (ids.length > 0) this.#checkedAt = monotonic;
    return ids;
  }
}
