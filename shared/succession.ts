/**
 * Where a group's vote may go: who gets one, whom a leaving sole voter names, when a group has stalled, and who may then take over.
 * stance.ts decides what a peer does unasked. Nothing here forks: time leads only to an offer.
 */
import {
  APP_FOUNDER_ID,
  isCurrentMember,
  isFormerMember,
  isLive,
  type MemberDevice,
  type PeerKey,
  type ReplicaStatus,
} from './model.ts';
import { personKeyOf, selfMemberOf, votesOrAsks } from './persons.ts';
import { isQuorumOfEach, statusQuorumOf } from './quorum-view.ts';
import type { PeerStatus, SuccessionStatus } from './status/peer.ts';
import { DAY_MS } from './util/durations.ts';

/** Absence after which a voter may never return. */
export const STALLED_AFTER_MS = 7 * DAY_MS;

/** Absence of all admins after which any member may take over. */
export const ADMINS_GONE_AFTER_MS = 30 * DAY_MS;

/** With typed ids and the mailbox, weeks without a quorum are normal. */
const QUORUM_LOST_AFTER_MS = 14 * DAY_MS;

type Electorate = Pick<ReplicaStatus, 'members' | 'voterSets'>;

function votersOf({ members, voterSets }: Electorate): readonly MemberDevice[] {
  const ids = new Set(voterSets.flat());
  const newest = new Set(voterSets.at(-1));
  return members.filter(({ id, voter }) => voter || (ids.has(id) && !newest.has(id)));
}

function isQuorumAmong(status: Electorate, counts: (voter: MemberDevice) => boolean): boolean {
  const ids = votersOf(status).flatMap((voter) => (counts(voter) ? voter.id : []));
  return isQuorumOfEach(ids, status.voterSets);
}

/** The voter that is a quorum by itself: the only one, or the higher of two. */
export function soleVoterOf(status: Electorate): PeerKey | null {
  return votersOf(status).find(({ id }) => isQuorumOfEach([id], status.voterSets))?.key ?? null;
}

/** A direct chat has no admin, so there both persons count as one. */
function actsAsAdmin({ direct }: Pick<PeerStatus, 'direct'>, { admin }: MemberDevice): boolean {
  return admin === true || direct !== undefined;
}

/**
 * Whether a computer may become a voter. Where most other members use browsers and the mailbox, it would soon be the only one, so it must
 * be an admin's or an always-on peer, whose id is above the founder's.
 */
export function mayGetVote(status: PeerStatus, key: PeerKey): boolean {
  const asker = status.members.find((member) => member.key === key);
  if (status.mailbox === undefined || asker === undefined) return true;
  if (asker.voter || asker.id > APP_FOUNDER_ID || actsAsAdmin(status, asker)) return true;
  const others = status.members.filter((member) => member !== asker && isCurrentMember(member));
  return 2 * others.filter(({ learner }) => learner === true).length <= others.length;
}

export interface Observations {
  /** Milliseconds since 1970. */
  readonly now: number;
  /** When a device was last known to be running, on the same clock. */
  readonly activeAt: (device: PeerKey) => number;
}

interface Departure {
  /** The user's other devices remain members. */
  readonly personStays: boolean;
  /** When a device's person was made admin. The leaver may just have named a person whom the app has not heard from for long. */
  readonly appointedAt: (device: PeerKey) => number;
}

/** The device to which a leaving sole voter hands over; null if nobody stays. */
export function successorOf(
  status: PeerStatus,
  observed: Observations,
  { appointedAt, personStays }: Departure,
): PeerKey | null {
  const isOwn = (device: MemberDevice): boolean => personKeyOf(device) === personKeyOf(status);
  // The most important first.
  const merits: readonly ((device: MemberDevice) => boolean | number)[] = [
    (device) =>
      Math.min(silenceOf(status, observed, device), observed.now - appointedAt(device.key)) <
      ADMINS_GONE_AFTER_MS,
    (device) => actsAsAdmin(status, device),
    (device) => silenceOf(status, observed, device) < STALLED_AFTER_MS,
    isOwn,
    (device) => device.learner !== true && votesOrAsks(device),
    (device) => -silenceOf(status, observed, device),
  ];
  const [best] = status.members
    .filter((device) => device.key !== status.key && isCurrentMember(device))
    .filter((device) => personStays || !isOwn(device))
    .sort((a, b) => merits.reduce((by, merit) => by || Number(merit(b)) - Number(merit(a)), 0));
  return best?.key ?? null;
}

/** For how long a device has not been heard from, by a connection or by mail. */
function silenceOf(
  status: PeerStatus,
  { activeAt, now }: Observations,
  { isHeardOnlyByOthers, key }: MemberDevice,
): number {
  const isConnected = status.peers.some((peer) => peer.key === key && isLive(peer));
  if (key === status.key || isConnected || isHeardOnlyByOthers === true) return 0;
  return now - Math.max(activeAt(key), status.succession?.activeAt[key] ?? 0);
}

/** Why nothing becomes final, or nobody can act as an admin. */
export interface Stall {
  /**
   * - `voters-gone`: the voters that are still members can't form a quorum.
   * - `voters-silent`: a record has waited for a week, in which the needed voters were not heard from.
   * - `voters-apart`: it has waited although they are active. They have to meet, or a sole voter waits for the confirmation of its log.
   * - `no-quorum`: with typed ids, the voters have been away for long.
   * - `admins-silent`: no admin has been heard from for a month, although the group has talked.
   */
  readonly kind: 'voters-gone' | 'voters-silent' | 'voters-apart' | 'no-quorum' | 'admins-silent';
  /** The voters that a takeover would leave out, or the silent admins. */
  readonly missing: readonly PeerKey[];
  /** Whether this device's user may take over, and whether that makes them an admin. */
  readonly takeover: 'denied' | 'allowed' | 'makes-admin';
}

/** Null for a healthy group, and while this peer can't tell. */
export function stallOf(status: PeerStatus, observed: Observations): Stall | null {
  const { diverged, established, progress, succession, voterSets } = status;
  const self = selfMemberOf(status);
  if (diverged || progress !== null) return null;
  if (voterSets.length === 0 && status.commit === 0) return null;
  if (self === null || isFormerMember(self)) return null;
  const { absent } = statusQuorumOf(status);
  const voters = votersOf(status).filter(({ id }) => absent.includes(id));
  const missing = voters.map(({ key }) => key);
  if (succession === undefined) {
    const kind = established ? null : stallWithTypedIds(status, observed, voters);
    return kind && { kind, missing, takeover: 'allowed' };
  }
  // An old copy waits for its attesters, and says so.
  if (!succession.isInformed || status.stale === true) return null;
  const kind = established ? null : stallKindOf(status, observed, succession);
  // The voters are here, and wait for the confirmation of their logs.
  if (kind === 'voters-apart' && missing.length === 0 && soleVoterOf(status) !== status.key)
    return null;
  if (actsAsAdmin(status, self)) return kind && { kind, missing, takeover: 'allowed' };
  const admins = status.members.filter((each) => each.admin === true && !isFormerMember(each));
  const silenceMs = Math.min(...admins.map((admin) => silenceOf(status, observed, admin)));
  const takeover = silenceMs < ADMINS_GONE_AFTER_MS ? 'denied' : 'makes-admin';
  if (kind !== null) return { kind, missing, takeover };
  // In a group that has been silent as a whole, the admins get a week to notice that it talks again.
  const hasMissedTalk = (succession.talkedAt ?? 0) > Math.max(0, observed.now - silenceMs);
  return takeover === 'makes-admin' && hasMissedTalk && succession.successor === undefined
    ? { kind: 'admins-silent', missing: admins.map(({ key }) => key), takeover }
    : null;
}

function stallKindOf(
  status: PeerStatus,
  observed: Observations,
  { successor, waitingSince = Infinity }: SuccessionStatus,
): Stall['kind'] | null {
  // This peer has followed a fork whose first entry has not arrived. A restore of its author may have erased the only copy.
  if (status.voterSets.length === 0)
    return observed.now - waitingSince < STALLED_AFTER_MS ? null : 'voters-silent';
  if (successor !== undefined) {
    const isMember = status.members.some(
      (member) => member.key === successor.key && !isFormerMember(member),
    );
    return isMember && Math.abs(observed.now - successor.namedAt) < STALLED_AFTER_MS
      ? null
      : 'voters-gone';
  }
  if (!isQuorumAmong(status, (voter) => !isFormerMember(voter))) return 'voters-gone';
  if (observed.now - waitingSince < STALLED_AFTER_MS) return null;
  const isActive = (voter: MemberDevice): boolean =>
    !isFormerMember(voter) && silenceOf(status, observed, voter) < STALLED_AFTER_MS;
  return isQuorumAmong(status, isActive) ? 'voters-apart' : 'voters-silent';
}

function stallWithTypedIds(
  status: PeerStatus,
  observed: Observations,
  absent: readonly MemberDevice[],
): Stall['kind'] | null {
  if (status.voterSets.length === 0) return isForkLost(status, observed) ? 'voters-silent' : null;
  if (absent.length === 0) return null;
  if (statusQuorumOf(status).isQuorum) {
    // A sole voter that doesn't lead is in doubt, and former members can't answer it.
    const isUnanswered = soleVoterOf(status) === status.key && absent.every(isFormerMember);
    return isUnanswered ? 'voters-gone' : null;
  }
  const isOwnRetired = (voter: MemberDevice): boolean =>
    voter.retired === true && personKeyOf(voter) === personKeyOf(status);
  if (absent.some(isOwnRetired) && !isQuorumAmong(status, (voter) => !isOwnRetired(voter)))
    return 'voters-gone';
  const { mailbox } = status;
  const isLost =
    mailbox?.state === 'on'
      ? observed.now - (mailbox.withoutQuorumSince ?? Infinity) >= QUORUM_LOST_AFTER_MS
      : absent.every((voter) => silenceOf(status, observed, voter) >= STALLED_AFTER_MS);
  return isLost ? 'no-quorum' : null;
}

/** Whether no member can supply the first entry of the fork that this peer has followed: each is connected and lacks it, or is long gone, or a repair may avoid it. */
function isForkLost(status: PeerStatus, observed: Observations): boolean {
  const others = status.members.filter((each) => each.key !== status.key && isCurrentMember(each));
  // A peer that has just restarted has met nobody yet.
  const mayAvoid = status.isRepaired === true && status.peers.some(isLive);
  return others.every((member) => {
    const peer = status.peers.find((each) => each.key === member.key && isLive(each));
    return peer === undefined
      ? mayAvoid || silenceOf(status, observed, member) >= STALLED_AFTER_MS
      : peer.commit > 0 && peer.commit <= status.commit;
  });
}
