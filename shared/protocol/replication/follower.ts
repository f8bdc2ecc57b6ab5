/**
 * The follower's side of log replication. It applies the leader's ACCEPTs with log matching, and acknowledges only
 * entries that are durable and known to match the leader's log, not simply its last stored seq (S1). Its commit index
 * advances only over entries matched in this epoch or confirmed by an equal chain hash (S2).
 */
import { raisePromise } from '../election/promise.ts';
import { considerProvisional } from '../election/provisional.ts';
import { resetRequestTimers } from '../membership/membership.ts';
import type { Accept, Coordinator, KeptHeartbeat } from '../frames.ts';
import { send, sendAfterWrites } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { Following } from '../roles.ts';
import { type ReplicaState, hasHistory, isConnected, isOutvoted } from '../state.ts';
import { becomeFollowing } from '../transitions.ts';
import { type Epoch, type PeerId, bytesEqual, compareEpochs } from '../types.ts';
import { appendFromPeer } from './append.ts';
import { sendBehind, startCatchUp } from './catch-up.ts';
import { commitTo } from './commit.ts';
import { onDiverged } from './divergence.ts';
import { advanceCommit } from './leader.ts';
import { endStalenessAt } from './stale.ts';
import { hashesDiffer } from '../hole-hash.ts';

/**
 * Follows `from` as established leader of `epoch`, or replies REJECT if a higher epoch was promised. Returns the
 * follower role, or null if this peer does not follow.
 */
export function followEstablished(s: ReplicaState, from: PeerId, epoch: Epoch): Following | null {
  if (epoch.leader !== from || s.hasDiverged) return null;
  const { role } = s;
  if (compareEpochs(epoch, s.promised) < 0) {
    send(s, from, { kind: 'reject', epoch, promised: s.promised, leader: null });
    return null;
  }
  const followed = role.kind === 'following' && role.via === null && role.leader === from;
  if (followed && compareEpochs(role.epoch, epoch) === 0) {
    if (hasHistory(s)) raisePromise(s, epoch);
    return role;
  }
  // A leader that cannot hear this peer would be followed and dropped again on each of its heartbeats.
  if (!isConnected(s, from)) return null;
  if (isOutvoted(s, from, epoch)) return null;
  if (hasHistory(s)) raisePromise(s, epoch);
  becomeFollowing(s, { id: from, epoch, via: null });
  return s.role.kind === 'following' ? s.role : null;
}

/** COORDINATOR of an established or a provisional leader. */
export function onCoordinator(s: ReplicaState, from: PeerId, coordinator: Coordinator): void {
  const { lead } = coordinator;
  if (lead.kind === 'established') followEstablished(s, from, lead.epoch);
  else considerProvisional(s, from, lead.run);
}

/** ACCEPT: checks log matching, replaces a conflicting suffix, appends, and schedules the ACK. */
export function onAccept(s: ReplicaState, from: PeerId, accept: Accept): void {
  const role = followEstablished(s, from, accept.epoch);
  if (role === null) return;
  const adoption = appendFromPeer(s, accept);
  if (adoption === 'diverged' || adoption === 'damaged') {
    onDiverged(s, from, Math.min(accept.prev.seq + 1, s.commitIndex));
    return;
  }
  if (adoption === 'mismatch') {
    onMismatch(s, role, accept);
    return;
  }
  if (hasHistory(s)) raisePromise(s, role.epoch);
  role.behind = false;
  const matched = accept.prev.seq + accept.entries.length;
  // An ACCEPT with nothing new is a probe: the ACK may have been lost with its connection.
  const repeats =
    accept.entries.length > 0 ? matched <= role.matched : accept.commitIndex <= s.commitIndex;
  if (repeats) role.acked = 0;
  if (matched > role.matched) role.matched = matched;
  commitTo(s, Math.min(accept.commitIndex, role.matched));
  endStalenessAt(s, accept);
}

function onMismatch(s: ReplicaState, role: Following, accept: Accept): void {
  if (!role.behind) sendBehind(s, role);
  if (accept.commitIndex > s.commitIndex) startCatchUp(s, accept.commitIndex);
}

/** Queues the ACK of what this batch of inputs matched; one per write, not one per ACCEPT. */
export function flushAck(s: ReplicaState, role: Following): void {
  if (role.via !== null || role.matched <= role.acked) return;
  role.acked = role.matched;
  sendAfterWrites(s, role.leader, { kind: 'ack', epoch: role.epoch, seq: role.matched });
}

/**
 * Applies the commit index in a heartbeat. If the chain hash there matches, the entries up to it are final, whichever
 * peer sent it; otherwise this peer catches up. Different hashes at a seq that is final on both sides mean divergence.
 */
export function followCommitIndex(
  s: ReplicaState,
  peer: PeerState,
  heartbeat: KeptHeartbeat,
): void {
  const { commitIndex, commitHash } = heartbeat;
  const own = s.log.hashAt(commitIndex);
  const equal = own !== undefined && bytesEqual(own, commitHash);
  if (commitIndex <= s.commitIndex) {
    if (hashesDiffer(own, commitHash)) onDiverged(s, peer.id, commitIndex);
    return;
  }
  if (s.role.kind === 'leading') {
    // A leader commits entries of its own epoch only by ACKs, but adopts a peer's commit index for earlier ones. An
    // earlier leader may have committed a smaller voter set, and the voters that it dropped have then exited: their
    // ACKs will never come (E20).
    if (!equal || commitIndex >= s.role.leaderSeq) return;
    commitTo(s, commitIndex);
    advanceCommit(s, s.role);
    return;
  }
  if (equal) {
    commitTo(s, commitIndex);
    return;
  }
  const isFedByLeader = s.role.kind === 'following' && s.role.via === null && !s.role.behind;
  if (!isFedByLeader) startCatchUp(s, commitIndex);
}

/** After reconnecting to the leader, repeats the ACK, BEHIND, JOIN or LEAVE that may have been lost. */
export function onReconnectedToLeader(s: ReplicaState, peer: PeerId): void {
  const { role } = s;
  if (role.kind !== 'following' || role.via !== null || role.leader !== peer) return;
  role.acked = 0;
  role.behind = false;
  resetRequestTimers(s);
}
