/** Asks connected peers whether they have a complete replica of a file. */
import type { Timer } from '#platform/runtime';
import type { PeerId } from '../../../shared/model.ts';

/** A peer that has the file replies or reports progress within this time. A peer without it stays silent. */
const ANSWER_MS = 2_000;

interface CopyQuery {
  readonly digest: string;
  /** The highest chunk count that each queried peer has reported. */
  readonly chunkCounts: Map<PeerId, number>;
  readonly holders: Set<PeerId>;
  readonly enough: number;
  timer: Timer;
  readonly settle: () => void;
}

export class FileCopyCheck {
  readonly #find: (digest: string, to: PeerId) => void;
  readonly #queries = new Set<CopyQuery>();

  /** `find` sends FIND to one peer. */
  constructor(find: (digest: string, to: PeerId) => void) {
    this.#find = find;
  }

  /** Those of `peers` that report a complete copy. Resolves early once there are `enough`. */
  holdersAmong(
    peers: readonly PeerId[],
    enough: number,
    digest: string,
  ): Promise<ReadonlySet<PeerId>> {
    const holders = new Set<PeerId>();
    if (peers.length < Math.max(1, enough)) return Promise.resolve(holders);
    return new Promise((resolve) => {
      const settle = (): void => {
        clearTimeout(query.timer);
        this.#queries.delete(query);
        resolve(holders);
      };
      const chunkCounts = new Map(peers.map((peer) => [peer, 0]));
      const timer = setTimeout(settle, ANSWER_MS);
      const query = { digest, chunkCounts, holders, enough, settle, timer };
      this.#queries.add(query);
      for (const peer of peers) this.#find(digest, peer);
    });
  }

  /** Handles a HAVE. A growing chunk count means that the peer is still verifying its copy, and extends the timeout. */
  onHave(from: PeerId, digest: string, chunkCount: number, isWhole: boolean): void {
    for (const query of this.#queries) {
      const { chunkCounts, enough, holders, settle } = query;
      const before = chunkCounts.get(from);
      if (query.digest !== digest || before === undefined) continue;
      if (chunkCount > before) {
        chunkCounts.set(from, chunkCount);
        clearTimeout(query.timer);
        query.timer = setTimeout(settle, ANSWER_MS);
      }
      if (isWhole) holders.add(from);
      else holders.delete(from);
      if (holders.size >= enough) settle();
    }
  }

  /** Resolves all open queries. */
  end(): void {
    for (const { settle } of this.#queries) settle();
  }
}
