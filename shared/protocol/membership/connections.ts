/**
 * Handles peers connecting and disconnecting, and failure suspicion. It refuses a peer whose
 * new process reports a lower promise than before, because its data were rolled back (S7), and a peer whose id is bound
 * to another key.
 */
import { type PeerInfo, VOTERS_MAX } from '../../model.ts';
import { dropVotes, retryAttemptOnReconnect } from '../election/election.ts';
import { observeEpochNumber } from '../election/promise.ts';
import { disconnect, markAddressesDirty, markStatusDirty, send } from '../output.ts';
import { updatePace } from '../pace.ts';
import { PeerState } from '../peers.ts';
import type { Disconnect, KnownPeer, ConnectedPeer } from '../ready.ts';
import { retryCatchUpOnReconnect } from '../replication/catch-up.ts';
import { onReconnectedToLeader } from '../replication/follower.ts';
import { cancelWants } from '../replication/offers.ts';
import { resubmit } from '../replication/submission.ts';
import { type ReplicaState, leaderRoute } from '../state.ts';
import { becomeLeaderless, startProgress } from '../transitions.ts';
import { isPlausibleEpoch, wasVoter } from '../trust.ts';
import { type Epoch, type PeerId, type PeerKey, compareEpochs } from '../types.ts';
import { introductions, remainingNonVoterSlots } from './addresses.ts';
import { keyBoundTo, saveKnownPeer } from './known-peers.ts';
import { isFinalLearner, learnerWithId } from './learners.ts';
import { dropMembershipRequestsOf, resetMembershipAfterPause } from './membership.ts';

/**
 * Limit on connections to peers that were never voters: as many as can join at once. Each costs 0.1 % of a CPU core.
 */
const STRANGERS_MAX = VOTERS_MAX;

/** Handles a new authenticated connection. */
export function onPeerConnected(s: ReplicaState, peer: ConnectedPeer): void {
  const reason = refusalOf(s, peer);
  if (reason !== null) {
    const known = s.peers.get(peer.id);
    if (known !== undefined) known.isTransportOpen = false;
    disconnect(s, peer.id, reason);
    return;
  }
  const known = s.peers.get(peer.id);
  cancelWants(s, peer.id);
  const restarted = known !== undefined && known.nonce !== peer.nonce;
  if (known?.nonce !== peer.nonce) dropMembershipRequestsOf(s, peer.id);
  if (known !== undefined && known.key !== peer.key) dropVotes(s, peer.id);
  const peers = s.peers as Map<PeerId, PeerState>;
  if (known === undefined) peers.set(peer.id, new PeerState(peer, s.config, s.now));
  else known.reconnect(peer, s.now);
  updatePace(s);
  persistReportedPromise(s, peer, peer.promised);
  limitNonVoterConnections(s, isFinalLearner(s, peer.key));
  if (s.isLearner) markAddressesDirty(s);
  if (restarted) unfollowRestartedLeader(s, peer.id);
  markStatusDirty(s);
  send(s, peer.id, introductions(s));
  announceLeadership(s, peer.id);
  if (leaderRoute(s) === peer.id) resubmit(s);
  repeatLostRequests(s, peer.id);
}

/**
 * Disconnects the oldest non-voter if too many are connected. An honest joining peer becomes a voter within seconds.
 * Learners and strangers are counted apart, so that neither displaces the other (L3).
 */
function limitNonVoterConnections(s: ReplicaState, ofLearners: boolean): void {
  if (s.log.voterSets.length === 0) return;
  const strangers = [...s.peers.values()].filter(
    (peer) =>
      peer.isTransportOpen && !wasVoter(s, peer) && isFinalLearner(s, peer.key) === ofLearners,
  );
  const [first] = strangers;
  if (first === undefined || strangers.length <= STRANGERS_MAX) return;
  first.isTransportOpen = false;
  disconnect(s, first.id, 'CROWDED');
}

/** Stops following a leader that has restarted: its new process does not resume the epoch (S6). */
function unfollowRestartedLeader(s: ReplicaState, peer: PeerId): void {
  const { role } = s;
  const follows = role.kind === 'following' || role.kind === 'following-provisionally';
  if (follows && role.leader === peer) becomeLeaderless(s);
}

/** Repeats the requests and replies that may have been lost with the old connection. */
function repeatLostRequests(s: ReplicaState, peer: PeerId): void {
  onReconnectedToLeader(s, peer);
  retryCatchUpOnReconnect(s, peer);
  retryAttemptOnReconnect(s, peer);
}

/** Why a connection to this peer is refused; null if it is allowed. */
export function refusalOf(s: ReplicaState, peer: ConnectedPeer): Disconnect['reason'] | null {
  if (peer.id === s.self.id) return 'ID_TAKEN';
  const met = s.peers.get(peer.id);
  if (met?.diverged === true && met.nonce === peer.nonce) return 'DIVERGED';
  return refusalByKnownPeers(peer, s.knownPeers, learnerWithId(s, peer.id));
}

/**
 * Why the stored records of known peers rule out this authenticated peer; null if they do not. `learner` is the key of the learner
 * that is recorded with the peer's id, if any. It owns the id unless a voter set has bound the id to a key (L4).
 */
export function refusalByKnownPeers(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
  learner: PeerKey | null,
): 'ID_TAKEN' | 'ROLLED_BACK' | null {
  const holder = keyBoundTo(known, peer.id);
  const owner = holder ?? learner;
  if (owner !== null && owner !== peer.key) return 'ID_TAKEN';
  const met = known.get(peer.key);
  // From the same process, a lower promise is only a delayed report, not a rollback.
  if (met === undefined || met.nonce === peer.nonce) return null;
  // Under another id the key is a different voter, which has promised nothing yet (S11).
  if (met.member.id !== peer.id) return null;
  return compareEpochs(peer.promised, met.promised) < 0 ? 'ROLLED_BACK' : null;
}

/** A leader announces itself to a newly connected peer at once. */
function announceLeadership(s: ReplicaState, peer: PeerId): void {
  const { role } = s;
  if (role.kind === 'leading') {
    startProgress(s, role, peer);
    const lead = { kind: 'established', epoch: role.epoch } as const;
    send(s, peer, { kind: 'coordinator', lead });
  } else if (role.kind === 'leading-provisionally') {
    send(s, peer, { kind: 'coordinator', lead: { kind: 'provisional', run: role.run } });
  }
}

/** Persists a peer's address and the highest promise that it has reported. */
export function persistReportedPromise(
  s: ReplicaState,
  peer: Omit<ConnectedPeer, 'promised'>,
  promised: Epoch,
): void {
  const { id, key, name, address, nonce } = peer;
  if (isPlausibleEpoch(s, promised, s.peers.get(id))) observeEpochNumber(s, promised.number);
  const known = s.knownPeers.get(key);
  if (known === undefined && !wasVoter(s, peer) && remainingNonVoterSlots(s, 'met') <= 0) return;
  const isSameVoter = known?.member.id === id;
  const isHigher = !isSameVoter || compareEpochs(promised, known.promised) > 0;
  const hasSameAddress = isSameVoter && known.member.address === address;
  if (!isHigher && known.nonce === nonce && hasSameAddress) return;
  const bound = isSameVoter && known.bound;
  // A voter's name comes from the voter set.
  const member: PeerInfo = bound ? { ...known.member, address } : { id, key, name, address };
  saveKnownPeer(s, { member, bound, promised: isHigher ? promised : known.promised, nonce });
  if (bound && !hasSameAddress) markAddressesDirty(s);
}

/** Handles a closed connection. `refused`: a redial was refused too, so the peer is suspected at once. */
export function onPeerDisconnected(s: ReplicaState, id: PeerId, refused: boolean): void {
  const peer = s.peers.get(id);
  if (peer === undefined) return;
  peer.isTransportOpen = false;
  cancelWants(s, id);
  markStatusDirty(s);
  if (s.isLearner) markAddressesDirty(s);
  if (!refused) return;
  peer.suspected = true;
  peer.refusedAt = s.now;
}

/** Updates suspicions from the failure detectors. */
export function updateSuspicions(s: ReplicaState): void {
  for (const peer of s.peers.values()) {
    if (!peer.isTransportOpen && peer.suspected && !wasVoter(s, peer)) {
      forget(s, peer.id);
      continue;
    }
    const silent = peer.detector.isSuspect(s.now);
    if (silent && !peer.suspected) {
      peer.suspected = true;
      markStatusDirty(s);
    } else if (!silent && peer.suspected && peer.isTransportOpen) {
      peer.suspected = false;
      // The peer does not count this one as connected until it learns that it is heard again.
      peer.nextHeartbeatAt = Math.min(peer.nextHeartbeatAt, s.now + s.config.heartbeatMs);
      markStatusDirty(s);
    }
  }
}

/** Drops the connection state of a departed peer that was never a voter. */
function forget(s: ReplicaState, id: PeerId): void {
  (s.peers as Map<PeerId, PeerState>).delete(id);
  dropMembershipRequestsOf(s, id);
  if (s.role.kind === 'leading') s.role.progress.delete(id);
}

/** Resets the failure detectors after a pause of this process, which is not the other peers' silence (E12). */
export function resetAfterPause(s: ReplicaState): void {
  resetMembershipAfterPause(s);
  for (const peer of s.peers.values()) {
    peer.detector.onResumed(s.now);
    peer.delay.onResumed(s.now);
  }
}
