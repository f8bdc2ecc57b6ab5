/** One subscription of the pool: its filter, its listener, and the events that it has seen on any relay. */
import type { RelayFilter, RelayItem, RelayListener } from '../relays.ts';
import { type NostrEvent, tagOf } from './event.ts';

/** An event that is replayed after this many newer ones is delivered again. */
const SEEN_MAX = 50_000;

/** The fields of a Nostr filter by which the mailbox finds events. */
export const KEY_FIELDS = ['authors', '#t'] as const;
export type KeyField = (typeof KEY_FIELDS)[number];
export type Keys = Readonly<Record<KeyField, ReadonlySet<string>>>;

export class Subscriber {
  readonly listener: RelayListener;
  keys: Keys = { authors: new Set(), '#t': new Set() };
  readonly #seen = new Set<string>();

  constructor(listener: RelayListener) {
    this.listener = listener;
  }

  setKeys({ authors, tags }: RelayFilter): void {
    this.keys = { authors: new Set(authors), '#t': new Set(tags) };
  }

  wants(event: NostrEvent): boolean {
    const tag = tagOf(event);
    const isMatch = tag === null ? this.keys.authors.has(event.pubkey) : this.keys['#t'].has(tag);
    return isMatch && !this.#seen.has(event.id);
  }

  /** The item must be verified: otherwise a forgery under a real event's id would suppress that event. */
  deliver(item: RelayItem): void {
    this.#seen.add(item.id);
    if (this.#seen.size > SEEN_MAX) this.#seen.delete(this.#seen.values().next().value as string);
    this.listener.item(item);
  }
}
