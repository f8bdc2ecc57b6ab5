/** One group's subscription at its relays. It keeps the filter current, and tells the state machine what the relays serve. */
import {
  NO_TARGETS,
  type StoredEvent,
  type SubscriptionTargets,
} from '../../../shared/mailbox/cursors.ts';
import type { MailMachine } from '../../../shared/mailbox/machine.ts';
import type { RelayAvailability } from '../../../shared/mailbox/planner.ts';
import { isRelayUnavailable, type RelayStatus } from '../../../shared/status/mailbox.ts';
import { monotonicNow, wallNow } from '../../util/clock.ts';
import type { RelayEvent, Relays, RelaySubscription } from '../network/nostr-relays.ts';
import { now } from './now.ts';

/** Once one relay is read, the others are awaited until they have brought no further letter for this long. */
const PROGRESS_MS = 60_000;
/** Anybody can post under a tag. An event beyond this number is fetched again if its author becomes a member. */
const BY_STRANGERS_MAX = 1_000;

export interface MailFeedDeps {
  readonly machine: MailMachine;
  readonly relays: Relays;
  readonly onEvent: (event: RelayEvent) => void;
  /** A relay has served all that it had stored. */
  readonly onSynced: () => void;
  /** A relay has served an event or all of them, or its status has changed. */
  readonly onChange: () => void;
}

export class MailFeed {
  readonly #deps: MailFeedDeps;
  readonly #states = new Map<string, RelayStatus['state']>();
  /** The letters' events that each relay has served in a read that is not complete yet. */
  readonly #served = new Map<string, Set<string>>();
  /** When one of those last came, or else when the first read was complete; monotonic. */
  #progressAt: number | null = null;
  /** The events that were served under a tag, and whose authors are not watched yet: join requests and welcomes. */
  #byStrangers: (readonly [relay: string, event: StoredEvent])[] = [];
  #watch = NO_TARGETS;
  #subscription: RelaySubscription | null = null;

  constructor(deps: MailFeedDeps) {
    this.#deps = deps;
    deps.machine.cursors.revert();
  }

  get relays(): readonly string[] {
    return this.#watch.relays;
  }

  /** Whether every relay has delivered its stored events, or can't. */
  get isSynced(): boolean {
    return this.relays.every((url) => this.availabilityOf(url).state !== 'syncing');
  }

  /** Whether every relay has delivered its stored events. */
  get isComplete(): boolean {
    return this.relays.every((url) => this.#deps.machine.cursors.isSynced(url));
  }

  /** The monotonic time until which more of the backlog is expected; Infinity until a relay is read. */
  get readingUntil(): number {
    const { machine, relays } = this.#deps;
    const unread = this.relays.filter((url) => !machine.cursors.isSynced(url));
    if (unread.length === this.relays.length) return Infinity;
    // A relay that has dropped the connection in the middle of a read is expected back.
    const isExpected = (url: string): boolean =>
      relays.statusOf(url).state === 'ok' || this.#served.has(url);
    return unread.some(isExpected) ? (this.#progressAt ?? 0) + PROGRESS_MS : -Infinity;
  }

  availabilityOf(url: string): RelayAvailability {
    const { machine, relays } = this.#deps;
    const isUnavailable = isRelayUnavailable(relays.statusOf(url));
    const state = isUnavailable
      ? 'unavailable'
      : machine.cursors.isSynced(url)
        ? 'synced'
        : 'syncing';
    return { url, state, tokens: relays.tokensOf(url) };
  }

  update(watch: SubscriptionTargets): void {
    if (JSON.stringify(watch) === JSON.stringify(this.#watch)) return;
    const { machine, onChange, onEvent, relays } = this.#deps;
    this.#watch = watch;
    machine.cursors.watch(watch);
    this.#creditNewAuthors();
    if (this.#subscription !== null) {
      this.#subscription.update(watch);
      return;
    }
    this.#subscription = relays.subscribe(watch, {
      unread: (relay, key) => machine.cursors.unread(relay, key, wallNow()),
      tracker: {
        begin: (relay) => machine.cursors.beginRead(relay),
        read: (relay, key, range) => {
          machine.cursors.trackRead(relay, key, range, wallNow());
          onChange();
        },
      },
      event: onEvent,
      served: (relay, event) => {
        machine.onServed(relay, event, now());
        if (event.tag === null) this.#trackProgress(relay, event.id);
        else if (
          !this.#watch.authors.includes(event.author) &&
          this.#byStrangers.length < BY_STRANGERS_MAX
        )
          this.#byStrangers.push([relay, event]);
        onChange();
      },
      synced: (relay, at) => {
        machine.onSynced(relay, at);
        this.#served.delete(relay);
        this.#progressAt ??= monotonicNow();
        this.#deps.onSynced();
        onChange();
      },
      changed: () => {
        this.#trackStates();
        onChange();
      },
    });
  }

  /** Reports again what a new author has posted under a tag, so that the read of that author skips it. */
  #creditNewAuthors(): void {
    const authors = new Set(this.#watch.authors);
    for (const [relay, event] of this.#byStrangers)
      if (authors.has(event.author)) this.#deps.machine.onServed(relay, event, now());
    this.#byStrangers = this.#byStrangers.filter(([, { author }]) => !authors.has(author));
  }

  #trackProgress(relay: string, event: string): void {
    const served = this.#served.get(relay) ?? new Set<string>();
    if (this.#deps.machine.cursors.isSynced(relay) || served.has(event)) return;
    this.#served.set(relay, served.add(event));
    this.#progressAt = monotonicNow();
  }

  #trackStates(): void {
    const { machine, relays } = this.#deps;
    for (const url of this.relays) {
      const { state } = relays.statusOf(url);
      if (state !== this.#states.get(url)) machine.onConnectionChanged(url);
      this.#states.set(url, state);
    }
  }

  close(): void {
    this.#subscription?.close();
  }
}
