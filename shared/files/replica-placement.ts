/**
 * Replica placement by rendezvous hashing: which members keep a file when their quotas are full. Each file has its own
 * order of members, with its senders first, who never evict it. The first two holders in that order keep their copies.
 * This needs no coordination, and two peers never evict the last copies concurrently.
 */
import type { PeerKey } from '../model.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import type { Sha256 } from '../protocol/wire/entry-codec.ts';
import { readKey } from '../protocol/wire/key.ts';

/** How many other peers must hold a file before a peer evicts its copy. */
export const MIN_OTHER_REPLICAS = 2;

/** The other peers that rank above this one as keepers of the file. */
export function replicasBefore(
  sha256: Sha256,
  digest: string,
  {
    authors,
    others,
    self,
  }: {
    readonly authors: ReadonlySet<PeerKey>;
    readonly others: readonly PeerKey[];
    readonly self: PeerKey;
  },
): readonly PeerKey[] {
  const rankOf = (key: PeerKey): string => {
    const w = new ByteWriter();
    w.key(digest);
    w.key(key);
    // `~` sorts after every hex digit, which puts senders first.
    return (authors.has(key) ? '' : '~') + readKey(sha256(w.take()), 0);
  };
  const selfRank = rankOf(self);
  return others.filter((key) => rankOf(key) < selfRank);
}
