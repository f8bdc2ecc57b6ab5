/**
 * Choice of a provisional leader, one without a quorum. It has no epoch, collects no promises and ranks below any
 * established leader. A peer follows the highest provisional leader that it hears, preferring voters, because a
 * non-voter could withhold the messages submitted to it. The resulting order is shown as provisional (order-messages.ts
 * maintains it).
 */
import { PEER_ID_MAX } from '../../model.ts';
import { type ProvisionalRun, sameRun } from '../frames.ts';
import { type ReplicaState, isConnected, isSelfVoter, isStandingDown } from '../state.ts';
import { becomeFollowingProvisionally } from '../transitions.ts';
import { isKnownVoter } from '../trust.ts';
import type { PeerId } from '../types.ts';

/** Follows the provisional leader `from`, unless this peer has a better leader or outranks it. */
export function considerProvisional(s: ReplicaState, from: PeerId, run: ProvisionalRun): void {
  if (run.leader !== from || s.hasDiverged || !isConnected(s, from)) return;
  const outranksSelf = isOutranked(s, from);
  const { role } = s;
  switch (role.kind) {
    case 'leading':
      return;
    case 'following':
      // Switch only if the current leader itself reports that it lost its quorum.
      if (role.leader !== from) return;
      break;
    case 'following-provisionally':
      if (sameRun(role.run, run) || rankOf(s, role.leader) > rankOf(s, from)) return;
      break;
    case 'leading-provisionally':
      if (!outranksSelf) return;
      break;
    case 'leaderless':
      // A higher voter campaigns itself rather than follow a lower one.
      if (!outranksSelf && isSelfVoter(s) && !isStandingDown(s)) return;
      break;
  }
  if (s.attempt !== null && s.attempt.kind !== 'pre-voting') return;
  becomeFollowingProvisionally(s, run);
}

/**
 * True if `from` outranks this peer as provisional leader. Both sides must agree on the result, so if `from` does not
 * know this peer as a voter (it was offline during the join), this peer gives way.
 */
function isOutranked(s: ReplicaState, from: PeerId): boolean {
  const peer = s.peers.get(from);
  const isStrangerThere = peer?.heartbeat?.knowsYou === false;
  if (isStrangerThere && isKnownVoter(s, peer)) return true;
  return rankOf(s, from) > rankOf(s, s.self.id);
}

/** Rank among provisional leaders: current and former voters first, then by id. */
function rankOf(s: ReplicaState, id: PeerId): number {
  const peer = id === s.self.id ? s.self : s.peers.get(id);
  const isVoter = peer !== undefined && isKnownVoter(s, peer);
  return isVoter ? PEER_ID_MAX + id : id;
}
