/**
 * Tracks which times have been read at each relay, for each author and tag. Relays filter by an event's timestamp, which comes from its
 * author's clock. Each author's timestamps only grow (`MailMachine.nextEventTime`), so an author and a second name one event, and nothing
 * after an author's newest event ever counts as read.
 */
import { HOUR_MS } from '../util/durations.ts';
import {
  CLOCK_ERROR_MS,
  type Cursor,
  type KeyCursor,
  LATE_MS,
  type MailState,
  RETENTION_MS,
} from './state.ts';
import { gapsOf, rangesBefore, secondsOf, type TimeRange, withRange } from '../util/time-ranges.ts';

/** A late event is looked for between this many of its author's newest events. Each costs a filter. */
const RECENT_MAX = 8;
/** Non-members can post under a tag. Beyond this many ranges, an event that starts another is fetched again if the read is cut. */
const RANGES_MAX = 256;
/** The times of so many requests under an invite's tag are remembered. Each costs a filter. */
const HELD_MAX = 64;
/** Tags that were read at about the same time get the same range, and so share a filter. */
const LATE_STEP_MS = 10 * 60_000;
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
  /** The subset of the tags under which join requests are posted that may be admitted. */
  readonly invites: readonly string[];
  /** The subset under which they can only be refused. The host holds the events of both for {@link LATE_MS}. */
  readonly endedInvites: readonly string[];
  /** The tag under which this device waits for its welcome, whose timestamp may come from any clock. */
  readonly welcome: string | null;
}

export interface StoredEvent {
  readonly id: string;
  readonly author: string;
  readonly createdAt: number;
  readonly tag: string | null;
}

/** One relay's progress, including the events that are not applied yet. */
interface Reading {
  at: number;
  isUnfinished: boolean;
  readonly byKey: Map<string, KeyCursor>;
  /** This connection continues a read that was cut. */
  isResumed: boolean;
  isSynced: boolean;
}

export const NO_TARGETS: SubscriptionTargets = {
  relays: [],
  authors: [],
  tags: [],
  invites: [],
  endedInvites: [],
  welcome: null,
};

const UNREAD: KeyCursor = { read: [], recent: [], sweptAt: 0 };

const withSeconds = (
  ranges: readonly TimeRange[],
  seconds: readonly number[],
): readonly TimeRange[] =>
  seconds.reduce((union, second) => withRange(union, [second, second]), ranges);

/** The first second in which a tag may still get an event after a read at `wall`. */
const lateSince = (wall: number): number => secondsOf(wall - LATE_MS - (wall % LATE_STEP_MS));

const keyPrefix = (key: string): string => key.slice(0, KEY_DIGITS);

export class Cursors {
  readonly #state: MailState;
  readonly #readings = new Map<string, Reading>();
  #watch = NO_TARGETS;

  constructor(state: MailState) {
    this.#state = state;
  }

  watch(watch: SubscriptionTargets): void {
    const before = new Set([...this.#watch.authors, ...this.#watch.tags]);
    this.#watch = watch;
    if ([...watch.authors, ...watch.tags].every((key) => before.has(key))) return;
    for (const reading of this.#readings.values()) reading.isSynced = false;
  }

  /** Call it for each connection, before the relay serves anything. Returns whether the last read was cut. */
  beginRead(relay: string): boolean {
    const reading = this.#reading(relay);
    reading.isResumed = reading.isUnfinished;
    reading.isSynced = false;
    return reading.isResumed;
  }

  /** The times for which to request an author's or a tag's events. The relay counts as unread until {@link synced}. */
  unread(relay: string, key: string, wall: number): readonly TimeRange[] {
    const reading = this.#reading(relay);
    const stored = reading.byKey.get(keyPrefix(key)) ?? { ...UNREAD, sweptAt: wall };
    // A resumed read fetches nothing again, or it might never end.
    const { at, isResumed } = reading;
    const isAuthor = this.#watch.authors.includes(key);
    const cursor = isAuthor || isResumed ? stored : this.#reopenedTag(key, stored, wall);
    reading.byKey.set(keyPrefix(key), cursor);
    reading.isUnfinished = true;
    reading.isSynced = false;
    const { held = [], read, recent } = cursor;
    // Only fetching a known event again would show a later one of the same second. That is worth it for an admission, not for a refusal.
    if (!isAuthor)
      return gapsOf(withSeconds(read, this.#watch.endedInvites.includes(key) ? held : []));
    // Look for late events between the recent ones, without requesting those.
    const since = Math.max(secondsOf(Math.min(at, wall) - LATE_MS), recent.at(-RECENT_MAX) ?? 0);
    const known = withSeconds(rangesBefore(read, since), recent);
    // After a long absence, request the newest known event again: if it is still there, the later ones have not expired either.
    const isReturning = !isResumed && wall - at > RETENTION_MS;
    return gapsOf(isReturning ? rangesBefore(known, recent.at(-1) ?? 0) : known);
  }

  #reopenedTag(tag: string, cursor: KeyCursor, wall: number): KeyCursor {
    return this.#watch.invites.includes(tag) && Math.abs(wall - cursor.sweptAt) > SWEEP_MS
      ? { ...UNREAD, sweptAt: wall }
      : { ...cursor, read: rangesBefore(cursor.read, lateSince(wall)) };
  }

  /** The event's second counts as read, so a page that is cut is not lost, in whatever order the relay has sent it. */
  trackServed(relay: string, { author, createdAt, tag }: StoredEvent, wall: number): void {
    const { isSynced } = this.#reading(relay);
    const second = secondsOf(createdAt);
    if (tag !== null && !isSynced && this.#watch.tags.includes(tag))
      this.#update(relay, tag, ({ read }) => ({
        read: read.length < RANGES_MAX ? withRange(read, [second, second]) : read,
      }));
    if (tag !== null && [...this.#watch.invites, ...this.#watch.endedInvites].includes(tag))
      this.#update(relay, tag, ({ held = [] }) => ({
        held: [...new Set([...held, second])].slice(-HELD_MAX),
      }));
    // Ignore a far-future timestamp: once the author's clock is corrected, its new events would be skipped.
    if (createdAt > wall + CLOCK_ERROR_MS || !this.#watch.authors.includes(author)) return;
    this.#update(relay, author, ({ read, recent }) => ({
      read: withRange(read, [isSynced ? 0 : second, second]),
      recent: [...new Set([...recent, second])].sort((a, b) => a - b).slice(-RECENT_MAX),
    }));
  }

  /** The relay has served all events of an author or a tag within this range. */
  trackRead(relay: string, key: string, [since, until]: TimeRange, wall: number): void {
    // A welcome may still be posted with any timestamp.
    if (key === this.#watch.welcome) return;
    this.#update(relay, key, ({ read, recent }) => {
      const last = this.#watch.authors.includes(key) ? (recent.at(-1) ?? -1) : lateSince(wall) - 1;
      return { read: withRange(read, [since, Math.min(until, last)]) };
    });
  }

  /** The relay has served all events that it had stored at the time `at`, and serves the later ones as they come. */
  synced(relay: string, at: number): void {
    const reading = this.#reading(relay);
    const { authors, tags } = this.#watch;
    Object.assign(reading, { at, isUnfinished: false, isSynced: true });
    const watched = new Set([...authors, ...tags].map(keyPrefix));
    for (const key of reading.byKey.keys()) if (!watched.has(key)) reading.byKey.delete(key);
    // A tag's events come from many clocks, and several may share a second. So the next read fetches the latest ones again.
    for (const tag of tags)
      this.#update(relay, tag, ({ held }) => ({
        read: [],
        held: held?.filter((second) => second >= lateSince(at)),
      }));
    for (const key of [...authors, ...tags]) this.trackRead(relay, key, [0, Infinity], at);
  }

  isSynced(relay: string): boolean {
    return this.#readings.get(relay)?.isSynced === true;
  }

  /** The progress so far. Give it to {@link store} once all events that were served before this call are durable. */
  snapshot(): MailState['cursors'] {
    return Object.fromEntries(
      this.#watch.relays.flatMap((relay): [string, Cursor][] => {
        const { at, byKey, isUnfinished } = this.#reading(relay);
        return byKey.size === 0 && at === 0
          ? []
          : [[relay, { at, isUnfinished, byKey: Object.fromEntries(byKey) }]];
      }),
    );
  }

  store(snapshot: MailState['cursors']): void {
    this.#state.cursors = snapshot;
  }

  /** Forgets the progress that is not stored. Call it if served events are dropped before they are applied. */
  revert(): void {
    this.#readings.clear();
  }

  #update(relay: string, key: string, change: (cursor: KeyCursor) => Partial<KeyCursor>): void {
    const { byKey } = this.#reading(relay);
    const cursor = byKey.get(keyPrefix(key)) ?? UNREAD;
    byKey.set(keyPrefix(key), { ...cursor, ...change(cursor) });
  }

  #reading(relay: string): Reading {
    const known = this.#readings.get(relay);
    if (known !== undefined) return known;
    const { at = 0, byKey = {}, isUnfinished = false } = this.#state.cursors[relay] ?? {};
    const reading = {
      at,
      isUnfinished,
      byKey: new Map(Object.entries(byKey)),
      isResumed: false,
      isSynced: false,
    };
    this.#readings.set(relay, reading);
    return reading;
  }
}
