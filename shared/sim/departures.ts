/**
 * Who is out of the group for good, as far as each machine has heard. A member says that it never comes back, or an admin
 * removes somebody. In the app such a message is a signed record; here a table says what it means. A machine knows what
 * it has heard since it started, and what is on its disk.
 */
import type { Message, MessageId, PeerKey } from '../protocol/types.ts';
import type { Checkers } from './checkers.ts';
import type { Host } from './host.ts';

/** What a message says of somebody. */
export interface Parting {
  readonly kind: 'departure' | 'removal';
  readonly who: PeerKey;
}

/** Everything that was said in one run. */
export class Partings {
  readonly #said = new Map<MessageId, Parting>();

  /** From now on this message means that. */
  note(id: MessageId, parting: Parting): void {
    this.#said.set(id, parting);
  }

  /** Whom this message removes. */
  removedBy(id: MessageId): PeerKey | null {
    const parting = this.#said.get(id);
    return parting?.kind === 'removal' ? parting.who : null;
  }

  /** A process starts: it reads its disk. */
  onStart(host: Host): void {
    const stored = [...this.#said].filter(([id]) => host.disk.holds(id));
    host.partings = stored.map(([, parting]) => parting);
  }

  /** A process reads these messages; true if one of them says something new of somebody. */
  hear(host: Host, messages: readonly Pick<Message, 'id'>[]): boolean {
    if (this.#said.size === 0) return false;
    const news = messages.flatMap(({ id }) => this.#said.get(id) ?? []);
    const unheard = news.filter((parting) => !host.partings.includes(parting));
    if (unheard.length === 0) return false;
    host.partings = [...host.partings, ...unheard];
    return true;
  }

  /** The group has heard for good that this one never comes back. */
  isFinal(who: PeerKey, { finalIds }: Pick<Checkers, 'finalIds'>): boolean {
    return [...this.#said].some(([id, parting]) => parting.who === who && finalIds.has(id));
  }

  /**
   * Those who never come back. A removal counts if somebody who is left has it. An admin that crashes before it is on
   * disk has removed nobody.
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

/** This host has heard that an admin has removed the one with this key. So it talks with them no more. */
export function isRemoved({ partings }: Host, key: PeerKey): boolean {
  return partings.some(({ kind, who }) => kind === 'removal' && who === key);
}

/** Everybody of whom this host has heard that they never come back. */
export function goneAt({ partings }: Host): ReadonlySet<PeerKey> {
  return new Set(partings.map(({ who }) => who));
}
