/**
 * Tracks which missing messages are requested from which peer: each once, in order, one frame at a time. After a
 * partition heals, all peers offer mostly the same messages, and fetching them all at once would saturate the
 * connections and this peer's memory. offers.ts decides what is offered and sent.
 */
import type { MessageId, PeerId } from '../types.ts';

interface PeerRequests {
  /** In the order of the offer. */
  readonly ids: Set<MessageId>;
  /** Ids in the outstanding WANT; empty if there is none. */
  asking: ReadonlySet<MessageId>;
  /** Time of the last request or reply, monotonic milliseconds. */
  since: number;
}

const NOTHING: ReadonlySet<MessageId> = new Set();

/** Missing messages, grouped by the peer from which they are requested. */
export class MissingMessages {
  readonly #peers = new Map<PeerId, PeerRequests>();
  /** The ids requested from any peer. */
  readonly #all = new Set<MessageId>();

  /** The ids in all outstanding requests. */
  get askedCount(): number {
    let count = 0;
    for (const { asking } of this.#peers.values()) count += asking.size;
    return count;
  }

  has(id: MessageId): boolean {
    return this.#all.has(id);
  }

  /**
   * Assigns to `peer` the offered ids that no peer has been assigned, up to a total of `most`. Returns the ids added.
   */
  add(
    peer: PeerId,
    ids: readonly MessageId[],
    now: number,
    most = Number.POSITIVE_INFINITY,
  ): readonly MessageId[] {
    const requests = this.#peers.get(peer) ?? { ids: new Set(), asking: NOTHING, since: now };
    this.#peers.set(peer, requests);
    const added: MessageId[] = [];
    for (const id of ids) {
      if (requests.ids.size >= most) break;
      if (this.#all.has(id)) continue;
      this.#all.add(id);
      requests.ids.add(id);
      added.push(id);
    }
    return added;
  }

  /** The next ids to request from `peer`, at most `count`; none while a request is outstanding. */
  next(peer: PeerId, count: number, now: number): readonly MessageId[] {
    const requests = this.#peers.get(peer);
    if (requests === undefined || requests.asking.size > 0) return [];
    const ids: MessageId[] = [];
    for (const id of requests.ids) {
      if (ids.length === count) break;
      ids.push(id);
    }
    requests.asking = new Set(ids);
    requests.since = now;
    return ids;
  }

  /**
   * Records messages received from `peer`. If they answer the outstanding request, earlier requested ids are dropped
   * too, since the peer replies in order and so no longer has them, and the next request may follow. Broadcasts from
   * the peer do not count as a reply.
   */
  received(peer: PeerId, ids: readonly MessageId[]): void {
    const requests = this.#peers.get(peer);
    if (requests === undefined) return;
    const last = ids.findLast((id) => requests.asking.has(id));
    if (last === undefined) {
      for (const id of ids) this.#remove(requests, id);
      return;
    }
    requests.asking = NOTHING;
    // One pass: repeatedly iterating a Set from its start is slow, because it must skip the deleted slots.
    for (const id of requests.ids) {
      this.#remove(requests, id);
      if (id === last) break;
    }
  }

  /** Drops ids that have arrived or are no longer needed. */
  forget(peer: PeerId, ids: readonly MessageId[]): void {
    const requests = this.#peers.get(peer);
    if (requests !== undefined) for (const id of ids) this.#remove(requests, id);
  }

  /** Drops the peers that have not replied since `before`, so that their ids can be requested elsewhere. */
  expire(before: number): void {
    for (const peer of this.#peers.keys()) this.dropIfSilent(peer, before);
  }

  /** Drops the peer if it has not replied since `before`. */
  dropIfSilent(peer: PeerId, before: number): void {
    if ((this.#peers.get(peer)?.since ?? before) < before) this.drop(peer);
  }

  /** Drops all ids assigned to `peer`. */
  drop(peer: PeerId): void {
    for (const id of this.#peers.get(peer)?.ids ?? []) this.#all.delete(id);
    this.#peers.delete(peer);
  }

  clear(): void {
    this.#peers.clear();
    this.#all.clear();
  }

  #remove(requests: PeerRequests, id: MessageId): void {
    if (requests.ids.delete(id)) this.#all.delete(id);
  }
}
