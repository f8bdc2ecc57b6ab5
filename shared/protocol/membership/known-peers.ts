/**
 * The persistent record of every peer this one has heard of, by public key: name, address, highest promise, and whether
 * a final voter set has bound the id to the key. Only this file changes it.
 */
import { write } from '../output.ts';
import type { DurableState, KnownPeer } from '../ready.ts';
import type { ReplicaState } from '../state.ts';
import { type Entry, EPOCH_ZERO, type PeerId, type PeerKey } from '../types.ts';
import { decodeVoters } from '../wire/codec.ts';

/** Replaces the record of a peer and queues it for the disk. */
export function saveKnownPeer(s: ReplicaState, peer: KnownPeer): void {
  (s.knownPeers as Map<PeerKey, KnownPeer>).set(peer.member.key, peer);
  write(s, { kind: 'known-peer', peer }, false);
}

/** The key to which an id is permanently bound; null while the id is free. */
export function keyBoundTo(known: { values(): Iterable<KnownPeer> }, id: PeerId): PeerKey | null {
  for (const { member, bound } of known.values()) if (bound && member.id === id) return member.key;
  return null;
}

/**
 * The known peers as they carry over into a fork whose history has these final voter sets. Promises made in the old
 * group are reset, and ids bound only by a later voter set are free again.
 */
export function knownPeersInFork(
  known: Iterable<KnownPeer>,
  voterEntries: readonly Entry[],
): readonly KnownPeer[] {
  const listed = new Set<PeerKey>();
  for (const { body } of voterEntries) {
    const voters = decodeVoters(body);
    if (voters.ok) for (const { key } of voters.value) listed.add(key);
  }
  return [...known].map((peer) => {
    return { ...peer, bound: listed.has(peer.member.key), promised: EPOCH_ZERO, nonce: 0 };
  });
}

/** The stored peers, with every voter of a final set bound. A fork's first set is stored as final, so no commit has bound its author. */
export function knownPeersAtStart({
  commitIndex,
  known,
  voterSets,
}: DurableState): readonly KnownPeer[] {
  const peers = new Map(known.map((peer) => [peer.member.key, peer]));
  for (const member of voterSets.findLast(({ seq }) => seq <= commitIndex)?.voters ?? []) {
    const stored = peers.get(member.key);
    if (stored?.bound === true) continue;
    const address = stored?.member.address || member.address;
    peers.set(member.key, {
      member: { ...member, address },
      bound: true,
      promised: EPOCH_ZERO,
      nonce: 0,
    });
  }
  return [...peers.values()];
}
