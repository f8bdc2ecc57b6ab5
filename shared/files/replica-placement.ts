/**
 * Which members keep a file when the disks are full. Whoever has sent it never drops it, and comes first. Of all who have it,
 * the first two in an order that differs from file to file never drop it either. So nobody has to agree with anybody, and two
 * never drop the last copies at the same time.
 */
import type { PeerKey } from '../model.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readKey } from '../protocol/wire/key.ts';
import type { Sha256 } from '../record/record.ts';

/** So many others must have a file before a peer drops its copy. */
export const KEEPERS = 2;

/** Those of the others who come before this peer in the order of a file. */
export function keepersBefore(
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
  const placeOf = (key: PeerKey): string => {
    const w = new ByteWriter();
    w.key(digest);
    w.key(key);
    // This sign comes behind all digits of a key.
    return (authors.has(key) ? '' : '~') + readKey(sha256(w.take()), 0);
  };
  const own = placeOf(self);
  return others.filter((key) => placeOf(key) < own);
}
