/**
 * A peer with stale data, such as a restored backup, may have lost entries that were committed with its vote. It is
 * therefore not a quorum by itself (`isQuorumOfEach`) until it has caught up with another voter (S12).
 */
import { markStatusDirty } from '../output.ts';
import type { ReplicaState } from '../state.ts';
import { type Epoch, type Seq, compareEpochs } from '../types.ts';
import { writable } from '../writable.ts';

/** Clears the stale flag, as when this peer wins an election with another voter's promise. */
export function endStaleness(s: ReplicaState): void {
  if (!s.isStale) return;
  writable(s).isStale = false;
  markStatusDirty(s);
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
