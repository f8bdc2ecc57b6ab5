/**
 * How a peer leaves: it hands over the lead, asks to be taken off the list, and goes when nobody who stays needs it a moment
 * longer.
 */
import { VOTERS_KEPT, isThere, isTimeToAsk, leave } from './membership.ts';
import type { Membership } from './membership.ts';
import { send } from '../output.ts';
import { type PeerState, hurryHeartbeats } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import { type State, hearsQuorum, isConnected, isIn, isListed, newestList } from '../state.ts';
import type { Member, PeerId } from '../types.ts';

/** This peer is about to leave, and everybody hears it at once. */
export function startLeaving(s: State): void {
  const membership = s.membership as Membership;
  if (!membership.leaving) membership.leavingSince = s.now;
  membership.leaving = true;
  hurryHeartbeats(s);
}

/** A graceful leave: hand over the lead, ask to be taken off the list, go when nothing is owed to anybody. */
export function maybeLeave(s: State): void {
  const membership = s.membership as Membership;
  if (!membership.leaving || membership.left) return;
  if (mayGo(s)) {
    leave(s);
    return;
  }
  const { role } = s;
  if (role.kind !== 'following' || role.via !== null || !isListed(s)) return;
  if (!isTimeToAsk(s, membership.leaveAskedAt)) return;
  membership.leaveAskedAt = s.now;
  send(s, role.leader, { kind: 'leave' });
}

/** Nobody who stays needs this peer a moment longer. */
function mayGo(s: State): boolean {
  if (!hasHandedOver(s)) return false;
  if (!isListed(s)) return !mayBeListedYet(s) && !isVoteNeeded(s);
  const voters = newestList(s)?.voters.length ?? 0;
  // Without a quorum nothing becomes final, however long it waits. A leader that is established has one.
  const canDecide = s.role.kind === 'following' || hearsQuorum(s);
  if (canDecide && leavesNewcomersAlone(s)) return false;
  if (voters < VOTERS_KEPT) return nobodyStays(s);
  if (!canDecide) return true;
  const isSettled = s.pending.size === 0 && s.mark === s.log.last.seq;
  // A leader stays until the others have the next leader: they may need its promise.
  return isSettled && voters === VOTERS_KEPT && (s.role.kind === 'following' || nobodyStays(s));
}

/** Somebody else holds the messages that wait here, or nobody is there to take them. */
function hasHandedOver({ role, pending, ordering }: State): boolean {
  if (role.kind === 'following') return pending.size === 0;
  if (role.kind !== 'following-provisionally') return true;
  for (const id of pending.ids()) if (!ordering.places.has(id)) return false;
  return true;
}

/**
 * This process has sent a JOIN, so a list with this peer may be on its way here. If the peer vanished now, the leader
 * of a group of one would wait for it. That is over once the leader has heard that this peer leaves, and everything
 * that it had appended by then is here. If the leader is lost before that, this peer waits for it. The host bounds
 * the wait.
 */
function mayBeListedYet(s: State): boolean {
  if (!s.membership.askedToJoin) return false;
  const { role } = s;
  if (role.kind !== 'following') return true;
  const heartbeat = s.peers.get(role.leader)?.heartbeat;
  const heard = heartbeat?.echo ? heartbeat.echo.stamp >= s.membership.leavingSince : false;
  return !heard || s.log.last.seq < (heartbeat?.last.seq ?? 0);
}

/**
 * The list without this peer is in its log and not final. Until it is, this peer's vote still counts by the list
 * before, and may not even be on disk. Delivery tells when the new list is final; the host bounds the wait.
 */
function isVoteNeeded(s: State): boolean {
  const list = newestList(s);
  return list !== null && list.seq > s.mark;
}

/**
 * Somebody here has no vote yet, and the voters who stay can't give it one (E18). This peer can tell only once every voter
 * here has answered its goodbye: another one may leave at the same moment, or have met a newcomer since its last heartbeat.
 */
function leavesNewcomersAlone(s: State): boolean {
  const voters = newestList(s)?.voters ?? [];
  const stays = ({ connected, leaving }: PeerState): boolean => connected && !leaving;
  const others = voters.filter((voter) => voter.id !== s.self.id && isThere(s, voter));
  const peers = others.map(({ id }) => s.peers.get(id) as PeerState);
  const { leavingSince } = s.membership;
  if (peers.some(({ heartbeat }) => (heartbeat?.echo?.stamp ?? 0) < leavingSince)) return true;
  const isLinked = [...s.peers.values()].some((peer) => stays(peer) && !isIn(voters, peer));
  if (!isLinked && !peers.some((peer) => hearsNewcomer(s, peer))) return false;
  const staying = new Set(peers.filter(stays).map(({ id }) => id));
  return !isQuorum(voters, ({ id }) => staying.has(id));
}

/** This voter hears somebody without a vote to whom this peer has no link yet. */
function hearsNewcomer(s: State, { heartbeat }: PeerState): boolean {
  const voters = newestList(s)?.voters ?? [];
  const isKnown = (id: PeerId): boolean =>
    id === s.self.id ||
    s.peers.get(id)?.connected === true ||
    voters.some((voter) => voter.id === id);
  return heartbeat?.hears.some((id) => !isKnown(id)) === true;
}

/**
 * This is the last member, every other one has said that it leaves, be it here or gone by now, or every
 * connected one is leaving.
 */
function nobodyStays(s: State): boolean {
  const others = (newestList(s)?.voters ?? []).filter(({ id }) => id !== s.self.id);
  const isLeaving = ({ id }: Member): boolean => s.peers.get(id)?.leaving === true;
  if (others.every(isLeaving)) return true;
  const connected = others.filter(({ id }) => isConnected(s, id));
  return connected.length > 0 && connected.every(isLeaving);
}
