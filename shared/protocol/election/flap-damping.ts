/**
 * Flap damping: a peer that lost leadership yields to a lower leader for an exponentially growing time, because a
 * flapping highest peer would otherwise cause two elections per flap (E11). Each further break of its connection
 * starts that time again (E26). A new voter also yields until the members have had time to notice it (E17).
 * candidacy.ts and membership.ts hold the timers; this file decides what the peer
 * does meanwhile.
 */
import { learnerWithId } from '../membership/learners.ts';
import { isNewerThan, waitsToLead } from '../membership/membership.ts';
import { isLargeGroup } from '../pace.ts';
import type { PeerState } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import {
  type ReplicaState,
  activeVoterIds,
  isOutvoted,
  isSelfVoter,
  leaderThrough,
} from '../state.ts';
import { becomeFollowing } from '../transitions.ts';
import { type PeerId, compareEpochs } from '../types.ts';
import { recentBreaks, trackBreak, trackCutOff, trackWait } from './candidacy.ts';
import { isOtherWait, ownWait } from './lead-wait.ts';
import { deadAfterMs, missedMs } from './links.ts';

/** Links that have been dead for longer than this multiple of the limit say nothing about a new break. */
const RECENT_LIMITS = 5;

/** A peer that has lost the lead watches its connection, also as a follower (E26). */
export function watchUplink(s: ReplicaState): void {
  trackCutOff(s, recentBreaks(s) > 0 && isCutOff(s));
  const wait = ownWait(s);
  if (isOtherWait(s.candidacy.announcedWait, wait)) trackWait(s, wait);
}

/** A pause of the process costs a leader the lead like a break of its connection. */
export function trackPause(s: ReplicaState): void {
  if (recentBreaks(s) > 0) trackBreak(s);
}

/**
 * This peer's working links are no quorum, or those to the leader and to another voter have just failed together: a large group's sparse
 * heartbeats show no more of a short stall. Half the limit counts, so that no stall that could cost the lead goes unnoticed.
 */
function isCutOff(s: ReplicaState): boolean {
  const voterSets = activeVoterIds(s);
  const limitMs = deadAfterMs(s);
  const deadMsOf = (id: PeerId): number => {
    const peer = s.peers.get(id);
    // A peer that has exited says nothing about this one's uplink.
    if (peer === undefined || peer.leaving || peer.refusedAt >= peer.detector.lastByteAt) return 0;
    return peer.isConnected ? missedMs(s, peer) : Infinity;
  };
  const works = ({ id }: { readonly id: PeerId }): boolean => deadMsOf(id) < limitMs / 2;
  if (!voterSets.every((voters) => isQuorum(voters, works))) return true;
  const hasJustFailed = (voter: { readonly id: PeerId }): boolean =>
    !works(voter) && deadMsOf(voter.id) < RECENT_LIMITS * limitMs;
  const failed = voterSets.at(-1)?.filter(hasJustFailed) ?? [];
  return failed.length > 1 && failed.some(({ id }) => id === s.epoch.leader);
}

/** True if a connected peer follows, or is, another established leader with an id below `limit`. */
export function hearsOfEstablished(s: ReplicaState, limit = Infinity): boolean {
  return peersWithOtherLeader(s).some(({ leader }) => leader < limit);
}

/** The connected peers that are, or directly follow, an established leader other than this peer; each with that leader. */
function peersWithOtherLeader(
  s: ReplicaState,
): readonly { readonly id: PeerId; readonly leader: PeerId }[] {
  return [...s.peers.values()].flatMap(({ isConnected, heartbeat, id }) => {
    const leader = heartbeat?.established === true ? heartbeat.leader : null;
    if (!isConnected || leader === null || leader === s.self.id) return [];
    return isOutvoted(s, leader, heartbeat?.epoch) ? [] : [{ id, leader }];
  });
}

/** This peer must not displace a leader now: it recently lost leadership (E11) or is a new voter (E17). */
export function letsOthersLead(s: ReplicaState): boolean {
  return s.now < s.candidacy.yieldUntil || (isSelfVoter(s) && waitsToLead(s, s.self.key));
}

/** A crowd is joining, and the leader hears a higher peer: a takeover by this one would only precede another (T5). */
export function expectsHigherLeader(s: ReplicaState, leader: PeerId): boolean {
  if (!isLargeGroup(s) || !isNewerThan(s, s.self.key, s.config.yieldMaxMs)) return false;
  const heard = s.peers.get(leader)?.heartbeat?.hears ?? [];
  return heard.some((id) => id > s.self.id && learnerWithId(s, id) === null);
}

/** True if this peer should not challenge a lower leader. All its followers must be able to reach that leader. */
export function yields(s: ReplicaState): boolean {
  return letsOthersLead(s) && hearsOfEstablished(s, s.self.id) && !wouldStrandFollower(s);
}

/**
 * True if a follower of this provisional leader (or one unaware that it lost its quorum) reaches no peer that has
 * another established leader. If this peer followed that leader indirectly, it could not forward that follower's
 * messages.
 */
function wouldStrandFollower(s: ReplicaState): boolean {
  if (s.role.kind !== 'leading-provisionally') return false;
  const routesToLeader = new Set(peersWithOtherLeader(s).flatMap(({ id, leader }) => [id, leader]));
  return [...s.peers.values()].some(({ isConnected, heartbeat }) => {
    if (!isConnected || heartbeat?.leader !== s.self.id) return false;
    return !heartbeat.hears.some((id) => routesToLeader.has(id));
  });
}

/** A yielding peer follows its peers' leader indirectly: it may reach that leader later than them, or never. */
export function maybeYield(s: ReplicaState): void {
  if (s.attempt !== null || s.membership.leaving) return;
  if (s.now < s.candidacy.waitUntil || !yields(s)) return;
  const indirect = indirectLeader(s);
  if (indirect !== null) becomeFollowing(s, indirect);
}

/** The established leader with the highest epoch that can be followed through another peer; null if there is none. */
export function indirectLeader(s: ReplicaState): PeerState['followedLeader'] {
  if (s.role.kind === 'following' || s.role.kind === 'leading') return null;
  let newest: PeerState['followedLeader'] = null;
  for (const peer of s.peers.values()) {
    const indirect = peer.isConnectedAndOpen ? leaderThrough(s, peer) : null;
    if (indirect === null) continue;
    if (newest === null || compareEpochs(indirect.epoch, newest.epoch) > 0) newest = indirect;
  }
  return newest;
}
