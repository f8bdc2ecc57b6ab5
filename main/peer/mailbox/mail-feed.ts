/** One group's subscription at its relays. It keeps the filter current, and tells the state machine what the relays serve. */
import type { SubscriptionTargets } from '../../../shared/mailbox/cursors.ts';
import type { MailMachine } from '../../../shared/mailbox/machine.ts';
import type { RelayAvailability } from '../../../shared/mailbox/planner.ts';
import { isRelayUnavailable, type RelayStatus } from '../../../shared/status/mailbox.ts';
import { wallNow } from '../../util/clock.ts';
import type { RelayEvent, Relays, RelaySubscription } from '../network/nostr-relays.ts';
import { now } from './now.ts';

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
  #watch: SubscriptionTargets = { relays: [], authors: [], tags: [], invites: [], welcome: null };
  #subscription: RelaySubscription | null = null;

  constructor(deps: MailFeedDeps) {
    this.#deps = deps;
  }

  get relays(): readonly string[] {
    return this.#watch.relays;
  }

  /** Whether every relay has delivered its stored events, or can't. */
  get isSynced(): boolean {
    return this.relays.every((url) => this.availabilityOf(url).state !== 'syncing');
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
    if (this.#subscription !== null) {
      this.#subscription.update(watch);
      return;
    }
    this.#subscription = relays.subscribe(watch, {
      since: (relay, key) => machine.cursors.beginRead(relay, key, wallNow()),
      event: onEvent,
      served: (relay, event) => {
        machine.onServed(relay, event, now());
        onChange();
      },
      synced: (relay, at) => {
        machine.onSynced(relay, at);
        this.#deps.onSynced();
        onChange();
      },
      changed: () => {
        this.#trackStates();
        onChange();
      },
    });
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
