/** Reads one relay for all subscribers: their keys share a few live subscriptions, and their backlogs a few queries. */
import { type BucketLimits, TokenBucket } from '../../../../shared/util/token-bucket.ts';
import { Alarm, monotonicNow, wallNow } from '../../../util/clock.ts';
import { coalesced } from './coalesced.ts';
import { relayEventOf, type NostrEvent, type NostrFilter, STORED_KIND } from './event.ts';
import {
  type BacklogQuery,
  type BacklogFilter,
  keysOf,
  type LiveRequest,
  liveUpdateOf,
  nextQueryOf,
} from './filters.ts';
import { fetchPages, type PageSource } from './pagination.ts';
import type { ReadTurns } from './read-turns.ts';
import type { RelayConnection } from './relay-connection.ts';
import type { RelaySession } from './relay-session.ts';
import { KEY_FIELDS, type Subscriber } from './subscriber.ts';

const FETCHES_MAX = 2;
/** An app opens its groups one after the other. Beyond this rate they begin to read in batches, which share their requests. */
const STARTS: BucketLimits = { capacity: 3, rate: 2 };

/** A subscriber's progress in one session. */
interface SubscriberProgress {
  readonly subscriber: Subscriber;
  /** The subscriber's version when backlog fetches were last queued. */
  version: number;
  backlogs: number;
  askedAt: number;
  /** It continues a read that was cut. */
  isResumed: boolean;
}

type DueBacklog = BacklogQuery & {
  readonly progress: SubscriberProgress;
  /** The subscriber's version in which the key was added. */
  readonly addedIn: number;
};

interface SessionState {
  readonly session: RelaySession;
  readonly progressBySubscriber: Map<Subscriber, SubscriberProgress>;
  /** The confirmed live subscriptions. */
  readonly live: Set<LiveRequest & { readonly id: string }>;
  readonly starts: TokenBucket;
  /** The latest update. The next one waits for it, and then covers all changes since. */
  update: Promise<void>;
  backlogs: DueBacklog[];
  fetches: number;
}

export class RelayReader {
  /** Deferred, so that changes are batched, and no listener is called from within its own call. */
  readonly refreshSoon = coalesced(
    (run) => queueMicrotask(run),
    () => this.#refresh(),
  );
  readonly #connection: RelayConnection;
  readonly #turns: ReadTurns;
  /** Maps each subscriber to the function that releases its hold on the connection. */
  readonly #subscribers = new Map<Subscriber, () => void>();
  readonly #nextBatch = new Alarm(() => this.#refresh());
  #state: SessionState | null = null;
  #lastStatusJson: string;

  constructor(connection: RelayConnection, turns: ReadTurns) {
    this.#connection = connection;
    this.#turns = turns;
    this.#lastStatusJson = JSON.stringify(connection.status);
  }

  /** Call again when a subscriber's keys have changed. */
  add(subscriber: Subscriber): void {
    if (!this.#subscribers.has(subscriber))
      this.#subscribers.set(subscriber, this.#connection.retain());
    this.refreshSoon();
  }

  remove(subscriber: Subscriber): void {
    this.#subscribers.get(subscriber)?.();
    this.#state?.progressBySubscriber.delete(subscriber);
    if (this.#subscribers.delete(subscriber)) this.refreshSoon();
  }

  #announceStatus(): void {
    const status = JSON.stringify(this.#connection.status);
    if (status === this.#lastStatusJson) return;
    this.#lastStatusJson = status;
    for (const { listener } of this.#subscribers.keys()) listener.changed();
  }

  #refresh(): void {
    this.#announceStatus();
    const { session } = this.#connection;
    if (session === null) {
      this.#state = null;
      this.#nextBatch.clear();
      return;
    }
    if (this.#state?.session !== session) {
      this.#state = {
        session,
        progressBySubscriber: new Map(),
        live: new Set(),
        starts: new TokenBucket(STARTS, monotonicNow()),
        update: Promise.resolve(),
        backlogs: [],
        fetches: 0,
      };
    }
    const state = this.#state;
    state.update = state.update.then(() => this.#update(state));
  }

  async #update(state: SessionState): Promise<void> {
    if (state.session.end !== null) return;
    const readers = this.#readersNow(state);
    const versions = readers.map((subscriber) => [subscriber, subscriber.version] as const);
    for (const [subscriber] of versions) this.#progressOf(state, subscriber);
    // Open the live subscriptions before fetching the backlogs, so that no event is missed between the two.
    await this.#subscribeLive(state, readers);
    if (state.session.end !== null) return;
    for (const [subscriber, version] of versions)
      if (this.#subscribers.has(subscriber)) this.#queueBacklogs(state, subscriber, version);
    this.#fetchBacklogs(state);
  }

  /** All subscribers but those that wait for the next batch. One without a tracker awaits a live event, and never waits. */
  #readersNow({ progressBySubscriber, starts }: SessionState): readonly Subscriber[] {
    const all = [...this.#subscribers.keys()];
    const started = all.filter(
      (subscriber) =>
        progressBySubscriber.has(subscriber) || subscriber.listener.tracker === undefined,
    );
    if (started.length === all.length || starts.tryTake(1, monotonicNow())) return all;
    this.#nextBatch.within(Math.ceil(((1 - starts.left(monotonicNow())) / STARTS.rate) * 1_000));
    return started;
  }

  /** No key is ever unsubscribed during the update: a subscription is closed once the new ones have all its wanted keys. */
  async #subscribeLive(
    { live, session }: SessionState,
    readers: readonly Subscriber[],
  ): Promise<void> {
    const wanted = readers.flatMap(({ keys }) =>
      KEY_FIELDS.flatMap((field) =>
        [...keys[field].keys()].map((key) => `${field} ${key}` as const),
      ),
    );
    const { kept, requests } = liveUpdateOf([...live], new Set(wanted));
    const replaced = [...live].filter((subscription) => !kept.includes(subscription));
    const closeReplaced = (due: readonly LiveRequest[]): void => {
      const dueKeys = new Set(keysOf(due));
      for (const subscription of replaced)
        if (!subscription.keys.some((key) => dueKeys.has(key)) && live.delete(subscription))
          session.unsubscribe(subscription.id);
    };
    for (const [index, request] of requests.entries()) {
      closeReplaced(requests.slice(index));
      const id = await session.subscribe(request.filters, (event) => this.#receive(session, event));
      if (id === null) return;
      live.add({ ...request, id });
    }
    closeReplaced([]);
  }

  #progressOf({ progressBySubscriber }: SessionState, subscriber: Subscriber): SubscriberProgress {
    const progress = progressBySubscriber.get(subscriber) ?? {
      subscriber,
      version: -1,
      backlogs: 0,
      askedAt: wallNow(),
      isResumed: subscriber.listener.tracker?.begin(this.#connection.url) === true,
    };
    progressBySubscriber.set(subscriber, progress);
    return progress;
  }

  #queueBacklogs(state: SessionState, subscriber: Subscriber, version: number): void {
    const { url } = this.#connection;
    const progress = this.#progressOf(state, subscriber);
    if (progress.version === version) return;
    for (const field of KEY_FIELDS) {
      for (const [key, addedIn] of subscriber.keys[field]) {
        if (addedIn <= progress.version || addedIn > version) continue;
        const ranges = subscriber.listener.unread(url, key);
        for (const [index, range] of ranges.entries())
          state.backlogs.push({ progress, addedIn, field, key, range, isOldest: index === 0 });
        progress.backlogs += ranges.length;
        progress.askedAt = wallNow();
      }
    }
    progress.version = version;
    this.#announceSynced(state, progress);
  }

  #fetchBacklogs(state: SessionState): void {
    while (state.fetches < FETCHES_MAX && state.backlogs.length > 0) {
      const { covered, filters } = nextQueryOf(state.backlogs);
      state.backlogs = state.backlogs.filter((backlog) => !covered.has(backlog));
      state.fetches++;
      void this.#fetch(state, filters, covered);
    }
  }

  async #fetch(
    state: SessionState,
    filters: readonly BacklogFilter[],
    covered: ReadonlySet<DueBacklog>,
  ): Promise<void> {
    if (!(await fetchPages(this.#pageSource(state, [...covered]), filters))) return;
    state.fetches--;
    this.#fetchBacklogs(state);
    for (const { progress } of covered) {
      progress.backlogs--;
      this.#announceSynced(state, progress);
    }
  }

  #pageSource({ session }: SessionState, backlogs: readonly DueBacklog[]): PageSource {
    const { url } = this.#connection;
    const query = (
      filters: readonly NostrFilter[],
      ...listeners: readonly ((event: NostrEvent) => void)[]
    ): Promise<boolean> =>
      session.query(filters, (event) => {
        this.#receive(session, event);
        for (const listener of listeners) listener(event);
      });
    return {
      query: (filters, receive) =>
        backlogs.some(({ progress }) => progress.isResumed)
          ? this.#turns.run(url, (onEvent) => query(filters, receive, onEvent))
          : query(filters, receive),
      onRead: (filter, range) => {
        for (const backlog of backlogs)
          if (filter[backlog.field]?.includes(backlog.key) === true && this.#isCurrent(backlog))
            backlog.progress.subscriber.listener.tracker?.read(url, backlog.key, range);
      },
    };
  }

  /** False if the subscriber has dropped the key or the relay since it asked, and so may have missed events. */
  #isCurrent({ addedIn, field, key, progress }: DueBacklog): boolean {
    const { subscriber } = progress;
    return (
      this.#state?.progressBySubscriber.get(subscriber) === progress &&
      subscriber.keys[field].get(key) === addedIn
    );
  }

  #announceSynced({ progressBySubscriber }: SessionState, progress: SubscriberProgress): void {
    const { askedAt, backlogs, subscriber, version } = progress;
    if (backlogs > 0 || progressBySubscriber.get(subscriber) !== progress) return;
    // An update may have added keys whose backlogs are not queued yet.
    if (version !== subscriber.version) return;
    progress.isResumed = false;
    subscriber.listener.synced(this.#connection.url, askedAt);
  }

  #receive(session: RelaySession, event: NostrEvent): void {
    const matchingSubscribers = [...this.#subscribers.keys()].filter((subscriber) =>
      subscriber.wants(event),
    );
    const isNew = matchingSubscribers.some((subscriber) => !subscriber.hasSeen(event.id));
    const decoded = isNew && session.verify(event) ? relayEventOf(event) : null;
    if (decoded !== null && event.kind === STORED_KIND) this.#connection.trackProgress();
    for (const subscriber of matchingSubscribers) {
      if (!this.#subscribers.has(subscriber)) continue;
      if (decoded !== null) subscriber.deliver(decoded);
      if (event.kind === STORED_KIND) subscriber.trackServed(this.#connection.url, event.id);
    }
  }
}
