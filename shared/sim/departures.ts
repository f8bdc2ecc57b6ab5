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

/** All departures and removals of one run. */
export class SimDepartures {
  readonly #said = new Map<MessageId, SimDeparture>();

  /** Registers the meaning of a message. */
  track(id: MessageId, parting: SimDeparture): void {
    this.#said.set(id, parting);
  }

  /** The key that this message removes, if any. */
  removedBy(id: MessageId): PeerKey | null {
    const parting = this.#said.get(id);
    return parting?.kind === 'removal' ? parting.who : null;
  }

  /** Loads the departures on a starting process's disk. */
  onStart(host: Host): void {
    const stored = [...this.#said].filter(([id]) => host.disk.holds(id));
    host.partings = stored.map(([, parting]) => parting);
  }

  /** Applies the departures among these messages; true if any is new to the host. */
  hear(host: Host, messages: readonly Pick<Message, 'id'>[]): boolean {
    if (this.#said.size === 0) return false;
    const news = messages.flatMap(({ id }) => this.#said.get(id) ?? []);
    const unheard = news.filter((parting) => !host.partings.includes(parting));
    if (unheard.length === 0) return false;
    host.partings = [...host.partings, ...unheard];
    return true;
  }

  /** True if the departure of `who` is final. */
  isFinal(who: PeerKey, { finalIds }: Pick<Checkers, 'finalIds'>): boolean {
    return [...this.#said].some(([id, parting]) => parting.who === who && finalIds.has(id));
  }

  /**
   * The members that will never return. A removal counts only if a remaining host has it; if the admin crashes before
   * persisting it, it never happened.
   */
  goneFrom(hosts: readonly Host[]): ReadonlySet<PeerKey> {
    const said = [...this.#said];
    const departed = new Set(
      said.flatMap(([, { kind, who }]) => (kind === 'departure' ? [who] : [])),
    );
    const left = hosts.filter(
      ({ ownFolder, self }) => !departed.has((ownFolder?.self ?? self).key),
    );
    const stands = ([id, parting]: (typeof said)[number]): boolean =>
      left.some(
        ({ disk, ownFolder, partings, running }) =>
          (ownFolder?.disk ?? disk).holds(id) || (running && partings.includes(parting)),
      );
    return new Set([...departed, ...said.filter(stands).map(([, { who }]) => who)]);
  }
}

/** True if this host knows that an admin removed this key, and so refuses its connections. */
export function isRemoved({ partings }: Host, key: PeerKey): boolean {
  return partings.some(({ kind, who }) => kind === 'removal' && who === key);
}

/** The keys that this host knows to have departed or been removed. */
export function formerMembersAt({ partings }: Host): ReadonlySet<PeerKey> {
  return new Set(partings.map(({ who }) => who));
}
