/**
 * Handles divergence: two peers hold different final entries at one seq, which only corruption or a restored or copied
 * database can cause. The two stop counting each other towards quorums. A peer that differs from a quorum stops, even a
 * leader (S8). Differing from a single peer is not enough, because that peer may be wrong or lying.
 */
import { disconnect, emit, markStatusDirty } from '../output.ts';
import { isQuorum } from '../quorum.ts';
import { activeVoterIds, type ReplicaState } from '../state.ts';
import { becomeLeaderless, endAttempt } from '../transitions.ts';
import type { PeerId, Seq } from '../types.ts';
import { writable } from '../writable.ts';

/** Records that the final entry at `seq` differs from that of peer `id`, whichever of the two detected it. */
export function onDiverged(s: ReplicaState, id: PeerId, seq: Seq): void {
  const peer = s.peers.get(id);
  if (peer === undefined || peer.diverged || s.hasDiverged) return;
  peer.diverged = true;
  const voterSets = activeVoterIds(s);
  const differs = ({ id }: { readonly id: PeerId }): boolean => s.peers.get(id)?.diverged === true;
  const outvoted =
    voterSets.length > 0 && voterSets.every((voterSet) => isQuorum(voterSet, differs));
  if (outvoted) stop(s);
  else if (peer.isTransportOpen) disconnect(s, id, 'DIVERGED');
  emit(s, { kind: 'diverged', peer: id, seq, stopped: s.hasDiverged });
  markStatusDirty(s);
}

/** Stops participating in the protocol; the stored history stays readable. */
function stop(s: ReplicaState): void {
  writable(s).hasDiverged = true;
  endAttempt(s);
  becomeLeaderless(s);
}
