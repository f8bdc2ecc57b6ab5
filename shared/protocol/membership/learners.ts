/**
 * Learners: full members that never ask for a vote, because their process may be suspended or their storage erased at
 * any time. The host derives them from the log. They are exempt from the rate limits for strangers (unknown non-voters),
 * but their protocol claims are not trusted (trust.ts).
 */
import { markAddressesDirty, markStatusDirty } from '../output.ts';
import type { Learner } from '../ready.ts';
import type { ReplicaState } from '../state.ts';
import type { PeerId, PeerKey } from '../types.ts';
import { writable } from '../writable.ts';

/** Replaces the known learners. */
export function onLearners(s: ReplicaState, learners: readonly Learner[]): void {
  writable(s).learners = new Map(learners.map((learner) => [learner.member.key, learner]));
  markAddressesDirty(s);
  markStatusDirty(s);
}

/** True if a final record makes this key a learner. */
export function isFinalLearner(s: ReplicaState, key: PeerKey): boolean {
  return s.learners.get(key)?.isFinal === true;
}

/** The key of the learner to which a final record has bound this id, or null. Final voter sets are consulted first (L4). */
export function learnerWithId(s: ReplicaState, id: PeerId): PeerKey | null {
  for (const { member, isFinal } of s.learners.values()) {
    if (isFinal && member.id === id) return member.key;
  }
  return null;
}
