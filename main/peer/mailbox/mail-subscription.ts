/** One group's subscription at its relays: keeps the filter current, and remembers up to when each relay has been read. */
import { RETENTION_MS } from '../../../shared/mailbox/plan.ts';
import { wallNow } from '../clock.ts';
import type { MailStore } from './mail-store.ts';
import type { RelayFilter, RelayItem, Relays, RelaySubscription } from './relays.ts';

/** Fetches overlap by this much, since an event's time is that of its sender's clock. */
const OVERLAP_MS = 2 * 3_600_000;
/** A cursor names an author or a tag by this many digits. */
const KEY_DIGITS = 8;

export interface MailSubscriptionDeps {
  readonly relays: Relays;
  readonly state: MailStore;
  readonly onItem: (item: RelayItem) => void;
  /** A relay has delivered its stored events, or its status has changed. */
  readonly onChange: () => void;
}

export class MailSubscription {
  readonly #deps: MailSubscriptionDeps;
  #filter: RelayFilter = { relays: [], authors: [], tags: [] };
  #subscription: RelaySubscription | null = null;
  /** The relays that have delivered their stored events for the current filter, and when. */
  readonly #synced = new Map<string, number>();

  constructor(deps: MailSubscriptionDeps) {
    this.#deps = deps;
  }

  get relays(): readonly string[] {
    return this.#filter.relays;
  }

  /** Whether every relay has delivered its stored events, or can't. */
  get isSynced(): boolean {
    const isOut = (relay: string): boolean =>
      ['unreachable', 'forbidden'].includes(this.#deps.relays.statusOf(relay).state);
    return this.#filter.relays.every((relay) => this.#synced.has(relay) || isOut(relay));
  }

  update(filter: RelayFilter): void {
    if (JSON.stringify(filter) === JSON.stringify(this.#filter)) return;
    const before = new Set(this.#keys);
    this.#filter = filter;
    if (this.#keys.some((key) => !before.has(key))) this.#synced.clear();
    if (this.#subscription !== null) {
      this.#subscription.update(filter);
      return;
    }
    const { onChange, onItem, relays } = this.#deps;
    this.#subscription = relays.subscribe(filter, {
      since: (relay, key) => this.#since(relay, key),
      item: onItem,
      served: () => undefined,
      synced: (relay, at) => {
        this.#synced.set(relay, at);
        onChange();
      },
      changed: onChange,
    });
  }

  get #keys(): readonly string[] {
    return [...this.#filter.authors, ...this.#filter.tags].map((key) => key.slice(0, KEY_DIGITS));
  }

  #since(relay: string, key: string | null): number {
    const cursor = this.#deps.state.data.cursors[relay];
    const keys = key === null ? this.#keys : [key.slice(0, KEY_DIGITS)];
    const isCovered =
      cursor !== undefined &&
      cursor.at <= wallNow() &&
      keys.every((one) => cursor.keys.includes(one));
    return Math.max(isCovered ? cursor.at - OVERLAP_MS : 0, wallNow() - RETENTION_MS);
  }

  /** Advances the cursors of the synced relays. Call it only when every delivered item has been applied. */
  saveCursors(): void {
    const { state } = this.#deps;
    const cursors = this.#filter.relays.flatMap((relay) => {
      const at = this.#synced.get(relay);
      const cursor = at === undefined ? state.data.cursors[relay] : { at, keys: [...this.#keys] };
      return cursor === undefined ? [] : [[relay, cursor] as const];
    });
    state.data.cursors = Object.fromEntries(cursors);
    state.changed();
  }

  close(): void {
    this.#subscription?.close();
  }
}
