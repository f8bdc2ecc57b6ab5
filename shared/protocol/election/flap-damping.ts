/**
 * A peer that lost the lead lets a lower peer lead for a while, longer each time. Otherwise a flapping highest
 * peer would cost the others two elections a time (E11). A newcomer lets the others lead, too, until they have had time
 * to notice it (E17). candidacy.ts and membership.ts know for how long; here is what the peer does meanwhile.
 */
import { waitsToLead } from '../membership/membership.ts';
import type { PeerState } from '../peers.ts';
import { type State, isListed, leaderThrough } from '../state.ts';
import { becomeFollowing } from '../transitions.ts';
import { type PeerId, compareEpochs } from '../types.ts';

/** True if a connected peer follows, or is, another established leader with an id below `limit`. */
export function hearsOfEstablished(s: State, limit = Infinity): boolean {
  return ledElsewhere(s).some(({ leader }) => leader < limit);
}

/** Connected peers that follow, or are, another established leader than this one, each with that leader. */
function ledElsewhere(s: State): readonly { readonly id: PeerId; readonly leader: PeerId }[] {
  return [...s.peers.values()].flatMap(({ connected, heartbeat, id }) => {
    const leader = heartbeat?.established === true ? heartbeat.leader : null;
    return connected && leader !== null && leader !== s.self.id ? [{ id, leader }] : [];
  });
}

/** This peer takes the lead from nobody now: it lost it a moment ago (E11), or is new in the group (E17). */
export function letsOthersLead(s: State): boolean {
  return s.now < s.standing.yieldUntil || (isListed(s) && waitsToLead(s, s.self.key));
}

/**
 * This peer lets others lead, and a lower peer leads now. Everybody who follows this peer can reach that leader as well.
 */
export function yields(s: State): boolean {
  return letsOthersLead(s) && hearsOfEstablished(s, s.self.id) && !leavesSomebodyAlone(s);
}

/**
 * Somebody follows this provisional leader, or has not heard yet that it has lost its quorum, and hears nobody that
 * has another established leader. If this peer followed that leader at second hand, it could not pass on what such a
 * follower writes.
 */
function leavesSomebodyAlone(s: State): boolean {
  if (s.role.kind !== 'leading-provisionally') return false;
  const ways = new Set(ledElsewhere(s).flatMap(({ id, leader }) => [id, leader]));
  return [...s.peers.values()].some(({ connected, heartbeat }) => {
    if (!connected || heartbeat?.leader !== s.self.id) return false;
    return !heartbeat.hears.some((id) => ways.has(id));
  });
}

/**
 * A peer that yields follows the leader of its peers. It may hear that leader later than it hears them, or not at
 * all.
 */
export function maybeYield(s: State): void {
  if (s.attempt !== null || s.membership.leaving) return;
  if (s.now < s.standing.waitUntil || !yields(s)) return;
  const relayed = leaderBehindPeers(s);
  if (relayed !== null) becomeFollowing(s, relayed);
}

/** The newest established leader that a peer follows and this one does not reach; null without one. */
export function leaderBehindPeers(s: State): PeerState['relayed'] {
  if (s.role.kind === 'following' || s.role.kind === 'leading') return null;
  let newest: PeerState['relayed'] = null;
  for (const peer of s.peers.values()) {
    const relayed = peer.reachable ? leaderThrough(s, peer) : null;
    if (relayed === null) continue;
    if (newest === null || compareEpochs(relayed.epoch, newest.epoch) > 0) newest = relayed;
  }
  return newest;
}
