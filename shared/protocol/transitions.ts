/**
 * All role transitions, and the start and end of election attempts. Each function also does the cleanup that the change
 * implies, so that callers need not: it discards the positions of an old provisional run, drops deferred and requested
 * messages (their holders offer them again), resubmits pending messages to the new leader, and announces the new
 * role.
 */
import { assert } from '../util/assert.ts';
import {
  resetElectionBackoff,
  forgetWinner,
  cancelCampaign,
  trackLostLead,
  waitForWinner,
  clearElectionDelay,
} from './election/candidacy.ts';
import { raisePromise } from './election/promise.ts';
import {
  resetRequestTimers,
  resetEvictionTimers,
  dropMembershipRequests,
} from './membership/membership.ts';
import { type ProvisionalRun, sameRun } from './frames.ts';
import { afterWrites, broadcast, markStatusDirty } from './output.ts';
import { appendAsLeader } from './replication/append.ts';
import { orderOwnBacklog } from './replication/order-messages.ts';
import { clearProvisionalPositions } from './replication/ordering-state.ts';
import { endStaleness } from './replication/stale.ts';
import { resetOrdering, resubmit } from './replication/submission.ts';
import type { ElectionAttempt, Leading, LeadingProvisionally, RoleState } from './roles.ts';
import { type ReplicaState, entryId, wallTimeOf } from './state.ts';
import { type Epoch, type PeerId, compareEpochs } from './types.ts';

/** Mutable view of the state fields that this file owns. */
interface Leadership {
  role: RoleState;
  attempt: ElectionAttempt | null;
  epoch: Epoch;
  runs: number;
}

function changeRole(s: ReplicaState, role: RoleState): void {
  (s as Leadership).role = role;
  resetOrdering(s);
  cancelCampaign(s);
  resetRequestTimers(s);
  markStatusDirty(s);
  // Other peers base decisions on which leader this one follows.
  for (const peer of s.peers.values()) peer.lacksOurRole = true;
}

/** Begins an election attempt, or its next phase. */
export function beginAttempt(s: ReplicaState, attempt: ElectionAttempt): void {
  (s as Leadership).attempt = attempt;
}

export function endAttempt(s: ReplicaState): void {
  (s as Leadership).attempt = null;
}

export function becomeLeaderless(s: ReplicaState, successor: PeerId | null = null): void {
  if (s.role.kind === 'leaderless') return;
  trackLostLead(s, successor);
  changeRole(s, { kind: 'leaderless' });
}

/** After promising an epoch to another candidate, waits a bounded time for its COORDINATOR. */
export function becomePromised(s: ReplicaState, winner: PeerId): void {
  becomeLeaderless(s, winner);
  endAttempt(s);
  waitForWinner(s, winner);
}

/** Follows an established leader, directly (`via` null) or through a forwarding peer. */
export function becomeFollowing(
  s: ReplicaState,
  leader: { readonly id: PeerId; readonly epoch: Epoch; readonly via: PeerId | null },
): void {
  assert(leader.id !== s.self.id, 'nobody follows itself');
  trackLostLead(s, leader.id);
  endAttempt(s);
  resetElectionBackoff(s);
  clearElectionDelay(s);
  if (compareEpochs(leader.epoch, s.epoch) > 0 || leader.via === null)
    (s as Leadership).epoch = leader.epoch;
  clearProvisionalPositions(s);
  changeRole(s, {
    kind: 'following',
    leader: leader.id,
    epoch: leader.epoch,
    via: leader.via,
    matched: 0,
    acked: 0,
    behind: false,
  });
  resubmit(s);
}

/** Follows a leader without a quorum, whose order is not final. */
export function becomeFollowingProvisionally(s: ReplicaState, run: ProvisionalRun): void {
  const { role } = s;
  trackLostLead(s, run.leader);
  if (role.kind !== 'following-provisionally' || !sameRun(role.run, run))
    clearProvisionalPositions(s);
  changeRole(s, { kind: 'following-provisionally', leader: run.leader, run });
  resubmit(s);
}

/**
 * Takes office with a quorum of promises and the most up-to-date promised log: announces itself, appends the `leader`
 * entry and orders the pending messages. The promise for `epoch` is already durable.
 */
export function becomeLeading(s: ReplicaState, epoch: Epoch): void {
  assert(compareEpochs(epoch, s.promised) === 0, 'a leader leads the epoch that it promised last');
  (s as Leadership).epoch = epoch;
  endStaleness(s);
  endAttempt(s);
  resetElectionBackoff(s);
  dropMembershipRequests(s);
  resetEvictionTimers(s);
  clearProvisionalPositions(s);
  const leaderSeq = s.log.last.seq + 1;
  const role: Leading = {
    kind: 'leading',
    epoch,
    leaderSeq,
    progress: new Map(),
    ownStored: 0,
    rejectedSince: null,
    rejectedAt: 0,
    rejectedBy: new Set(),
  };
  changeRole(s, role);
  for (const peer of s.peers.values()) if (peer.isTransportOpen) startProgress(s, role, peer.id);
  broadcast(s, { kind: 'coordinator', lead: { kind: 'established', epoch } });
  appendAsLeader(s, role, {
    kind: 'leader',
    id: entryId(s),
    author: s.self.key,
    after: null,
    sentAt: wallTimeOf(s),
    body: new Uint8Array(0),
  });
  orderOwnBacklog(s);
}

/** Starts replicating to a peer, from the end of the log until the peer reports its position. */
export function startProgress(s: ReplicaState, role: Leading, peer: PeerId): void {
  role.progress.set(peer, {
    next: s.log.last.seq + 1,
    matched: 0,
    reportedSeq: 0,
    commitIndexSent: -1,
    inflight: [],
    inflightBytes: 0,
    sentAt: null,
    rewoundAt: null,
    lagging: false,
  });
}

/** Leads without a quorum; `resumable` is the established leadership that it may resume. */
export function becomeLeadingProvisionally(s: ReplicaState, resumable: Leading | null): void {
  (s as Leadership).runs += 1;
  clearProvisionalPositions(s);
  const role: LeadingProvisionally = {
    kind: 'leading-provisionally',
    run: { leader: s.self.id, nonce: s.nonce, counter: s.runs },
    next: 1,
    resumable,
  };
  changeRole(s, role);
  broadcast(s, { kind: 'coordinator', lead: { kind: 'provisional', run: role.run } });
  orderOwnBacklog(s);
}

/** Resumes an epoch after a brief loss of the quorum, during which nothing higher was promised. */
export function resumeLeading(s: ReplicaState, role: Leading): void {
  assert(compareEpochs(role.epoch, s.promised) === 0, 'nothing higher was promised meanwhile');
  endAttempt(s);
  resetEvictionTimers(s);
  clearProvisionalPositions(s);
  clearElectionDelay(s);
  changeRole(s, role);
  afterWrites(s, { kind: 'own-stored', epoch: role.epoch, seq: s.log.last.seq });
  for (const peer of s.peers.values()) if (peer.isTransportOpen) startProgress(s, role, peer.id);
  broadcast(s, { kind: 'coordinator', lead: { kind: 'established', epoch: role.epoch } });
  orderOwnBacklog(s);
}

/**
 * Another peer leads a higher epoch, so this provisional leader cannot resume its own and has lost leadership (E11).
 */
export function giveUpEpoch(s: ReplicaState, role: LeadingProvisionally): void {
  trackLostLead(s);
  (s as Leadership).role = { ...role, resumable: null };
}

/** Promises its own new epoch, and stops leading or following. */
export function becomeCandidate(s: ReplicaState, epoch: Epoch): void {
  raisePromise(s, epoch);
  forgetWinner(s);
  if (s.role.kind === 'leaderless') return;
  changeRole(s, { kind: 'leaderless' });
}
