/**
 * Decides the one state from which the status panel, the header and the leader's badge are worded, and when a new state may replace
 * the shown one. Pure. A state names no cause that the status does not carry.
 */
import { canPostMail } from '../../shared/mailbox/availability.ts';
import {
  isFormerMember,
  isLive,
  type MemberDevice,
  type PeerId,
  type PeerKey,
} from '../../shared/model.ts';
import { hasTypedIds } from '../../shared/names.ts';
import { memberWithId, personKeyOf, selfMemberOf, votesOrAsks } from '../../shared/persons.ts';
import { isQuorumOfEach, type QuorumView, statusQuorumOf } from '../../shared/quorum-view.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

/** Why the leader leads. Each kind with an `id` names a higher id that is online, and says why that device does not lead. */
export type LeadReason =
  /** `highest-voter`: only browsers have a higher id. */
  | { readonly kind: 'highest' | 'highest-voter' }
  /** `until`: the end of its leadership delay, milliseconds since 1970; null if this peer has not seen it join. */
  | { readonly kind: 'new'; readonly id: PeerId; readonly until: number | null }
  /** Its connection has broken that often, and it lets others lead until then. */
  | {
      readonly kind: 'unstable';
      readonly id: PeerId;
      readonly breaks: number;
      readonly until: number;
    }
  /** `unexplained`: the status carries no cause. The device is arriving or quitting. */
  | { readonly kind: 'no-vote' | 'catching-up' | 'cut-off' | 'unexplained'; readonly id: PeerId };

/** Why nothing becomes final, and whose return would change that. */
export interface Wait {
  /**
   * - `absent`: too few voters are connected.
   * - `restored`: this device's vote is held until its witnesses answer.
   * - `held`: enough voters are connected, yet the leader is provisional. So some vote does not count.
   * - `slow`: the same on a slow network, where votes and heartbeats may only be late.
   */
  readonly why: 'absent' | 'restored' | 'held' | 'slow';
  /** Empty if the status does not tell. */
  readonly waitsFor: readonly PeerKey[];
  /** How many of them it takes. */
  readonly needs: 'one' | 'some' | 'all';
}

interface Surroundings {
  /** Null where this peer's own connections don't explain whether there is a quorum. */
  readonly votes: { readonly connected: number; readonly all: number } | null;
  /** No other person is online. */
  readonly isAlone: boolean;
  readonly isSlow: boolean;
}

export type PanelState =
  | {
      readonly kind: 'stopped';
      readonly leader: null;
      readonly why: 'removed' | 'diverged' | 'closed';
    }
  | (Surroundings &
      /** This peer has no history yet, or is catching up. */
      (
        | { readonly kind: 'opening'; readonly leader: PeerId | null }
        /** A text that is written now becomes final. */
        | { readonly kind: 'led'; readonly leader: PeerId; readonly reason: LeadReason }
        /** A quorum is connected, and no election among it has failed. */
        | { readonly kind: 'electing'; readonly leader: null }
        /** The leader, if there is one, is provisional. */
        | ({ readonly kind: 'waiting'; readonly leader: PeerId | null } & Wait)
        /**
         * This peer has no quorum, and gets mail. It can't tell whether the others have one, except by the numbers that mail has brought at
         * `numberedAt`. Its own provisional leader would only mislead.
         */
        | ({
            readonly kind: 'mailed';
            readonly leader: null;
            readonly numberedAt: number | null;
          } & Wait)
      ));

/** A peer's commit index is known from its last heartbeat, so a smaller lag than this says nothing. */
const BEHIND_ENTRIES = 1_000;

export function panelStateOf(status: PeerStatus): PanelState {
  const why = stopOf(status);
  if (why !== null) return { kind: 'stopped', leader: null, why };
  const { established, leader, progress } = status;
  const quorum = statusQuorumOf(status);
  const online = onlineDevicesOf(status);
  const isAlone = online.every((device) => personKeyOf(device) === personKeyOf(status));
  const around = { votes: null, isAlone, isSlow: status.isNetworkSlow === true };
  const votes = { connected: quorum.connected.length, all: quorum.voters.length };
  if (votes.all === 0 || (progress !== null && progress.at < progress.target))
    return { ...around, kind: 'opening', leader: established ? leader : null };
  const withQuorum = { ...around, votes: quorum.isQuorum ? votes : null };
  // A follower need not be connected to the other voters of its leader's quorum.
  if (established && leader !== null && (quorum.isQuorum || leader !== status.id))
    return { ...withQuorum, kind: 'led', leader, reason: reasonOf(status, leader, online) };
  const wait = waitOf(status, quorum);
  if (wait === null) return { ...withQuorum, kind: 'electing', leader: null };
  const explains = !isQuorumOfEach(quorum.connected, quorum.voterSets);
  const numberedAt = status.mailbox?.numberedAt ?? null;
  // Among phones a computer may have no vote, and then never gives a number.
  const isLedByVoter = leader === null || quorum.voters.includes(leader);
  const isByMail = isAlone || numberedAt !== null || !isLedByVoter;
  if (wait.why === 'absent' && canPostMail(status) && isByMail)
    return { ...around, ...wait, kind: 'mailed', leader: null, numberedAt };
  return { ...around, ...wait, kind: 'waiting', leader, votes: explains ? votes : null };
}

function stopOf(status: PeerStatus): 'removed' | 'diverged' | 'closed' | null {
  if (selfMemberOf(status)?.excluded === true) return 'removed';
  if (status.diverged) return 'diverged';
  // A peer that has closed its connections reports the role of a joining one, but knows its voters.
  const isDisconnected = status.role === 'joining' && status.voterSets.length > 0;
  return isDisconnected || status.closed !== undefined ? 'closed' : null;
}

/** The current members' devices that are online, this one included, by ascending id. */
export function onlineDevicesOf(status: PeerStatus): readonly MemberDevice[] {
  const peers = new Map(status.peers.map((peer) => [peer.id, peer]));
  const leader = leaderKeyOf(status);
  const isBrowser = selfMemberOf(status)?.learner === true;
  return status.members.filter((device) => {
    if (isFormerMember(device)) return false;
    const peer = peers.get(device.id);
    // Other peers refuse a diverged peer, but are online nonetheless.
    const isHeard = peer?.key === device.key && (status.diverged ? peer.connected : isLive(peer));
    // The leader may be reachable only through another peer.
    const isLeader = device.key === leader;
    // A browser connects to few members, so presence between it and the rest is known only indirectly.
    const isHeardOf = device.isHeardOnlyByOthers === true && (isBrowser || device.learner === true);
    return device.key === status.key || isHeard || isLeader || isHeardOf;
  });
}

/** Two devices may claim one id. */
function leaderKeyOf(status: PeerStatus): PeerKey | undefined {
  const { id, leader, peers } = status;
  if (leader === null || leader === id) return undefined;
  return (
    peers.find((peer) => peer.id === leader && peer.connected) ?? memberWithId(status, leader)
  )?.key;
}

function reasonOf(status: PeerStatus, leader: PeerId, online: readonly MemberDevice[]): LeadReason {
  const { commit, leadWait, peers, takeover } = status;
  const higher = online.filter(({ id }) => id > leader);
  const rival = higher.findLast(votesOrAsks);
  if (rival === undefined) return { kind: higher.length === 0 ? 'highest' : 'highest-voter' };
  const wait = leadWait?.id === rival.id ? leadWait : undefined;
  if (wait?.cause === 'unstable')
    return { kind: wait.cause, id: wait.id, breaks: wait.breaks, until: wait.until };
  if (wait !== undefined && wait.cause !== 'new') return { kind: wait.cause, id: wait.id };
  // Without a time, this peer has not seen the voter join: it may have been a member for years.
  if (typeof takeover?.at === 'number') return { kind: 'new', id: takeover.id, until: takeover.at };
  const { id, voter } = rival;
  if (wait !== undefined) return { kind: 'new', id, until: null };
  const reached = peers.find((peer) => peer.id === id)?.commit ?? commit;
  if (reached > 0 && reached < commit - BEHIND_ENTRIES) return { kind: 'catching-up', id };
  return { kind: voter ? 'unexplained' : 'no-vote', id };
}

/** For a peer without an established leader. Null while an election is under way. */
function waitOf(status: PeerStatus, quorum: QuorumView): Wait | null {
  const { awaited = [], leader, members } = status;
  const { absent, anyOneOf, couldHelp } = quorum;
  const waitFor = (why: Wait['why'], ids: readonly PeerId[], needs: Wait['needs']): Wait => {
    const devices = members.filter((device) => ids.includes(device.id) && !isFormerMember(device));
    return { why, needs, waitsFor: devices.map(({ key }) => key) };
  };
  if (status.synchronising) return null;
  // With typed ids a restored voter still votes, and only is no quorum by itself.
  if (awaited.length > 0 && (!hasTypedIds(status) || absent.length === 0))
    return { why: 'restored', waitsFor: awaited, needs: 'all' };
  if (anyOneOf.length > 0) return waitFor('absent', anyOneOf, 'one');
  if (!quorum.isQuorum) return waitFor('absent', couldHelp, 'some');
  if (leader === null) return null;
  const silentLeader = absent.filter((id) => id === leader);
  return status.isNetworkSlow
    ? waitFor('slow', silentLeader, 'one')
    : waitFor('held', absent, 'some');
}

/** How long a state must last to be worth reading, milliseconds. */
const READABLE_MS = 1_000;
/** On a slow network, voters fall silent and return for seconds on end. */
const READABLE_WHILE_SLOW_MS = 5_000;

/**
 * How long `shown` stays once the state differs from it, milliseconds. The time runs from the first difference, and then the latest
 * state shows (`useDelayedValue`), so states that alternate can't keep an outdated one on screen.
 */
export function healthDisplayDelay(next: PanelState | null, shown: PanelState | null): number {
  if (next === null || next.kind === 'stopped' || shown?.kind === 'stopped') return 0;
  // At the start, the connections to the other peers are still being made.
  if (shown === null) return next.kind === 'waiting' || next.kind === 'mailed' ? READABLE_MS : 0;
  if (JSON.stringify(next) === JSON.stringify(shown)) return 0;
  if (next.kind === shown.kind ? next.kind === 'opening' : next.kind === 'electing') return 0;
  if (
    next.kind === 'led' &&
    (shown.kind !== 'led' || shown.leader !== next.leader || shown.isAlone)
  )
    // A higher device that is just quitting or returning is about to change the result, or its reason.
    return 'id' in next.reason ? READABLE_MS : 0;
  return next.isSlow || shown.isSlow ? READABLE_WHILE_SLOW_MS : READABLE_MS;
}
