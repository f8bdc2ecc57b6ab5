/** Which of a group's files the disk quota may evict, and which peers must confirm a replica first. */
import { replicasBefore } from '../../../shared/files/replica-placement.ts';
import type { PeerId, PeerKey } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import { sha256 } from '../keys/identity.ts';
import type { BlobStore } from './blob-store.ts';
import type { EvictionCandidate } from './disk-quota.ts';
import type { KnownFile } from './known-file.ts';

/** A file is not evicted for this long after a use. Further uses within that time are not recorded. */
export const RECENT_USE_MS = 3_600_000;

/** The stored files, except recently used ones and those that this user sent. */
export async function evictionCandidates(
  files: ReadonlyMap<string, KnownFile>,
  blobs: Pick<BlobStore, 'presenceOf' | 'usedAt'>,
  self: PeerKey,
): Promise<readonly EvictionCandidate[]> {
  const before = wallNow() - RECENT_USE_MS;
  const candidates: EvictionCandidate[] = [];
  for (const [digest, file] of files) {
    const holding = blobs.presenceOf(digest);
    if (holding === null || file.viewedAt >= before || file.authors.has(self)) continue;
    if (holding.isWhole && !file.isUsedAtLoaded) {
      file.isUsedAtLoaded = true;
      const persistedUsedAt = await blobs.usedAt(digest);
      file.usedAt = Math.max(file.usedAt, persistedUsedAt);
    }
    candidates.push({ digest, usedAt: file.usedAt });
  }
  return candidates;
}

/** Those of `peers` that precede this peer in the file's replica order. Only their copies count toward an eviction. */
export function precedingPeers(
  digest: string,
  { authors }: KnownFile,
  peers: readonly (readonly [PeerId, PeerKey])[],
  self: PeerKey,
): readonly PeerId[] {
  const others = peers.map(([, key]) => key);
  const before = new Set(replicasBefore(sha256, digest, { authors, others, self }));
  return peers.filter(([, key]) => before.has(key)).map(([id]) => id);
}
