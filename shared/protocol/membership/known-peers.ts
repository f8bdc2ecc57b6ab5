/**
 * What this peer remembers of everybody it has ever heard of, by key and across restarts: name, address, highest
 * promise, and whether a final list has bound the id to the key. Only this file changes it.
 */
import { decodeVoters } from '../wire/codec.ts';
import { write } from '../output.ts';
import type { KnownPeer } from '../ready.ts';
import type { State } from '../state.ts';
import { type Entry, EPOCH_ZERO, type PeerId, type PeerKey } from '../types.ts';

/** Remembers this of a peer, in place of what was known before. */
export function remember(s: State, peer: KnownPeer): void {
  (s.known as Map<PeerKey, KnownPeer>).set(peer.member.key, peer);
  write(s, { kind: 'know', peer }, false);
}

/** The key that an id belongs to for good; null while it is free. */
export function holderOf(known: ReadonlyMap<PeerKey, KnownPeer>, id: PeerId): PeerKey | null {
  for (const { member, bound } of known.values()) if (bound && member.id === id) return member.key;
  return null;
}

/**
 * What is known of others when the group goes on behind these final lists of voters. What somebody has promised in the old
 * group binds nobody in the new one, and an id that was given away in a later list is free again.
 */
export function knownInBranch(
  known: Iterable<KnownPeer>,
  lists: readonly Entry[],
): readonly KnownPeer[] {
  const listed = new Set<PeerKey>();
  for (const { body } of lists) {
    const voters = decodeVoters(body);
    if (voters.ok) for (const { key } of voters.value) listed.add(key);
  }
  return [...known].map((peer) => {
    return { ...peer, bound: listed.has(peer.member.key), promised: EPOCH_ZERO, nonce: 0 };
  });
}
