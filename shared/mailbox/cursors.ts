/**
 * Tracks from which time on each relay must be read. Relays filter by an event's timestamp, which comes from its author's clock. So
 * there is a cursor for each author, on that author's clock, and each author's timestamps only grow (`MailState.stamp`).
 */
import { HOUR_MS } from '../util/durations.ts';
import { CLOCK_ERROR_MS, type Cursor, type MailState, RETENTION_MS } from './state.ts';

/**
 * A read also reaches back this far before the previous read: an older app's timestamps may go backwards, and the events under one tag
 * come from many clocks.
 */
const OVERLAP_MS = 2 * HOUR_MS;
/** A join request may carry any timestamp, so at this interval all events under the open invites' tags are fetched again. */
const SWEEP_MS = HOUR_MS;
/** The times of events are whole seconds. */
export const EVENT_TIME_RESOLUTION_MS = 1_000;
const KEY_DIGITS = 8;

/** What to subscribe to: the relays, and the Nostr authors and tags to request from them. */
export interface SubscriptionTargets {
  readonly relays: readonly string[];
  readonly authors: readonly string[];
  readonly tags: readonly string[];
  /** The subset of the tags under which join requests are posted. */
  readonly invites: readonly string[];
  /** The tag under which this device waits for its welcome, whose timestamp may come from any clock. */
  readonly welcome: string | null;
}

export interface StoredEvent {
  readonly id: string;
  readonly author: string;
  readonly createdAt: number;
  readonly tag: string | null;
}

/** The read progress at one relay since startup. */
interface ReadProgress {
  /** When the relay's stored events were requested; null until all of them have arrived. */
  syncedAt: number | null;
  isSweep: boolean;
  readonly newest: Map<string, number>;
}

const keyPrefix = (key: string): string => key.slice(0, KEY_DIGITS);

export class Cursors {
  readonly #state: MailState;
  readonly #readings = new Map<string, ReadProgress>();
  /** The events of letters that still lack a fragment. Cursors do not advance past them, so they are fetched again. */
  readonly #held = new Map<string, StoredEvent>();
  #watch: SubscriptionTargets = { relays: [], authors: [], tags: [], invites: [], welcome: null };

  constructor(state: MailState) {
    this.#state = state;
  }

  watch(watch: SubscriptionTargets): void {
    const before = new Set([...this.#watch.authors, ...this.#watch.tags]);
    this.#watch = watch;
    if ([...watch.authors, ...watch.tags].every((key) => before.has(key))) return;
    for (const reading of this.#readings.values()) reading.syncedAt = null;
  }

  /** The time from which to request an author's or a tag's events. The relay counts as unread until {@link synced}. */
  beginRead(relay: string, key: string, wall: number): number {
    const reading = this.#reading(relay);
    reading.syncedAt = null;
    const cursor = this.#state.cursors[relay];
    if (cursor?.keys.includes(keyPrefix(key)) !== true || key === this.#watch.welcome) return 0;
    if (this.#watch.invites.includes(key) && Math.abs(wall - cursor.sweptAt) > SWEEP_MS) {
      reading.isSweep = true;
      return 0;
    }
    const byOwnClock = Math.min(cursor.at, wall) - OVERLAP_MS;
    if (!this.#watch.authors.includes(key)) return byOwnClock;
    // After a long absence, request the newest known event again: if it is still there, the later ones have not expired either.
    const skipMs = wall - cursor.at > RETENTION_MS ? 0 : EVENT_TIME_RESOLUTION_MS;
    return Math.min(byOwnClock, (cursor.newest[keyPrefix(key)] ?? -skipMs) + skipMs);
  }

  trackServed(relay: string, { author, createdAt }: StoredEvent, wall: number): void {
    // Don't advance the cursor to a far-future timestamp: once the author's clock is corrected, its new events would be skipped.
    if (createdAt > wall + CLOCK_ERROR_MS || !this.#watch.authors.includes(author)) return;
    const { newest } = this.#reading(relay);
    newest.set(author, Math.max(createdAt, newest.get(author) ?? 0));
  }

  synced(relay: string, at: number): void {
    this.#reading(relay).syncedAt = at;
  }

  isSynced(relay: string): boolean {
    return (this.#readings.get(relay)?.syncedAt ?? null) !== null;
  }

  hold(event: StoredEvent): void {
    this.#held.set(event.id, event);
  }

  release(events: readonly string[]): void {
    for (const id of events) this.#held.delete(id);
  }

  /** Advances the cursors of the synced relays. Call it only while no complete letter waits to be applied. */
  advance(): void {
    const { relays } = this.#watch;
    if (relays.every((relay) => this.isSynced(relay))) this.#dropAbandoned();
    this.#state.cursors = Object.fromEntries(
      relays.flatMap((relay) => {
        const cursor = this.#advanced(relay);
        return cursor === undefined ? [] : [[relay, cursor]];
      }),
    );
  }

  /** Drops incomplete letters whose missing fragments no relay has, and whose authors have posted much later ones. */
  #dropAbandoned(): void {
    const readings = [...this.#readings.values()];
    for (const { author, createdAt, id } of this.#held.values()) {
      if (readings.some(({ newest }) => (newest.get(author) ?? 0) > createdAt + OVERLAP_MS))
        this.#held.delete(id);
    }
  }

  #advanced(relay: string): Cursor | undefined {
    const before = this.#state.cursors[relay];
    const reading = this.#reading(relay);
    if (reading.syncedAt === null) return before;
    const { authors, tags } = this.#watch;
    const newest: Record<string, number> = {};
    for (const author of authors) {
      const time = Math.max(
        before?.newest[keyPrefix(author)] ?? 0,
        reading.newest.get(author) ?? 0,
      );
      if (time > 0) newest[keyPrefix(author)] = time;
    }
    for (const { author, createdAt } of this.#held.values()) {
      const time = newest[keyPrefix(author)];
      if (time !== undefined)
        newest[keyPrefix(author)] = Math.min(time, createdAt - EVENT_TIME_RESOLUTION_MS);
    }
    return {
      at: reading.syncedAt,
      keys: [...authors, ...tags].map(keyPrefix),
      sweptAt: reading.isSweep || before === undefined ? reading.syncedAt : before.sweptAt,
      newest,
    };
  }

  #reading(relay: string): ReadProgress {
    const reading = this.#readings.get(relay) ?? {
      syncedAt: null,
      isSweep: false,
      newest: new Map<string, number>(),
    };
    this.#readings.set(relay, reading);
    return reading;
  }
}
