/**
 * A peer with stale data, such as a restored backup, may have lost entries that were committed with its vote. It is
 * therefore not a quorum by itself (`isQuorumOfEach`) until it has caught up with another voter (S12).
 */
import { markStatusDirty } from '../output.ts';
import { isInVoterSet, isRolledBackAlone, newestVoterSet, type ReplicaState } from '../state.ts';
import { type Entry, type Epoch, type Seq, compareEpochs } from '../types.ts';
import { votersIn } from '../wire/entry-codec.ts';
import { writable } from '../writable.ts';

/** Clears the stale flag, as when this peer wins an election with another voter's promise. */
export function endStaleness(s: ReplicaState): void {
  if (!s.isStale) return;
  writable(s).isStale = false;
  markStatusDirty(s);
}

/**
 * The first of these mailed entries that a rolled-back sole voter takes back on any member's word: those that it could have written itself.
 * Their order is its own to decide, but nobody gets a vote this way, or loses one (M12).
 */
export function recoverableAmong(s: ReplicaState, entries: readonly Entry[]): readonly Entry[] {
  const voters = newestVoterSet(s)?.voters ?? [];
  const keepsVoters = (entry: Entry): boolean =>
    entry.kind !== 'voters' ||
    (votersIn(entry).length === voters.length &&
      voters.every((voter) => isInVoterSet(votersIn(entry), voter)));
  const open = isRolledBackAlone(s) ? entries.filter(({ seq }) => seq > s.commitIndex) : [];
  const end = open.findIndex((entry) => entry.epoch.leader !== s.self.id || !keepsVoters(entry));
  return end === -1 ? open : open.slice(0, end);
}

/** A follower has caught up once its commit index reaches the leader's and covers an entry of the leader's epoch. */
export function endStalenessAt(
  s: ReplicaState,
  leader: { readonly epoch: Epoch; readonly commitIndex: Seq },
): void {
  if (!s.isStale || s.commitIndex < leader.commitIndex) return;
  const epoch = s.log.epochAt(s.commitIndex);
  if (epoch !== undefined && compareEpochs(epoch, leader.epoch) === 0) endStaleness(s);
}
