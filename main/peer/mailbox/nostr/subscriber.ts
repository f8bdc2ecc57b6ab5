/** One subscription of the pool: its filter, its listener, and the events that it has seen on any relay. */
import type { RelayFilter, RelayEvent, RelayListener } from '../../network/nostr-relays.ts';
import { type NostrEvent, STORED_KIND, tagOf } from './event.ts';

/** An event that is replayed after this many newer ones is delivered again. */
const SEEN_MAX = 50_000;

/** The fields of a Nostr filter by which the mailbox finds events. */
export const KEY_FIELDS = ['authors', '#t'] as const;
export type KeyField = (typeof KEY_FIELDS)[number];
/** Maps each author key or tag to the subscriber's `version` in which it was added. */
type FilterValues = Readonly<Record<KeyField, ReadonlyMap<string, number>>>;

export class Subscriber {
  readonly listener: RelayListener;
  keys: FilterValues = { authors: new Map(), '#t': new Map() };
  /** Grows with each update that adds a key. */
  version = 0;
  readonly #seen = new Map<string, Omit<RelayEvent, 'content'>>();

  constructor(listener: RelayListener) {
    this.listener = listener;
  }

  setKeys({ authors, tags }: RelayFilter): void {
    const next = this.version + 1;
    const withVersions = (field: KeyField, keys: readonly string[]): Map<string, number> =>
      new Map(keys.map((key) => [key, this.keys[field].get(key) ?? next]));
    this.keys = { authors: withVersions('authors', authors), '#t': withVersions('#t', tags) };
    if (KEY_FIELDS.some((field) => [...this.keys[field].values()].includes(next)))
      this.version = next;
  }

  wants(event: NostrEvent): boolean {
    const isByAuthor = event.kind === STORED_KIND && this.keys.authors.has(event.pubkey);
    return isByAuthor || this.keys['#t'].has(tagOf(event) ?? '');
  }

  hasSeen(id: string): boolean {
    return this.#seen.has(id);
  }

  /** The caller must have verified the event: otherwise a forgery under a real event's id would suppress that event. */
  deliver(event: RelayEvent): void {
    const { author, createdAt, id, tag } = event;
    if (this.#seen.has(id)) return;
    this.#seen.set(id, { author, createdAt, id, tag });
    if (this.#seen.size > SEEN_MAX) this.#seen.delete(this.#seen.keys().next().value as string);
    this.listener.event(event);
  }

  /** Reports that a relay serves an event. Duplicates are not verified, so the reported fields come from the first, verified copy. */
  trackServed(relay: string, id: string): void {
    const event = this.#seen.get(id);
    if (event !== undefined) this.listener.served(relay, event);
  }
}
