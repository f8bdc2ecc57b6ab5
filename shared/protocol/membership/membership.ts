/**
 * Reconfiguration of the voter set: founding, joining, eviction and renaming (leaving is in graceful-leave.ts).
 *
 * Every change is a `voters` entry with the full new set; queued changes share one entry. At most one such entry is
 * uncommitted, and only after the epoch's `leader` entry is final. A voter set is never empty, and a leader never
 * removes itself. Joins are limited so that the connected old voters are a quorum of the new set (E8).
 */
import { type PeerInfo, VOTERS_MAX } from '../../model.ts';
import { leadWaitMs } from '../config.ts';
import type { Join, JoinRefused } from '../frames.ts';
import { disconnect, emit, markAddressesDirty, markStatusDirty, send } from '../output.ts';
import { type PeerState, sendHeartbeatsSoon } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import { appendAsLeader } from '../replication/append.ts';
import type { Leading } from '../roles.ts';
import {
  activeVoterSets,
  entryId,
  hasKeyOf,
  isConnected,
  isInVoterSet,
  isSelfVoter,
  newestVoterSet,
  type ReplicaState,
  wallTimeOf,
} from '../state.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
  type UnhashedEntry,
  type VoterSet,
  compareEpochs,
} from '../types.ts';
import { encodeVoters } from '../wire/codec.ts';
import { writable } from '../writable.ts';
import { keyBoundTo } from './known-peers.ts';
import { learnerWithId } from './learners.ts';

/**
 * Leaves and evictions never shrink a voter set of at least this size below it. Any two of the last three can commit,
 * whereas a set of one depends on one particular computer. Only former members are removed regardless.
 */
export const VOTERS_KEPT = 3;

/** Interval at which a JOIN or LEAVE is repeated until the change is final, milliseconds. */
const ASK_AGAIN_MS = 500;

/** Reconfiguration state. Only this file and graceful-leave.ts change it. */
export interface MembershipState {
  // Leader only: input for the next voter set.
  /** Peers that asked to become voters, or to update their name. */
  readonly joins: Map<PeerId, PeerInfo>;
  /** Peers that asked to be removed from the voter set. */
  readonly leaves: Set<PeerId>;
  /** Voters that no connected voter hears, and since when. */
  readonly unheardSince: Map<PeerId, number>;
  /** How often each peer was evicted; a graceful leave does not count. */
  readonly evictions: Map<PeerId, number>;
  /** Members that have left the group or were removed. */
  former: ReadonlySet<PeerKey>;
  /** When this process first saw each key in a final voter set. Voters that it knew before are not new voters. */
  readonly voterSince: Map<PeerKey, number>;
  /** When this process last resumed after a pause. */
  awakeSince: number;

  // This peer's own join and leave.
  /** A final voter set has bound this peer's id to its key. */
  isBound: boolean;
  /** When this peer last sent JOIN to the current leader; null if it has not. */
  joinAskedAt: number | null;
  /** This process has sent a JOIN: some leader may act on it, even much later. */
  askedToJoin: boolean;
  /** A graceful leave is in progress, since `leavingSince`. */
  leaving: boolean;
  leavingSince: number;
  /** When this peer last sent LEAVE to the current leader; null if it has not. */
  leaveAskedAt: number | null;
  /** The final voter set that has dropped this leaving peer; null until there is one. */
  droppedBy: VoterSet | null;
  /** The leave is complete, and the host has been notified. */
  hasLeft: boolean;
  /** Seq, epoch and time of the entry by which this process, as sole voter, added a second one. */
  revertible: { readonly seq: Seq; readonly epoch: Epoch; readonly at: number } | null;
}

/** Entry 1 of a new group: its only member is its founder. */
export function foundGroup(self: PeerInfo, options: FirstEntryOptions): Entry {
  return createForkEntry(self, { ...options, seq: 1, number: 0 });
}

/** Parameters of a group's first `voters` entry. */
interface FirstEntryOptions {
  readonly id: MessageId;
  readonly sentAt: number;
  readonly chainHash: ChainHash;
  /** The chain hash before the entry. */
  readonly groupHash: Uint8Array;
}

/** The first entry of a fork: a voter set that holds only its author. */
export function createForkEntry(
  self: PeerInfo,
  options: FirstEntryOptions & { readonly seq: Seq; readonly number: number },
): Entry {
  const unhashed: UnhashedEntry = {
    seq: options.seq,
    epoch: { number: options.number, leader: self.id },
    kind: 'voters',
    id: options.id,
    author: self.key,
    after: null,
    sentAt: options.sentAt,
    body: encodeVoters([withoutAddress(self)]),
  };
  return { ...unhashed, hash: options.chainHash(options.groupHash, unhashed) };
}

/** The log holds no addresses: every later member could read in it where the others have been. */
function withoutAddress(member: PeerInfo): PeerInfo {
  return { ...member, address: '' };
}

/** True if the id is free or bound to this key. */
export function mayUseId(s: ReplicaState, who: Pick<PeerInfo, 'id' | 'key'>): boolean {
  if (who.id === s.self.id) return who.key === s.self.key;
  const holder = keyBoundTo(s.knownPeers, who.id);
  return (holder ?? learnerWithId(s, who.id) ?? who.key) === who.key;
}

/** JOIN: a request to become a voter, or to update a voter's name. */
export function onJoin(s: ReplicaState, from: PeerState, { member }: Join): void {
  if (s.role.kind !== 'leading') return;
  if (member.id !== from.id || member.key !== from.key) return;
  if (!mayUseId(s, member)) {
    send(s, from.id, { kind: 'join-refused', code: 'ID_TAKEN' });
    disconnect(s, from.id, 'ID_TAKEN');
    return;
  }
  (s.membership as MembershipState).joins.set(member.id, member);
}

/** JOIN-REFUSED: accepted only from the current leader, after this peer has sent a JOIN. */
export function onJoinRefused(s: ReplicaState, from: PeerId, { code }: JoinRefused): void {
  const { role } = s;
  const isAsked = role.kind === 'following' && role.leader === from && s.membership.askedToJoin;
  if (isAsked) emit(s, { kind: 'join-refused', code });
}

/** LEAVE: queues the sender's removal for the next `voters` entry. */
export function onLeave(s: ReplicaState, from: PeerState): void {
  const voterSet = newestVoterSet(s);
  if (s.role.kind !== 'leading' || voterSet === null || !isInVoterSet(voterSet.voters, from))
    return;
  (s.membership as MembershipState).leaves.add(from.id);
}

/** Sets the members that left the group or were removed. They are neither dialled nor kept as voters. */
export function onFormer(s: ReplicaState, keys: ReadonlySet<PeerKey>): void {
  (s.membership as MembershipState).former = keys;
  markAddressesDirty(s);
  markStatusDirty(s);
}

/** True if none of `who` has a vote, or if the voters other than `who` and the former members still form a quorum. */
export function canDecideWithout(s: ReplicaState, who: readonly PeerKey[]): boolean {
  const { former } = s.membership;
  const remains = ({ key }: PeerInfo): boolean => !who.includes(key) && !former.has(key);
  const voterSets = activeVoterSets(s);
  const hasVote = voterSets.some(({ voters }) => voters.some(({ key }) => who.includes(key)));
  return (
    voterSets.length > 0 && (!hasVote || voterSets.every(({ voters }) => isQuorum(voters, remains)))
  );
}

/** Drops the queued JOIN and LEAVE of a restarted peer: they came from its previous process. */
export function dropMembershipRequestsOf(s: ReplicaState, id: PeerId): void {
  const { joins, leaves } = s.membership as MembershipState;
  joins.delete(id);
  leaves.delete(id);
}

/** Drops all queued requests. A peer that still wants to join or leave repeats its request. */
export function dropMembershipRequests(s: ReplicaState): void {
  const { joins, leaves } = s.membership as MembershipState;
  joins.clear();
  leaves.clear();
}

/** Resets the eviction timers. */
export function resetEvictionTimers(s: ReplicaState): void {
  (s.membership as MembershipState).unheardSince.clear();
}

/**
 * Discards what a pause of this process has made unreliable (E12). A peer that asked to join may have left meanwhile,
 * and a voter set that includes it could block. If it is still there, it asks again.
 */
export function resetMembershipAfterPause(s: ReplicaState): void {
  (s.membership as MembershipState).awakeSince = s.now;
  resetEvictionTimers(s);
  dropMembershipRequests(s);
}

/** The leader appends the queued changes as one `voters` entry, as soon as the rules allow it. */
export function maybeReconfigure(s: ReplicaState, role: Leading): void {
  const voterSet = newestVoterSet(s);
  if (voterSet === null) return;
  trackUnheard(s, voterSet.voters);
  if (voterSet.seq > s.commitIndex || role.leaderSeq > s.commitIndex) return;
  const { joins, leaves } = s.membership;
  const mayChange =
    joins.size > 0 ||
    leaves.size > 0 ||
    voterSet.voters.some(
      (voter) =>
        hasLeftOrTimedOut(s, voter.id) || isFormerOrRenumbered(s, voter) || hasResigned(s, voter),
    );
  if (!mayChange && isSelfCurrent(s, voterSet.voters)) return;
  const members = nextVoters(s, role, voterSet.voters);
  if (members === null) return;
  appendAsLeader(s, role, {
    kind: 'voters',
    id: entryId(s),
    author: s.self.key,
    after: null,
    sentAt: wallTimeOf(s),
    body: encodeVoters(members.map(withoutAddress)),
  });
  if (voterSet.voters.length === 1) {
    (s.membership as MembershipState).revertible = {
      seq: s.log.last.seq,
      epoch: role.epoch,
      at: s.now,
    };
  }
  markStatusDirty(s);
}

/**
 * The entry by which a sole voter added a second one, if it can be rolled back: the second voter is gone and the entry
 * was never final (E14). Null if there is no such entry, or if it may be final.
 */
export function revertibleVoterSet(s: ReplicaState): VoterSet | null {
  const [before, newest] = activeVoterSets(s);
  if (newest === undefined || before?.voters.length !== 1 || !isInVoterSet(before.voters, s.self)) {
    return null;
  }
  return hasVoterChangedId(s, newest) || staysAway(s, newest) ? newest : null;
}

/**
 * The second voter is connected under another id. A peer keeps its id once it has stored a voter set that includes it,
 * so this one had not stored the set, and its new id has no vote in it.
 */
function hasVoterChangedId({ peers }: ReplicaState, { voters }: VoterSet): boolean {
  return voters.some(({ id, key }) => {
    const before = peers.get(id);
    const metBefore = before?.key === key ? before.metAt : -Infinity;
    return [...peers.values()].some(
      (peer) => peer.key === key && peer.id !== id && peer.isConnected && peer.metAt > metBefore,
    );
  });
}

/**
 * The second voter has been absent for the eviction timeout. This process wrote the entry and has promised no other
 * candidate since, so only this process could have committed it, and it has not.
 */
function staysAway(s: ReplicaState, { seq }: VoterSet): boolean {
  const { revertible } = s.membership;
  if (revertible?.seq !== seq || compareEpochs(s.promisedOther, revertible.epoch) > 0) return false;
  return s.now - revertible.at >= s.config.evictAfterMs;
}

function isSelfCurrent(s: ReplicaState, members: readonly PeerInfo[]): boolean {
  const own = members.find(({ id }) => id === s.self.id);
  return own === undefined || own.name === s.self.name;
}

/** The voter set with the queued changes applied; null if it is unchanged. */
function nextVoters(
  s: ReplicaState,
  role: Leading,
  old: readonly PeerInfo[],
): readonly PeerInfo[] | null {
  const { joins, leaves } = s.membership as MembershipState;
  // A JOIN may predate the voter set that bound its id to another key.
  for (const member of joins.values()) if (!mayUseId(s, member)) joins.delete(member.id);
  const joining = [...joins.values()].filter(
    (member) => isFree(s, old, member.id) && isReadyToJoin(s, role, member),
  );
  // A leading learner adds only the one voter that will replace it (L7).
  const next = withJoiningPeers(s, old, s.isLearner && old.length > 1 ? [] : joining);
  for (const { id, key } of old) if (!isInVoterSet(next, { id, key })) trackGone(s, id);
  for (const { id } of [...old, ...next]) joins.delete(id);
  leaves.clear();
  return sameMembers(next, old) ? null : next;
}

/** True if no voter has this id, or only an absent voter that a joining peer can replace. */
function isFree(s: ReplicaState, old: readonly PeerInfo[], id: PeerId): boolean {
  const voter = old.find((member) => member.id === id);
  return voter === undefined || (!hasKeyOf(s, voter) && hasLeftOrTimedOut(s, id));
}

/** The old voter set plus as many joining peers as its quorum allows, minus the removable voters. */
function withJoiningPeers(
  s: ReplicaState,
  old: readonly PeerInfo[],
  joining: readonly PeerInfo[],
): readonly PeerInfo[] {
  for (let count = joining.length; ; count--) {
    const added = joining.slice(0, count);
    const gone = votersToRemove(s, old, added);
    const staying = old
      .filter(({ id }) => !gone.has(id))
      .map((voter) => withCurrentDetails(s, voter));
    if (count === 0) return staying;
    const next = sorted([...staying, ...added]);
    if (next.length <= VOTERS_MAX && canAdd(s, old, next)) return next;
  }
}

/** The voter with its current name. */
function withCurrentDetails(s: ReplicaState, voter: PeerInfo): PeerInfo {
  const current = voter.id === s.self.id ? s.self : s.membership.joins.get(voter.id);
  return current?.key === voter.key ? current : voter;
}

/** The voter itself is connected, not another key under its id. */
export function isVoterConnected(s: ReplicaState, voter: PeerInfo): boolean {
  return isConnected(s, voter.id) && hasKeyOf(s, voter);
}

/**
 * The voters to remove when `added` join. Former members and learners always go. Of the rest {@link VOTERS_KEPT} stay, and the order
 * of removal is: voters whose id a joining peer takes, voters past the eviction timeout, silent voters (if peers are
 * joining while a voter is leaving), and leaving voters. A leaving voter stays if the new set could not commit
 * without it. A disconnected voter is never needed.
 */
function votersToRemove(
  s: ReplicaState,
  old: readonly PeerInfo[],
  added: readonly PeerInfo[],
): ReadonlySet<PeerId> {
  const removableCount =
    old.length < VOTERS_KEPT ? old.length : old.length + added.length - VOTERS_KEPT;
  const alwaysRemoved = old
    .filter((voter) => isFormerOrRenumbered(s, voter) || hasResigned(s, voter))
    .map(({ id }) => id);
  const replaced = old.filter(({ id }) => added.some((newcomer) => newcomer.id === id));
  const away = old.filter(({ id }) => hasLeftOrTimedOut(s, id));
  const silent =
    added.length > 0 && isVoterLeaving(s, old) ? old.filter(({ id }) => isUnheard(s, id)) : [];
  // One of the last three exits without waiting to be dropped, so a larger set must not count on it (E24).
  const isGrowing = added.length > 0 && old.length >= VOTERS_KEPT;
  const isLeaving = (id: PeerId): boolean =>
    s.membership.leaves.has(id) || (isGrowing && s.peers.get(id)?.leaving === true);
  const leaving = old.filter(({ id }) => isLeaving(id) && !bridgesJoiningPeer(s, id));
  const inTurn = new Set([...replaced, ...away, ...silent, ...leaving].map(({ id }) => id));
  inTurn.delete(s.self.id);
  for (const id of alwaysRemoved) inTurn.delete(id);
  const gone = new Set([
    ...alwaysRemoved,
    ...[...inTurn].slice(0, Math.max(0, removableCount - alwaysRemoved.length)),
  ]);
  const staying = old.filter(({ id }) => !gone.has(id));
  if (!isQuorum(staying, (voter) => isVoterConnected(s, voter))) {
    for (const voter of old) if (isVoterConnected(s, voter)) gone.delete(voter.id);
  }
  return gone;
}

/** A connected voter is leaving, so joining peers must be added while its vote is still available (E18). */
function isVoterLeaving(s: ReplicaState, voters: readonly PeerInfo[]): boolean {
  return voters.some(
    (voter) => isVoterConnected(s, voter) && s.peers.get(voter.id)?.leaving === true,
  );
}

/**
 * True if this leader is leaving too, and knows of a joining peer only from this voter's heartbeats. The voter must
 * then stay in the set: once it had exited, the leader would no longer know that it has to wait (E18).
 */
function bridgesJoiningPeer(s: ReplicaState, id: PeerId): boolean {
  const peer = s.peers.get(id);
  return s.membership.leaving && peer?.isConnected === true && hearsJoiningPeer(s, peer);
}

/** This voter hears a joining peer to which this peer is not connected yet. */
export function hearsJoiningPeer(s: ReplicaState, { heartbeat }: PeerState): boolean {
  const voters = newestVoterSet(s)?.voters ?? [];
  const isKnown = (id: PeerId): boolean =>
    id === s.self.id ||
    s.peers.get(id)?.isConnected === true ||
    voters.some((voter) => voter.id === id) ||
    [...s.learners.values()].some(({ member }) => member.id === id);
  return heartbeat?.hears.some((id) => !isKnown(id)) === true;
}

/** No connected voter hears this voter right now. Unlike `hasLeftOrTimedOut`, this does not wait for the eviction timeout. */
function isUnheard(s: ReplicaState, id: PeerId): boolean {
  return s.membership.unheardSince.has(id);
}

/** The voter is a disconnected former member, or is connected under another id. */
function isFormerOrRenumbered(s: ReplicaState, voter: PeerInfo): boolean {
  if (voter.id === s.self.id || isVoterConnected(s, voter)) return false;
  return s.membership.former.has(voter.key) || hasAnotherId(s, voter);
}

/** The voter is a learner that is handing over its vote, or that is disconnected (L7). */
function hasResigned(s: ReplicaState, voter: PeerInfo): boolean {
  if (voter.id === s.self.id || !s.learners.has(voter.key)) return false;
  return !isVoterConnected(s, voter) || s.peers.get(voter.id)?.leaving === true;
}

/** The voter was restored from an old copy and rejoined; its vote under this id is permanently void (S11). */
function hasAnotherId({ peers }: ReplicaState, { id, key }: PeerInfo): boolean {
  return [...peers.values()].some((peer) => peer.isConnected && peer.key === key && peer.id !== id);
}

function sorted(members: readonly PeerInfo[]): readonly PeerInfo[] {
  return members.toSorted((a, b) => a.id - b.id);
}

function sameMembers(a: readonly PeerInfo[], b: readonly PeerInfo[]): boolean {
  return (
    a.length === b.length &&
    a.every((member, i) => {
      const other = b[i];
      return (
        other !== undefined &&
        member.id === other.id &&
        member.name === other.name &&
        member.key === other.key
      );
    })
  );
}

/**
 * The joining peer is connected, nearly caught up and acknowledging entries. A JOIN queued during a pause of this
 * process is stale (E12), so the peer must have echoed a heartbeat sent since.
 */
function isReadyToJoin(s: ReplicaState, role: Leading, member: PeerInfo): boolean {
  const peer = s.peers.get(member.id);
  const progress = role.progress.get(member.id);
  if (peer?.isConnectedAndOpen !== true || peer.leaving || peer.key !== member.key) return false;
  if ((peer.heartbeat?.echo?.stamp ?? 0) < s.membership.awakeSince) return false;
  if (progress === undefined || progress.matched === 0) return false;
  return progress.matched + s.config.caughtUpEntries >= s.log.last.seq;
}

/** The connected old voters alone are a quorum of the new set; growing from one voter to two is the exception. */
function canAdd(s: ReplicaState, old: readonly PeerInfo[], next: readonly PeerInfo[]): boolean {
  if (old.length === 1 && next.length === 2) return true;
  const before = new Set(old.map(({ id }) => id));
  return isQuorum(next, (voter) => before.has(voter.id) && isVoterConnected(s, voter));
}

/** Starts or clears each voter's eviction timer, depending on whether a connected voter hears it. */
function trackUnheard(s: ReplicaState, members: readonly PeerInfo[]): void {
  const { unheardSince } = s.membership as MembershipState;
  for (const id of unheardSince.keys()) {
    if (!members.some((member) => member.id === id)) unheardSince.delete(id);
  }
  for (const voter of members) {
    const { id } = voter;
    if (id === s.self.id || isHeardBySomeone(s, members, voter)) unheardSince.delete(id);
    else if (!unheardSince.has(id)) unheardSince.set(id, s.now);
  }
}

/**
 * The voter has announced its leave and disconnected, or has been unheard for the eviction timeout, which doubles with
 * each of its evictions.
 */
function hasLeftOrTimedOut(s: ReplicaState, id: PeerId): boolean {
  const peer = s.peers.get(id);
  if (peer?.leaving === true && !peer.isConnected) return true;
  const since = s.membership.unheardSince.get(id);
  if (since === undefined) return false;
  const { evictAfterMs, evictMaxMs } = s.config;
  const timeoutMs = Math.min(evictAfterMs * 2 ** (s.membership.evictions.get(id) ?? 0), evictMaxMs);
  return s.now - since >= timeoutMs;
}

/** Records a voter's removal. An eviction, unlike a graceful leave, doubles its next eviction timeout. */
function trackGone(s: ReplicaState, id: PeerId): void {
  const { unheardSince, leaves, evictions } = s.membership as MembershipState;
  unheardSince.delete(id);
  const leftGracefully = leaves.has(id) || s.peers.get(id)?.leaving === true;
  if (!leftGracefully) evictions.set(id, (evictions.get(id) ?? 0) + 1);
}

function isHeardBySomeone(
  s: ReplicaState,
  members: readonly PeerInfo[],
  { id, key }: PeerInfo,
): boolean {
  const peer = s.peers.get(id);
  // Another key holds this id now, and the heartbeats of the other voters refer to that peer.
  if (peer?.isTransportOpen === true && peer.key !== key) return false;
  if (peer !== undefined && !peer.suspected) return true;
  return members.some((member) => {
    const other = s.peers.get(member.id);
    return other?.isConnected === true && other.heartbeat?.hears.includes(id) === true;
  });
}

/** Sends JOIN to the leader if this peer is not a voter, or if its name in the voter set is outdated. */
export function maybeAskToJoin(s: ReplicaState): void {
  const { role } = s;
  const membership = s.membership as MembershipState;
  if (s.isLearner) return;
  if (role.kind !== 'following' || role.via !== null || membership.leaving || s.hasDiverged) return;
  const voterSet = newestVoterSet(s);
  if (voterSet !== null && isSelfVoter(s) && isSelfCurrent(s, voterSet.voters)) return;
  if (!isTimeToAsk(s, membership.joinAskedAt)) return;
  membership.joinAskedAt = s.now;
  membership.askedToJoin = true;
  send(s, role.leader, { kind: 'join', member: s.self });
}

export function isTimeToAsk(s: ReplicaState, askedAt: number | null): boolean {
  return askedAt === null || s.now - askedAt >= ASK_AGAIN_MS;
}

/** After a leader change or reconnect, lets JOIN and LEAVE be resent at once: they may have been lost. */
export function resetRequestTimers(s: ReplicaState): void {
  const membership = s.membership as MembershipState;
  membership.joinAskedAt = null;
  membership.leaveAskedAt = null;
}

/** Changes this peer's name; the next voter set carries it. */
export function onRename(s: ReplicaState, name: string): void {
  writable(s).self = { ...s.self, name };
  (s.membership as MembershipState).joinAskedAt = null;
}

/**
 * Records when a key first appears in a final voter set. Other keys are skipped while this peer replays the history of
 * a group that it joins, because it cannot tell when they joined. A founder, alone in its set, is no new voter.
 */
export function trackFirstVote(s: ReplicaState, key: PeerKey, voterSet: readonly PeerInfo[]): void {
  const { isBound, voterSince } = s.membership as MembershipState;
  if (key === s.self.key ? voterSet.length > 1 : isBound) voterSince.set(key, s.now);
}

/** True for a peer that has never been a voter, or first became one less than `ms` ago. */
export function isNewerThan(
  { knownPeers, membership, now }: ReplicaState,
  key: PeerKey,
  ms: number,
): boolean {
  if (knownPeers.get(key)?.bound !== true) return true;
  const since = membership.voterSince.get(key);
  return since !== undefined && now - since < ms;
}

/** True for a peer that has not been a voter for long enough to displace a leader (E17). */
export function waitsToLead(s: ReplicaState, key: PeerKey): boolean {
  return isNewerThan(s, key, leadWaitMs(s.config, s.log.founderId));
}

/** The newest voter set is final: this may complete this peer's join, or let a leaving peer go. */
export function onNewestVoterSetFinal(s: ReplicaState): void {
  const membership = s.membership as MembershipState;
  // Send heartbeats to leaving peers at once: they wait for this commit index (E23).
  for (const peer of s.peers.values()) if (peer.leaving) peer.nextHeartbeatAt = s.now;
  if (isSelfVoter(s)) {
    if (s.isLearner) sendHeartbeatsSoon(s);
    if (membership.isBound) return;
    membership.isBound = true;
    emit(s, { kind: 'became-voter' });
  } else if (membership.leaving) {
    membership.droppedBy ??= newestVoterSet(s);
    sendHeartbeatsSoon(s);
  }
}
