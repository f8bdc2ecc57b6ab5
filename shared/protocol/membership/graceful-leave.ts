/**
 * Graceful leave: the peer hands over leadership, asks to be removed from the voter set, and exits once the remaining
 * peers no longer need it.
 */
import { must } from '../../util/assert.ts';
import { emit, send } from '../output.ts';
import { type PeerState, sendHeartbeatsSoon } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import {
  type ReplicaState,
  hearsQuorum,
  isConnected,
  isInVoterSet,
  isSelfVoter,
  isStandingDown,
  newestVoterSet,
  hasKeyOf,
} from '../state.ts';
import type { VoterSet } from '../types.ts';
import { VOTERS_KEPT, hearsJoiningPeer, isVoterConnected, isTimeToAsk } from './membership.ts';
import type { MembershipState } from './membership.ts';
import type { PeerInfo } from '../../model.ts';

/** Starts a graceful leave and announces it in immediate heartbeats. */
export function startLeaving(s: ReplicaState): void {
  const membership = s.membership as MembershipState;
  if (!membership.leaving) membership.leavingSince = s.now;
  membership.leaving = true;
  sendHeartbeatsSoon(s);
}

/** Advances a graceful leave or a learner's handover: completes it if possible, otherwise sends LEAVE to the leader. */
export function maybeLeave(s: ReplicaState): void {
  const membership = s.membership as MembershipState;
  if (!isStandingDown(s) || membership.hasLeft) return;
  if (membership.leaving && mayGo(s)) {
    membership.hasLeft = true;
    emit(s, { kind: 'left' });
    return;
  }
  const { role } = s;
  if (role.kind !== 'following' || role.via !== null || !isSelfVoter(s)) return;
  if (!isTimeToAsk(s, membership.leaveAskedAt)) return;
  membership.leaveAskedAt = s.now;
  send(s, role.leader, { kind: 'leave' });
}

/** True once the remaining peers no longer need this one. */
function mayGo(s: ReplicaState): boolean {
  const { droppedBy } = s.membership;
  if (droppedBy !== null) return isKnownAsFinal(s, droppedBy);
  if (!hasHandedOver(s)) return false;
  if (!isSelfVoter(s)) return !mayStillBecomeVoter(s) && !isVoteNeeded(s);
  const voterSet = must(newestVoterSet(s), 'this peer is a voter');
  const voters = voterSet.voters.length;
  // Without a quorum nothing commits, so waiting is pointless. An established leader implies a quorum.
  const canDecide = s.role.kind === 'following' || hearsQuorum(s);
  if (canDecide && strandsJoiningPeers(s)) return false;
  if (voters < VOTERS_KEPT) return areOthersAllLeaving(s);
  if (!canDecide) return true;
  if (!isKnownAsFinal(s, voterSet)) return false;
  const isAllFinal = s.pending.size === 0 && s.commitIndex === s.log.last.seq;
  // A leader stays until its successor is elected, because the election may need its promise.
  return (
    isAllFinal && voters === VOTERS_KEPT && (s.role.kind === 'following' || areOthersAllLeaving(s))
  );
}

/**
 * True if a quorum of the remaining voters, or each one that is connected, has reported the new voter set as final
 * (E23). Until a voter knows that, it still needs a quorum of the previous set, whose voters may be leaving.
 */
function isKnownAsFinal(s: ReplicaState, { seq, voters }: VoterSet): boolean {
  const knows = (voter: PeerInfo): boolean =>
    hasKeyOf(s, voter) && (s.peers.get(voter.id)?.commitIndex ?? 0) >= seq;
  const others = voters.filter(({ id }) => id !== s.self.id);
  return (
    isQuorum(voters, knows) || others.every((voter) => knows(voter) || !isVoterConnected(s, voter))
  );
}

/** True if the leader has ordered all pending messages of this peer, or if this peer follows no leader that could. */
function hasHandedOver({ role, pending, ordering }: ReplicaState): boolean {
  if (role.kind === 'following') return pending.size === 0;
  if (role.kind !== 'following-provisionally') return true;
  for (const id of pending.ids()) if (!ordering.positions.has(id)) return false;
  return true;
}

/**
 * This process has sent a JOIN, so a voter set that includes it may be in flight. If it exited now, the leader of a
 * group of one would lose its quorum. The risk ends once the leader has seen the leave announcement and this peer has
 * everything appended before it. If the leader fails first, this peer waits for it; the host bounds the wait.
 */
function mayStillBecomeVoter(s: ReplicaState): boolean {
  if (!s.membership.askedToJoin) return false;
  const { role } = s;
  if (role.kind !== 'following') return true;
  const heartbeat = s.peers.get(role.leader)?.heartbeat;
  const heard = heartbeat?.echo ? heartbeat.echo.stamp >= s.membership.leavingSince : false;
  return !heard || s.log.last.seq < (heartbeat?.last.seq ?? 0);
}

/**
 * The voter set without this peer is in its log but not final. Until it is, the previous set still needs this peer's
 * ACK, which may not even be durable yet. This peer waits until the set is final here; the host bounds the wait.
 */
function isVoteNeeded(s: ReplicaState): boolean {
  const voterSet = newestVoterSet(s);
  return voterSet !== null && voterSet.seq > s.commitIndex;
}

/**
 * A joining peer is present, and the remaining voters lack the quorum to add it (E18). Assumed true until every
 * connected voter has replied to the leave announcement: another voter may be leaving too, or may have met a joining
 * peer since its last heartbeat.
 */
function strandsJoiningPeers(s: ReplicaState): boolean {
  const voters = newestVoterSet(s)?.voters ?? [];
  const stays = ({ isConnected, leaving }: PeerState): boolean => isConnected && !leaving;
  const others = voters.filter((voter) => voter.id !== s.self.id && isVoterConnected(s, voter));
  const peers = others.map(({ id }) => s.peers.get(id) as PeerState);
  const { leavingSince } = s.membership;
  if (peers.some(({ heartbeat }) => (heartbeat?.echo?.stamp ?? 0) < leavingSince)) return true;
  const isJoining = (peer: PeerState): boolean =>
    !isInVoterSet(voters, peer) && !s.learners.has(peer.key);
  const isLinked = [...s.peers.values()].some((peer) => stays(peer) && isJoining(peer));
  if (!isLinked && !peers.some((peer) => hearsJoiningPeer(s, peer))) return false;
  const staying = new Set(peers.filter(stays).map(({ id }) => id));
  return !isQuorum(voters, ({ id }) => staying.has(id));
}

/** This is the last voter, or all other voters have announced their leave, or all connected ones have. */
function areOthersAllLeaving(s: ReplicaState): boolean {
  const others = (newestVoterSet(s)?.voters ?? []).filter(({ id }) => id !== s.self.id);
  const isLeaving = ({ id }: PeerInfo): boolean => s.peers.get(id)?.leaving === true;
  if (others.every(isLeaving)) return true;
  const connected = others.filter(({ id }) => isConnected(s, id));
  return connected.length > 0 && connected.every(isLeaving);
}
