/**
 * Start-up grace period. A process that has just started has no connections yet, which says nothing about the group. So it does not
 * conclude that it lacks a quorum until it has dialled the members that it knows (E21).
 */
import { addressesToDial } from '../membership/addresses.ts';
import type { ReplicaState } from '../state.ts';
import type { PeerId } from '../types.ts';

/** Records, during the grace period, that a dial to this peer has failed at each of its addresses. */
export function onDialFailed(s: ReplicaState, id: PeerId): void {
  if (isStarting(s)) (s.unreached as Set<PeerId>).add(id);
}

/** The first dial to some known member has neither succeeded nor failed yet. */
export function isDialling(s: ReplicaState): boolean {
  if (!isStarting(s)) return false;
  return addressesToDial(s).some(
    ({ id, address }) => address !== '' && !s.peers.has(id) && !s.unreached.has(id),
  );
}

function isStarting({ config, now, startedAt }: ReplicaState): boolean {
  return now - startedAt < config.firstDialMs;
}
