/**
 * Which messages this peer has asked for, and whom: each is asked for once, in order, a frame at a time.
 * After a reunion everyone offers what it holds, mostly the same, and the bodies of all that at once would
 * fill every link and this peer's memory. It decides nothing about what is offered or sent.
 */
import type { MessageId, PeerId } from '../types.ts';

interface Asked {
  /** In the order of the offer. */
  readonly ids: Set<MessageId>;
  /** What the last question was about, while its answer is awaited; else empty. */
  asking: ReadonlySet<MessageId>;
  /** When it was asked or answered last, monotonic milliseconds. */
  since: number;
}

const NOTHING: ReadonlySet<MessageId> = new Set();

/** Messages by the peer that is asked for them. */
export class Wanted {
  readonly #peers = new Map<PeerId, Asked>();
  /** Everything that anybody is asked for. */
  readonly #all = new Set<MessageId>();

  /** True while somebody is asked for it. */
  has(id: MessageId): boolean {
    return this.#all.has(id);
  }

  /** Adds what `peer` offers and nobody is asked for, until there are `most` of this peer. Returns what was added. */
  add(
    peer: PeerId,
    ids: readonly MessageId[],
    now: number,
    most = Number.POSITIVE_INFINITY,
  ): readonly MessageId[] {
    const asked = this.#peers.get(peer) ?? { ids: new Set(), asking: NOTHING, since: now };
    this.#peers.set(peer, asked);
    const added: MessageId[] = [];
    for (const id of ids) {
      if (asked.ids.size >= most) break;
      if (this.#all.has(id)) continue;
      this.#all.add(id);
      asked.ids.add(id);
      added.push(id);
    }
    return added;
  }

  /** What to ask `peer` for now, at most `count`: nothing while its answer is awaited. */
  next(peer: PeerId, count: number, now: number): readonly MessageId[] {
    const asked = this.#peers.get(peer);
    if (asked === undefined || asked.asking.size > 0) return [];
    const ids: MessageId[] = [];
    for (const id of asked.ids) {
      if (ids.length === count) break;
      ids.push(id);
    }
    asked.asking = new Set(ids);
    asked.since = now;
    return ids;
  }

  /**
   * `peer` has sent these messages. If they answer the last question, it does not have what it was asked
   * for before one of them any more, because it answers in order; and it can be asked on. What it tells
   * everybody meanwhile is no answer.
   */
  received(peer: PeerId, ids: readonly MessageId[]): void {
    const asked = this.#peers.get(peer);
    if (asked === undefined) return;
    const last = ids.findLast((id) => asked.asking.has(id));
    if (last === undefined) {
      for (const id of ids) this.#remove(asked, id);
      return;
    }
    asked.asking = NOTHING;
    // One pass: a set that is begun at its front again and again is slow to skip what was deleted there.
    for (const id of asked.ids) {
      this.#remove(asked, id);
      if (id === last) break;
    }
  }

  /** These are here, or need not come. */
  forget(peer: PeerId, ids: readonly MessageId[]): void {
    const asked = this.#peers.get(peer);
    if (asked !== undefined) for (const id of ids) this.#remove(asked, id);
  }

  /** Peers that have not answered since then are not waited for any more. Others may be asked. */
  expire(before: number): void {
    for (const peer of this.#peers.keys()) this.dropIfSilent(peer, before);
  }

  /** The same for one peer. */
  dropIfSilent(peer: PeerId, before: number): void {
    if ((this.#peers.get(peer)?.since ?? before) < before) this.drop(peer);
  }

  /** `peer` is not asked any more. */
  drop(peer: PeerId): void {
    for (const id of this.#peers.get(peer)?.ids ?? []) this.#all.delete(id);
    this.#peers.delete(peer);
  }

  /** Nobody is asked for anything. */
  clear(): void {
    this.#peers.clear();
    this.#all.clear();
  }

  #remove(asked: Asked, id: MessageId): void {
    if (asked.ids.delete(id)) this.#all.delete(id);
  }
}
