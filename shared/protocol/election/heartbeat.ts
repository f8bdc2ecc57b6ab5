/** Sends and handles heartbeats. heartbeat-rate.ts says when they are due. */
import { assertNever, must } from '../../util/assert.ts';
import { maxHeartbeatIntervalMs, quietIntervalMs } from '../config.ts';
import { type Heartbeat, type KeptHeartbeat, messagesIn } from '../frames.ts';
import { markStatusDirty, send, sendFirst } from '../output.ts';
import { isLargeGroup, overdueLeaderOf } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import { startCatchUp } from '../replication/catch-up.ts';
import { followEstablished, followCommitIndex } from '../replication/follower.ts';
import { sendEmptyAccept } from '../replication/leader.ts';
import { offerRun } from '../replication/offers.ts';
import type { Following } from '../roles.ts';
import { type ReplicaState, isSelfVoter, isStandingDown, leaderThrough } from '../state.ts';
import { becomeFollowing, becomeLeaderless } from '../transitions.ts';
import { isSource, isTrustedPeer, isKnownVoter, withoutClaims } from '../trust.ts';
import { type PeerId, type Position, compareEpochs } from '../types.ts';
import { framedBytes } from '../wire/entry-codec.ts';
import { clearElectionDelay, extendWaitForWinner, forgetWinnerThatFollows } from './candidacy.ts';
import { checkDeadLinks, hasOutlivedLink } from './dead-links.ts';
import {
  hasFullRate,
  returnsToFullRate,
  intervalTo,
  isHeartbeatDue,
  nextHeartbeatAt,
} from './heartbeat-rate.ts';
import { trackGroupActivity } from './idle.ts';
import { isOtherWait } from './lead-wait.ts';
import { backlogMs, deadAfterMs } from './links.ts';
import { observeEpochNumber } from './promise.ts';
import { considerProvisional } from './provisional.ts';
import { keepDeputiesInformed, onTestimony, takeTestimony } from './witnesses.ts';
import { hashesDiffer } from '../hole-hash.ts';

/** The heartbeat fields that are the same for every recipient. */
type CommonFields = Omit<Heartbeat, 'knowsYou' | 'intervalMs' | 'echo' | 'testimony'>;

/** The rate at which a burst is assumed to travel, bytes a millisecond: 1 Mbit/s. */
const SLOW_BYTES_PER_MS = 125;

/** Sends the heartbeats that are due. */
export function sendHeartbeats(s: ReplicaState): void {
  const due: PeerState[] = [];
  for (const peer of s.peers.values()) {
    if (!peer.isTransportOpen || !isHeartbeatDue(s, peer)) continue;
    due.push(peer);
    peer.announcedMs = intervalTo(s, peer);
    peer.nextHeartbeatAt = nextHeartbeatAt(s, peer, peer.announcedMs);
    peer.lacksOurRole = false;
  }
  // First, because each heartbeat says when the next one is due.
  if (due.length > 0 || s.attempt !== null) keepDeputiesInformed(s);
  let common: CommonFields | null = null;
  for (const peer of due) {
    common ??= describeSelf(s);
    // A verdict precedes the ELECTION that it has caused.
    const queue = peer.nextTestimony?.purpose === 'verdict' ? sendFirst : send;
    queue(s, peer.id, heartbeatTo(s, peer, common));
    if (s.role.kind === 'leading') probeIfSilent(s, peer);
  }
}

/**
 * A burst can block its connections before any round trip shows that. So a heartbeat with a longer interval goes ahead of it, and this
 * peer waits as long for the recipients (T2). The next heartbeat, behind the burst, takes that back.
 */
export function announceBurst(s: ReplicaState): void {
  const { config } = s;
  const recipients = new Set<PeerId>();
  let bytes = 0;
  for (const { to, frame } of s.out.sends) {
    const bodies = messagesIn(frame);
    if (bodies.length > 0) recipients.add(to);
    for (const { body } of bodies) bytes += framedBytes(body);
  }
  const needsMs = Math.ceil(bytes / SLOW_BYTES_PER_MS);
  if (needsMs <= config.heartbeatMs) return;
  // More than the quiet interval, which the recipient would take for idleness (E15).
  const intervalMs = Math.min(quietIntervalMs(config) + needsMs, maxHeartbeatIntervalMs(config));
  let common: CommonFields | null = null;
  for (const id of recipients) {
    const peer = s.peers.get(id);
    if (peer === undefined) continue;
    // A burst does not explain an earlier silence. Otherwise the backlog that a hung leader causes would excuse it for ever longer.
    const allowedMs = peer.detector.hasMissedHeartbeat(s.now)
      ? 0
      : intervalMs * config.floorIntervals;
    if (!peer.delay.trackBurst(s.now, bytes, allowedMs)) continue;
    if (intervalMs <= peer.announcedMs) continue;
    peer.announcedMs = intervalMs;
    // An earlier stamp, so that its echo does not confirm the burst.
    common ??= { ...describeSelf(s), stamp: Math.max(0, s.now - 1) };
    sendFirst(s, id, heartbeatTo(s, peer, common));
  }
}

function heartbeatTo(s: ReplicaState, peer: PeerState, common: CommonFields): Heartbeat {
  const { announcedMs, delay, heartbeat, heartbeatAt } = peer;
  const heldMs = s.now - heartbeatAt + delay.unreadMs;
  const echo = heartbeat === null ? null : { stamp: heartbeat.stamp, heldMs };
  const testimony = takeTestimony(s, peer);
  return { ...common, knowsYou: isKnownVoter(s, peer), intervalMs: announcedMs, echo, testimony };
}

/** Probes a follower that has acknowledged nothing new for one interval, unless entries are still on their way to it (T3). */
function probeIfSilent(s: ReplicaState, peer: PeerState): void {
  if (s.role.kind !== 'leading') return;
  const progress = s.role.progress.get(peer.id);
  if (progress === undefined) return;
  if (progress.matched === peer.matchedBefore && !peer.delay.isInTransit(progress.sentAt))
    sendEmptyAccept(s, s.role, peer.id);
  peer.matchedBefore = progress.matched;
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
  if (returnsToFullRate(s, peer, told)) {
    if (isPlausible) trackGroupActivity(s);
    // The sender now expects the full rate, so it must learn at once that it does not get it.
    if (!hasFullRate(s, peer)) peer.nextHeartbeatAt = s.now;
  }
  // Reply at once: a leaving peer waits for a heartbeat that echoes its announcement (E18).
  if (heartbeat.leaving && !peer.leaving) peer.nextHeartbeatAt = s.now;
  const overdue = overdueLeaderOf(s);
  const links = heartbeat.testimony?.links ?? null;
  if (isOtherWait(peer.heartbeat?.testimony?.links.wait ?? null, links?.wait ?? null))
    markStatusDirty(s);
  if (backlogMs(s, peer) > 0) peer.backlogAt = s.now;
  peer.heartbeat = heartbeat;
  peer.heartbeatAt = s.now;
  if (overdue !== overdueLeaderOf(s)) markStatusDirty(s);
  if (!hasOtherNumbers(s, heartbeat))
    peer.commitIndex = Math.max(peer.commitIndex, heartbeat.commitIndex);
  observeEpochNumber(s, heartbeat.epoch.number);
  // A peer that has stopped hearing this one may take long to suspect it (T14).
  const isStillDeaf = !wasHearing && (links?.lateMs ?? 0) > s.config.heartbeatMs;
  peer.hearsUs = heartbeat.hears.includes(s.self.id) && !isStillDeaf;
  if (wasHearing !== peer.hearsUs) markStatusDirty(s);
  peer.detector.onHeartbeat(s.now, heartbeat.intervalMs);
  if (heartbeat.echo !== null) peer.delay.onEcho(s.now, heartbeat.echo);
  if (s.hasDiverged || peer.diverged) return;
  forgetWinnerThatFollows(s, peer.id, heartbeat);
  if (heartbeat.testimony !== null) onTestimony(s, peer, heartbeat.testimony);
  learnLeader(s, peer, heartbeat);
  if (links !== null && links.missedMs >= deadAfterMs(s)) checkDeadLinks(s);
  offerRun(s, peer);
  extendWaitForWinner(s, peer.id, heartbeat);
  if (isPlausible) followCommitIndex(s, peer, heartbeat);
  else if (isSource(s, peer)) startCatchUp(s, heartbeat.commitIndex);
}

/** Whether the sender's commit index counts other entries than this log's. No tick may rest on it then. */
function hasOtherNumbers(s: ReplicaState, { commitHash, commitIndex }: KeptHeartbeat): boolean {
  if (commitIndex > s.commitIndex) return s.role.kind === 'leading' && commitIndex > s.log.last.seq;
  return hashesDiffer(s.log.hashAt(commitIndex), commitHash);
}

function learnLeader(s: ReplicaState, peer: PeerState, heartbeat: KeptHeartbeat): void {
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
 * its messages would stay pending until it has a direct connection. In a large group so does a voter whose link to a live
 * leader is dead: its turn to campaign may be seconds away (T17).
 */
function maybeFollowThrough(s: ReplicaState, peer: PeerState): void {
  const indirect = leaderThrough(s, peer);
  if (indirect === null || !peer.isConnected) return;
  if (s.role.kind === 'following' || s.role.kind === 'leading') return;
  if (isSelfVoter(s) && !(isLargeGroup(s) && isCutOffFrom(s, indirect.id, peer))) return;
  becomeFollowing(s, indirect);
}

function isCutOffFrom(s: ReplicaState, id: PeerId, witness: PeerState): boolean {
  const leader = s.peers.get(id);
  if (leader === undefined || leader.isConnected) return false;
  if (s.attempt !== null || s.candidacy.winner !== null) return false;
  return hasOutlivedLink(s, leader, witness);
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
