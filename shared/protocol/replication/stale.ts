/**
 * A peer whose data are known to be stale, as a restored backup is, may have forgotten entries that its vote made final. So
 * it is no quorum by itself (`isQuorumOfEach`) until it has caught up with another voter (S12).
 */
import { noteStatusChange } from '../output.ts';
import type { State } from '../state.ts';
import { type Epoch, type Seq, compareEpochs } from '../types.ts';

/** This peer has the best log among its promises, and one of these is another voter's. */
export function endStaleness(s: State): void {
  if (!s.isStale) return;
  (s as { isStale: boolean }).isStale = false;
  noteStatusChange(s);
}

/** A follower has caught up once its mark is the leader's and covers an entry of the leader's epoch. */
export function endStalenessAt(
  s: State,
  leader: { readonly epoch: Epoch; readonly mark: Seq },
): void {
  if (!s.isStale || s.mark < leader.mark) return;
  const epoch = s.log.epochAt(s.mark);
  if (epoch !== undefined && compareEpochs(epoch, leader.epoch) === 0) endStaleness(s);
}
