/**
 * Two peers hold different entries at a number that both call final. That must never happen. When it does (damage, a
 * restored or copied database), the two do not count each other any more. A peer that differs from a quorum stops, a
 * leader as well (S8). If it differs from one peer alone, that peer may be the one that is wrong, or it lies.
 */
import { disconnect, emit, noteStatusChange } from '../output.ts';
import { isQuorum } from '../quorum.ts';
import { type State, electoratesInEffect } from '../state.ts';
import { becomeLeaderless, endAttempt } from '../transitions.ts';
import type { PeerId, Seq } from '../types.ts';

/** The final entry of a peer at `seq` is not ours: this peer found out, or was told by that one. */
export function onDiverged(s: State, id: PeerId, seq: Seq): void {
  const peer = s.peers.get(id);
  if (peer === undefined || peer.diverged || s.stopped) return;
  peer.diverged = true;
  const lists = electoratesInEffect(s);
  const differs = ({ id }: { readonly id: PeerId }): boolean => s.peers.get(id)?.diverged === true;
  const outvoted = lists.length > 0 && lists.every((list) => isQuorum(list, differs));
  if (outvoted) stop(s);
  else if (peer.linked) disconnect(s, id, 'DIVERGED');
  emit(s, { kind: 'diverged', peer: id, seq, stopped: s.stopped });
  noteStatusChange(s);
}

/** This peer takes no further part; what it holds stays readable. */
function stop(s: State): void {
  (s as { stopped: boolean }).stopped = true;
  endAttempt(s);
  becomeLeaderless(s);
}
