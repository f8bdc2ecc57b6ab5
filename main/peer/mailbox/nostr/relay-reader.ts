/** Reads one relay for all subscribers: their keys share a few live subscriptions, and their backlogs a few queries. */
import { wallNow } from '../../clock.ts';
import { EPHEMERAL_KIND, itemOf, type NostrEvent, secondsOf, STORED_KIND } from './event.ts';
import { fetchPages } from './paging.ts';
import type { RelayConnection } from './relay-connection.ts';
import type { RelaySession } from './relay-session.ts';
import { KEY_FIELDS, type KeyField, type Keys, type Subscriber } from './subscriber.ts';

const KINDS = [STORED_KIND, EPHEMERAL_KIND];
/** 34 kB of JSON. */
const KEYS_PER_FILTER = 500;
/** For each key field. Beyond that the filters grow. */
const LIVE_FILTERS_MAX = 6;
const FETCHES_MAX = 2;
/** Backlogs that start within this span share a query. */
const MERGE_S = 3_600;

/** One key's stored events, which a subscriber still lacks. */
interface Backlog {
  readonly reading: Reading;
  readonly field: KeyField;
  readonly key: string;
  readonly since: number;
}

/** A subscriber's progress in one session. */
interface Reading {
  readonly subscriber: Subscriber;
  keys: Keys;
  backlogs: number;
  askedAt: number;
}

interface SessionState {
  readonly session: RelaySession;
  readonly readings: Map<Subscriber, Reading>;
  /** The keys of each live subscription, joined, by its id. */
  readonly live: Map<string, string>;
  backlogs: Backlog[];
  fetches: number;
}

export class RelayReader {
  readonly #connection: RelayConnection;
  /** Each with the function that releases the connection. */
  readonly #subscribers = new Map<Subscriber, () => void>();
  #state: SessionState | null = null;
  #announced: string;
  #isRefreshDue = false;

  constructor(connection: RelayConnection) {
    this.#connection = connection;
    this.#announced = JSON.stringify(connection.status);
  }

  /** Also for a subscriber whose keys have changed. */
  add(subscriber: Subscriber): void {
    if (!this.#subscribers.has(subscriber))
      this.#subscribers.set(subscriber, this.#connection.retain());
    this.refreshSoon();
  }

  remove(subscriber: Subscriber): void {
    this.#subscribers.get(subscriber)?.();
    this.#state?.readings.delete(subscriber);
    if (this.#subscribers.delete(subscriber)) this.refreshSoon();
  }

  /** Deferred, so that changes are batched, and no listener is called from within its own call. */
  refreshSoon(): void {
    if (this.#isRefreshDue) return;
    this.#isRefreshDue = true;
    queueMicrotask(() => {
      this.#isRefreshDue = false;
      this.#announceStatus();
      this.#refresh();
    });
  }

  #announceStatus(): void {
    const status = JSON.stringify(this.#connection.status);
    if (status === this.#announced) return;
    this.#announced = status;
    for (const { listener } of this.#subscribers.keys()) listener.changed();
  }

  #refresh(): void {
    const { session } = this.#connection;
    if (session === null) {
      this.#state = null;
      return;
    }
    if (this.#state?.session !== session) {
      this.#state = { session, readings: new Map(), live: new Map(), backlogs: [], fetches: 0 };
    }
    const state = this.#state;
    // Live first, so that no event falls between the backlog and the subscription.
    for (const field of KEY_FIELDS) this.#subscribeLive(state, field);
    for (const subscriber of this.#subscribers.keys()) this.#queueBacklogs(state, subscriber);
    this.#fetchBacklogs(state);
  }

  #subscribeLive({ live, session }: SessionState, field: KeyField): void {
    const all = [...new Set([...this.#subscribers.keys()].flatMap(({ keys }) => [...keys[field]]))];
    const size = Math.max(KEYS_PER_FILTER, Math.ceil(all.length / LIVE_FILTERS_MAX));
    for (let index = 0; index < LIVE_FILTERS_MAX; index++) {
      const id = `live-${KEY_FIELDS.indexOf(field)}-${index}`;
      const keys = all.slice(index * size, (index + 1) * size);
      if (keys.join() === (live.get(id) ?? '')) continue;
      live.set(id, keys.join());
      if (keys.length === 0) session.unsubscribe(id);
      // No `since`: it would hide the events of an author whose clock is behind.
      else
        session.subscribe(id, { kinds: KINDS, [field]: keys, limit: 0 }, (event) =>
          this.#receive(session, event),
        );
    }
  }

  #queueBacklogs(state: SessionState, subscriber: Subscriber): void {
    const { keys, listener } = subscriber;
    const { url } = this.#connection;
    const known = state.readings.get(subscriber);
    if (known?.keys === keys) return;
    const reading = known ?? { subscriber, keys, backlogs: 0, askedAt: 0 };
    for (const field of KEY_FIELDS) {
      for (const key of keys[field]) {
        if (known?.keys[field].has(key) === true) continue;
        state.backlogs.push({
          reading,
          field,
          key,
          since: secondsOf(listener.since(url, key)),
        });
        reading.backlogs++;
      }
    }
    reading.keys = keys;
    reading.askedAt = wallNow();
    state.readings.set(subscriber, reading);
    if (known === undefined) this.#announceSynced(state, reading);
  }

  #fetchBacklogs(state: SessionState): void {
    while (state.fetches < FETCHES_MAX) {
      const [first] = state.backlogs;
      if (first === undefined) return;
      const similar = state.backlogs.filter(
        ({ field, since }) => field === first.field && Math.abs(since - first.since) <= MERGE_S,
      );
      const batch = new Set(similar.slice(0, KEYS_PER_FILTER));
      state.backlogs = state.backlogs.filter((backlog) => !batch.has(backlog));
      state.fetches++;
      void this.#fetch(state, first.field, [...batch]);
    }
  }

  async #fetch(state: SessionState, field: KeyField, batch: readonly Backlog[]): Promise<void> {
    const { session } = state;
    const since = Math.min(...batch.map((backlog) => backlog.since));
    const filter = { kinds: KINDS, [field]: [...new Set(batch.map(({ key }) => key))], since };
    if (!(await fetchPages(session, filter, (event) => this.#receive(session, event)))) return;
    state.fetches--;
    this.#fetchBacklogs(state);
    for (const { reading } of batch) {
      reading.backlogs--;
      this.#announceSynced(state, reading);
    }
  }

  #announceSynced({ readings }: SessionState, reading: Reading): void {
    const { askedAt, backlogs, keys, subscriber } = reading;
    if (backlogs > 0 || readings.get(subscriber) !== reading) return;
    // An update may have added keys whose backlogs are not queued yet.
    const isCurrent = KEY_FIELDS.every((field) =>
      [...subscriber.keys[field]].every((key) => keys[field].has(key)),
    );
    if (isCurrent) subscriber.listener.synced(this.#connection.url, askedAt);
  }

  #receive(session: RelaySession, event: NostrEvent): void {
    const wanting = [...this.#subscribers.keys()].filter((subscriber) => subscriber.wants(event));
    const isNew = wanting.some((subscriber) => !subscriber.hasSeen(event.id));
    const item = isNew && session.verify(event) ? itemOf(event) : null;
    for (const subscriber of wanting) {
      if (!this.#subscribers.has(subscriber)) continue;
      if (item !== null) subscriber.deliver(item);
      if (event.kind === STORED_KIND) subscriber.noteServed(this.#connection.url, event.id);
    }
  }
}
