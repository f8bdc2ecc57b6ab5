/**
 * Tracks permanent departures and removals, as far as each host knows them. In the app these are signed records; here a
 * table maps message ids to their meaning. A host knows the messages on its disk and those received since it started.
 */
import type { Message, MessageId, PeerKey } from '../protocol/types.ts';
import type { Checkers } from './checkers.ts';
import type { Host } from './host.ts';

/** The departure or removal that a message announces. */
export interface SimDeparture {
  readonly kind: 'departure' | 'removal';
  readonly who: PeerKey;
}

export class SimDepartures {
  readonly #byMessage = new Map<MessageId, SimDeparture>();

  track(id: MessageId, departure: SimDeparture): void {
    this.#byMessage.set(id, departure);
  }

  /** The key that this message removes, if any. */
  removedBy(id: MessageId): PeerKey | null {
    const departure = this.#byMessage.get(id);
    return departure?.kind === 'removal' ? departure.who : null;
  }

  /** Loads the departures on a starting process's disk. */
  onStart(host: Host): void {
    const stored = [...this.#byMessage].filter(([id]) => host.disk.holds(id));
    host.departures = stored.map(([, departure]) => departure);
  }

  /** Applies the departures among these messages; true if any is new to the host. */
  hear(host: Host, messages: readonly Pick<Message, 'id'>[]): boolean {
    if (this.#byMessage.size === 0) return false;
    const news = messages.flatMap(({ id }) => this.#byMessage.get(id) ?? []);
    const unheard = news.filter((departure) => !host.departures.includes(departure));
    if (unheard.length === 0) return false;
    host.departures = [...host.departures, ...unheard];
    return true;
  }

  /** True if the departure of `who` is final. */
  isFinal(who: PeerKey, { finalIds }: Pick<Checkers, 'finalIds'>): boolean {
    return [...this.#byMessage].some(
      ([id, departure]) => departure.who === who && finalIds.has(id),
    );
  }

  /**
   * The members that will never return. A removal counts only if a remaining host has it; if the admin crashes before
   * persisting it, it never happened.
   */
  goneFrom(hosts: readonly Host[]): ReadonlySet<PeerKey> {
    const announced = [...this.#byMessage];
    const departed = new Set(
      announced.flatMap(([, { kind, who }]) => (kind === 'departure' ? [who] : [])),
    );
    const remainingHosts = hosts.filter(({ original }) => !departed.has(original.self.key));
    const isHeldByRemainingHost = ([id, departure]: (typeof announced)[number]): boolean =>
      remainingHosts.some(
        ({ original, departures, running }) =>
          original.disk.holds(id) || (running && departures.includes(departure)),
      );
    return new Set([
      ...departed,
      ...announced.filter(isHeldByRemainingHost).map(([, { who }]) => who),
    ]);
  }
}

/** True if this host knows that an admin removed this key, and so refuses its connections. */
export function isRemoved({ departures }: Host, key: PeerKey): boolean {
  return departures.some(({ kind, who }) => kind === 'removal' && who === key);
}

/** The keys that this host knows to have departed or been removed. */
export function formerMembersAt({ departures }: Host): ReadonlySet<PeerKey> {
  return new Set(departures.map(({ who }) => who));
}
