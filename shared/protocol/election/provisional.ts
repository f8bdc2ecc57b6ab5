/**
 * Following a leader that has no quorum. It has no epoch, asks for no promise and is outranked by any established
 * leader. Among provisional leaders a peer follows the highest that it hears, and voters before all others: a
 * stranger could keep what it is sent to itself. What a provisional leader orders is shown as not final
 * (submission.ts keeps that order).
 */
import { PEER_ID_MAX } from '../../model.ts';
import { knows } from '../trust.ts';
import { type Run, sameRun } from '../messages.ts';
import { type State, isConnected, isListed } from '../state.ts';
import { becomeFollowingProvisionally } from '../transitions.ts';
import type { PeerId } from '../types.ts';

/** `from` leads provisionally: follows it if nobody better is there. */
export function considerProvisional(s: State, from: PeerId, run: Run): void {
  if (run.leader !== from || s.stopped || !isConnected(s, from)) return;
  const goesBeforeSelf = isOutranked(s, from);
  const { role } = s;
  switch (role.kind) {
    case 'leading':
      return;
    case 'following':
      // The followed leader itself says that it lost its quorum; any other has to wait.
      if (role.leader !== from) return;
      break;
    case 'following-provisionally':
      if (sameRun(role.run, run) || rankOf(s, role.leader) > rankOf(s, from)) return;
      break;
    case 'leading-provisionally':
      if (!goesBeforeSelf) return;
      break;
    case 'leaderless':
      // A listed higher peer stands itself rather than follow a lower one.
      if (!goesBeforeSelf && isListed(s) && !s.membership.leaving) return;
      break;
  }
  if (s.attempt !== null && s.attempt.kind !== 'looking') return;
  becomeFollowingProvisionally(s, run);
}

/**
 * True if `from` leads provisionally rather than this peer. Both sides must come to the same result, and `from` may
 * have been away while this peer joined. Then this peer is a stranger to it, and gives way.
 */
function isOutranked(s: State, from: PeerId): boolean {
  const peer = s.peers.get(from);
  const isStrangerThere = peer?.heartbeat?.knowsYou === false;
  if (isStrangerThere && knows(s, peer)) return true;
  return rankOf(s, from) > rankOf(s, s.self.id);
}

/**
 * The rank of a peer among provisional leaders: present and former voters are above all others, then the higher id
 * is.
 */
function rankOf(s: State, id: PeerId): number {
  const peer = id === s.self.id ? s.self : s.peers.get(id);
  const isVoter = peer !== undefined && knows(s, peer);
  return isVoter ? PEER_ID_MAX + id : id;
}
