/**
 * Sends and handles heartbeats. Followers of a large group exchange them at a slower rate, because n² connections at
 * the full rate would use a good part of a CPU core. A role change triggers one at once (transitions.ts).
 */
import { assertNever, must } from '../../util/assert.ts';
import { HEARTBEAT_MS_MIN } from '../config.ts';
import type { Heartbeat } from '../frames.ts';
import { markStatusDirty, send } from '../output.ts';
import type { PeerState } from '../peers.ts';
import { followEstablished, followCommitIndex } from '../replication/follower.ts';
import { sendEmptyAccept } from '../replication/leader.ts';
import { offerRun } from '../replication/offers.ts';
import type { Following } from '../roles.ts';
import {
  type ReplicaState,
  isSelfVoter,
  isStandingDown,
  leaderThrough,
  newestVoterSet,
} from '../state.ts';
import { becomeFollowing, becomeLeaderless } from '../transitions.ts';
import { isTrustedPeer, isKnownVoter, withoutClaims } from '../trust.ts';
import { type PeerId, type Position, compareEpochs } from '../types.ts';
import { clearElectionDelay, extendWaitForWinner } from './candidacy.ts';
import { isGroupIdle, trackGroupActivity } from './idle.ts';
import { observeEpochNumber } from './promise.ts';
import { considerProvisional } from './provisional.ts';

/** The heartbeat fields that are the same for every recipient. */
type CommonFields = Omit<Heartbeat, 'knowsYou' | 'intervalMs' | 'echo'>;

/** Sends the heartbeats that are due. */
export function sendHeartbeats(s: ReplicaState): void {
  let common: CommonFields | null = null;
  for (const peer of s.peers.values()) {
    if (!peer.isTransportOpen || s.now < peer.nextHeartbeatAt) continue;
    common ??= describeSelf(s);
    const intervalMs = intervalTo(s, peer);
    peer.nextHeartbeatAt = nextBeat(s, intervalMs);
    const echo =
      peer.heartbeat === null
        ? null
        : { stamp: peer.heartbeat.stamp, heldMs: s.now - peer.heartbeatAt };
    send(s, peer.id, { ...common, knowsYou: isKnownVoter(s, peer), intervalMs, echo });
    if (s.role.kind === 'leading') probeIfSilent(s, peer);
  }
}

/**
 * Heartbeats of idle groups are aligned to multiples of the interval, so an app in many groups wakes once for all of
 * them.
 */
function nextBeat(s: ReplicaState, intervalMs: number): number {
  const next = s.now + intervalMs;
  return isGroupIdle(s) ? next - (next % intervalMs) : next;
}

/** Probes a follower that has acknowledged nothing new for one interval. */
function probeIfSilent(s: ReplicaState, peer: PeerState): void {
  if (s.role.kind !== 'leading') return;
  const progress = s.role.progress.get(peer.id);
  if (progress === undefined) return;
  if (progress.matched === peer.matchedBefore) sendEmptyAccept(s, s.role, peer.id);
  peer.matchedBefore = progress.matched;
}

function intervalTo(s: ReplicaState, peer: PeerState): number {
  // Match a peer that sends heartbeats faster, so that it does not suspect this one.
  const theirs = Math.max(peer.heartbeat?.intervalMs ?? Infinity, HEARTBEAT_MS_MIN);
  const heartbeatMs = Math.min(s.config.heartbeatMs, theirs);
  return isGroupIdle(s) || isLowPriorityPeer(s, peer)
    ? heartbeatMs * s.config.quietFactor
    : heartbeatMs;
}

/**
 * True if the slower heartbeat rate applies: this peer is a follower in a large group, and the other peer's id is below
 * the leader's.
 */
function isLowPriorityPeer(s: ReplicaState, { id }: PeerState): boolean {
  const size = newestVoterSet(s)?.voters.length ?? 0;
  return size >= s.config.largeGroup && s.role.kind === 'following' && id < s.role.leader;
}

function describeSelf(s: ReplicaState): CommonFields {
  const { role, log } = s;
  const hears: PeerId[] = [];
  // A peer that has diverged reports no connected peers, so that no other peer relies on it.
  if (!s.hasDiverged) for (const peer of s.peers.values()) if (!peer.suspected) hears.push(peer.id);
  hears.sort((a, b) => a - b);
  const { epoch, seq } = log.last;
  return {
    kind: 'heartbeat',
    leader: leaderOf(s),
    // False for an indirect follower: two peers could otherwise keep a dead leader alive for each other.
    established: role.kind === 'leading' || (role.kind === 'following' && role.via === null),
    epoch: s.epoch,
    run: 'run' in role ? role.run : null,
    last: { epoch, seq },
    commitIndex: s.commitIndex,
    commitHash: must(log.hashAt(s.commitIndex), 'the hash at the commit index stays in memory'),
    hears,
    synchronising: s.attempt?.kind === 'synchronising' ? seq : null,
    leaving: isStandingDown(s),
    stamp: s.now,
  };
}

/** The leader that this peer follows, or this peer itself if it leads; null while it knows no leader. */
export function leaderOf(s: ReplicaState): PeerId | null {
  const { role } = s;
  switch (role.kind) {
    case 'leaderless':
      return null;
    case 'following':
    case 'following-provisionally':
      return role.leader;
    case 'leading':
    case 'leading-provisionally':
      return s.self.id;
    default:
      return assertNever(role, 'role');
  }
}

export function onHeartbeat(s: ReplicaState, peer: PeerState, told: Heartbeat): void {
  const wasHearing = peer.hearsUs;
  const isPlausible = isTrustedPeer(s, peer);
  const heartbeat = isPlausible ? told : withoutClaims(told);
  // A shorter interval means that the sender has left the idle state (E15).
  if (isPlausible && told.intervalMs < (peer.heartbeat?.intervalMs ?? 0)) trackGroupActivity(s);
  // Reply at once: a leaving peer waits for a heartbeat that echoes its announcement (E18).
  if (heartbeat.leaving && !peer.leaving) peer.nextHeartbeatAt = s.now;
  peer.heartbeat = heartbeat;
  peer.heartbeatAt = s.now;
  peer.commitIndex = Math.max(peer.commitIndex, heartbeat.commitIndex);
  observeEpochNumber(s, heartbeat.epoch.number);
  peer.hearsUs = heartbeat.hears.includes(s.self.id);
  if (wasHearing !== peer.hearsUs) markStatusDirty(s);
  peer.detector.onHeartbeat(s.now, heartbeat.intervalMs);
  if (heartbeat.echo !== null) {
    peer.rttMs = Math.max(0, s.now - heartbeat.echo.stamp - heartbeat.echo.heldMs);
  }
  if (s.hasDiverged || peer.diverged) return;
  learnLeader(s, peer, heartbeat);
  offerRun(s, peer);
  extendWaitForWinner(s, peer.id, heartbeat);
  if (isPlausible) followCommitIndex(s, peer, heartbeat);
}

function learnLeader(s: ReplicaState, peer: PeerState, heartbeat: Heartbeat): void {
  const { role } = s;
  const { leader, established, run } = heartbeat;
  if (leader === peer.id && established) {
    // A repeated BEHIND is allowed once per heartbeat of the leader: the first may have been lost.
    const following = followEstablished(s, peer.id, heartbeat.epoch);
    if (following === null) return;
    following.behind = false;
    matchEnd(s, following, heartbeat.last);
    return;
  }
  if (leader === peer.id && run !== null) considerProvisional(s, peer.id, run);
  const followed = role.kind === 'following' || role.kind === 'following-provisionally';
  if (followed && role === s.role && role.leader === peer.id && leader !== peer.id) {
    becomeLeaderless(s);
    return;
  }
  maybeFollowThrough(s, peer);
  if (role.kind !== 'following' || role !== s.role || role.via !== peer.id) return;
  if (leader !== role.leader || !established) {
    // The forwarding peer lost that leader: start an election without delay.
    clearElectionDelay(s);
    becomeLeaderless(s);
  }
}

/**
 * A non-voter never campaigns, so no REFUSE names the leader to it. It follows its peers' leader indirectly; otherwise
 * its messages would stay pending until it has a direct connection.
 */
function maybeFollowThrough(s: ReplicaState, peer: PeerState): void {
  const indirect = leaderThrough(s, peer);
  if (indirect === null || !peer.isConnected || isSelfVoter(s)) return;
  if (s.role.kind === 'following' || s.role.kind === 'leading') return;
  becomeFollowing(s, indirect);
}

/**
 * A follower that holds the leader's last entry holds its whole log (log matching, Raft §3.5). An idle leader sends no
 * entries, so this is the only way a returning follower learns that it is up to date.
 */
function matchEnd(s: ReplicaState, role: Following, last: Position): void {
  const own = s.log.epochAt(last.seq);
  if (own !== undefined && compareEpochs(own, last.epoch) === 0) {
    role.matched = Math.max(role.matched, last.seq);
  }
}
