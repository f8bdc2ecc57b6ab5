/**
 * The list of voters: founding, joining, eviction, new names. graceful-leave.ts has how a peer leaves. Every change is a `voters`
 * entry with the full new list. At most one such entry is not final, and it stands under a `leader` entry that is. A list
 * is never empty, and no leader removes itself. Only so many join at once that the connected old voters are a quorum of
 * the new list (E8). Waiting changes share one entry.
 */
import { VOTERS_MAX } from '../../model.ts';
import { appendOwn } from '../replication/append.ts';
import { encodeVoters } from '../wire/codec.ts';
import { leadWaitMs } from '../config.ts';
import { holderOf } from './known-peers.ts';
import type { Join, JoinRefused } from '../messages.ts';
import { disconnect, emit, noteAddressChange, noteStatusChange, send } from '../output.ts';
import type { PeerState } from '../peers.ts';
import { isQuorum } from '../quorum.ts';
import type { Leading } from '../roles.ts';
import {
  type State,
  entryId,
  isConnected,
  isIn,
  isListed,
  listsInEffect,
  newestList,
  speaksFor,
  wallNow,
} from '../state.ts';
import {
  type ChainHash,
  type Entry,
  type Epoch,
  type Member,
  type MessageId,
  type PeerId,
  type PeerKey,
  type Seq,
  type UnhashedEntry,
  type VoterList,
  compareEpochs,
} from '../types.ts';

/**
 * A list of so many or more never gets shorter by goodbyes and evictions. Any two of the last three can make
 * things final, where a list of one waits for one particular computer. Only those come off it who have left for good.
 */
export const VOTERS_KEPT = 3;

/** How often a wish to join or leave is repeated until it is final, milliseconds. */
const ASK_AGAIN_MS = 500;

/** What a peer knows about coming and going. Only this file changes it. */
export interface Membership {
  // As leader: what the next list has to consider.
  /** Peers that ask to be listed, or to be listed with another name or address. */
  readonly joins: Map<PeerId, Member>;
  /** Peers that ask to be taken off the list. */
  readonly leaves: Set<PeerId>;
  /** Voters that no connected voter hears, and since when. */
  readonly unheardSince: Map<PeerId, number>;
  /** How often somebody came off the list without a goodbye. */
  readonly evictions: Map<PeerId, number>;
  /** Those who have left the group for good, or were removed. */
  former: ReadonlySet<PeerKey>;
  /** When this process saw somebody on a final list for the first time. Nobody whom it knew before is a newcomer. */
  readonly newcomers: Map<PeerKey, number>;
  /** When this process last went on after it had stood still. */
  awakeSince: number;

  // This peer's own coming and going.
  /** A final list has bound its id to its key. */
  bound: boolean;
  /** When it asked the present leader to be listed; null if it has not. */
  joinAskedAt: number | null;
  /** This process has sent a JOIN: some leader may act on it, even much later. */
  askedToJoin: boolean;
  /** It wants to leave, since `leavingSince`. */
  leaving: boolean;
  leavingSince: number;
  /** When it asked the present leader to be taken off the list; null if it has not. */
  leaveAskedAt: number | null;
  /** Nobody needs this peer any more, and its host knows that it can go. */
  left: boolean;
  /** As a group of one this process has listed somebody: where, in which epoch, and when. */
  guest: { readonly seq: Seq; readonly epoch: Epoch; readonly at: number } | null;
}

/** Entry 1 of a new group: its only member is its founder. */
export function foundGroup(self: Member, options: FirstList): Entry {
  return goOnAlone(self, { ...options, seq: 1, number: 0 });
}

/** What the first list of a group is made with. */
interface FirstList {
  readonly id: MessageId;
  readonly sentAt: number;
  readonly chainHash: ChainHash;
  /** The chain hash before the entry. */
  readonly groupHash: Uint8Array;
}

/** The entry with which a group goes on without the others: its only voter is the one who writes it. */
export function goOnAlone(
  self: Member,
  options: FirstList & { readonly seq: Seq; readonly number: number },
): Entry {
  const unhashed: UnhashedEntry = {
    seq: options.seq,
    epoch: { number: options.number, leader: self.id },
    kind: 'voters',
    id: options.id,
    author: self.key,
    after: null,
    sentAt: options.sentAt,
    body: encodeVoters([self]),
  };
  return { ...unhashed, hash: options.chainHash(options.groupHash, unhashed) };
}

/** True if `key` may speak as `id`: the id is free, or bound to this key. */
export function mayBe(s: State, who: Pick<Member, 'id' | 'key'>): boolean {
  if (who.id === s.self.id) return who.key === s.self.key;
  const holder = holderOf(s.known, who.id);
  return holder === null || holder === who.key;
}

/** JOIN: a wish to be listed, or to be listed with another name or address. */
export function onJoin(s: State, from: PeerState, { member }: Join): void {
  if (s.role.kind !== 'leading') return;
  if (member.id !== from.id || member.key !== from.key) return;
  if (!mayBe(s, member)) {
    send(s, from.id, { kind: 'join-refused', code: 'ID_TAKEN' });
    disconnect(s, from.id, 'ID_TAKEN');
    return;
  }
  (s.membership as Membership).joins.set(member.id, member);
}

/** JOIN-REFUSED: only the leader that this peer asked can know. */
export function onJoinRefused(s: State, from: PeerId, { code }: JoinRefused): void {
  const { role } = s;
  const isAsked = role.kind === 'following' && role.leader === from && s.membership.askedToJoin;
  if (isAsked) emit(s, { kind: 'join-refused', code });
}

/** LEAVE: takes the sender off the list with the next voters entry. */
export function onLeave(s: State, from: PeerState): void {
  const list = newestList(s);
  if (s.role.kind !== 'leading' || list === null || !isIn(list.voters, from)) return;
  (s.membership as Membership).leaves.add(from.id);
}

/** These have left the group for good, or were removed: nobody waits for their votes, or dials them. */
export function onFormer(s: State, keys: ReadonlySet<PeerKey>): void {
  (s.membership as Membership).former = keys;
  noteAddressChange(s);
  noteStatusChange(s);
}

/** True if enough voters are left for a quorum without this one, and without those who have left for good. */
export function canDecideWithout(s: State, who: PeerKey): boolean {
  const { former } = s.membership;
  const isLeft = ({ key }: Member): boolean => key !== who && !former.has(key);
  const lists = listsInEffect(s);
  return lists.length > 0 && lists.every(({ voters }) => isQuorum(voters, isLeft));
}

/** Another process speaks for this peer now: it does not want what the one before asked for. */
export function forgetWishesOf(s: State, id: PeerId): void {
  const { joins, leaves } = s.membership as Membership;
  joins.delete(id);
  leaves.delete(id);
}

/** Nobody has asked for anything. A peer that still wants to join or to leave asks again. */
export function forgetWishes(s: State): void {
  const { joins, leaves } = s.membership as Membership;
  joins.clear();
  leaves.clear();
}

/** Nobody counts as unheard any more. */
export function forgetUnheard(s: State): void {
  (s.membership as Membership).unheardSince.clear();
}

/**
 * This process stood still, so it may have missed that somebody is there or has gone (E12). A peer that asked to
 * join may have left meanwhile, and a list with it would wait for it. If it is still there, it asks again.
 */
export function lookAnew(s: State): void {
  (s.membership as Membership).awakeSince = s.now;
  forgetUnheard(s);
  forgetWishes(s);
}

/** The leader writes waiting changes into one voters entry, as soon as the rules allow it. */
export function maybeChangeMembers(s: State, role: Leading): void {
  const list = newestList(s);
  if (list === null) return;
  noteUnheard(s, list.voters);
  if (list.seq > s.mark || role.leaderSeq > s.mark) return;
  const { joins, leaves } = s.membership;
  const mayChange =
    joins.size > 0 ||
    leaves.size > 0 ||
    list.voters.some((voter) => isAway(s, voter.id) || isGone(s, voter));
  if (!mayChange && isSelfCurrent(s, list.voters)) return;
  const members = compose(s, role, list.voters);
  if (members === null) return;
  appendOwn(s, role, {
    kind: 'voters',
    id: entryId(s),
    author: s.self.key,
    after: null,
    sentAt: wallNow(s),
    body: encodeVoters(members),
  });
  if (list.voters.length === 1) {
    (s.membership as Membership).guest = { seq: s.log.last.seq, epoch: role.epoch, at: s.now };
  }
  noteStatusChange(s);
}

/**
 * The list by which a group of one has added a guest, if it can be taken back: the guest is gone, and the list
 * was never final (E14). Null if there is no such list, or if it may be final.
 */
export function listOfLostGuest(s: State): VoterList | null {
  const [before, newest] = listsInEffect(s);
  if (newest === undefined || before?.voters.length !== 1 || !isIn(before.voters, s.self)) {
    return null;
  }
  return hasMoved(s, newest) || staysAway(s, newest) ? newest : null;
}

/**
 * The guest is here under another id. A peer keeps its id once it has stored a list with itself, so this guest had
 * not stored the list. Under its new id it has no vote by it.
 */
function hasMoved({ peers }: State, { voters }: VoterList): boolean {
  return voters.some(({ id, key }) => {
    const before = peers.get(id);
    const metBefore = before?.key === key ? before.metAt : -Infinity;
    return [...peers.values()].some(
      (peer) => peer.key === key && peer.id !== id && peer.connected && peer.metAt > metBefore,
    );
  });
}

/**
 * The guest has been away for long enough. This process wrote the list itself and has promised nobody else an epoch
 * since. So nobody else can have made it final, and this process would know if it had done so.
 */
function staysAway(s: State, { seq }: VoterList): boolean {
  const { guest } = s.membership;
  if (guest?.seq !== seq || compareEpochs(s.promisedOther, guest.epoch) > 0) return false;
  return s.now - guest.at >= s.config.evictAfterMs;
}

function isSelfCurrent(s: State, members: readonly Member[]): boolean {
  const own = members.find(({ id }) => id === s.self.id);
  return own === undefined || (own.name === s.self.name && own.address === s.self.address);
}

/** The new list by the waiting changes; null when it would be the old one. */
function compose(s: State, role: Leading, old: readonly Member[]): readonly Member[] | null {
  const { joins, leaves } = s.membership as Membership;
  // A wish may be older than the list that bound its id to another key.
  for (const member of joins.values()) if (!mayBe(s, member)) joins.delete(member.id);
  const newcomers = [...joins.values()].filter(
    (member) => isFree(s, old, member.id) && isReadyToJoin(s, role, member),
  );
  const next = withNewcomers(s, old, newcomers);
  for (const { id, key } of old) if (!isIn(next, { id, key })) noteGone(s, id);
  for (const { id } of [...old, ...next]) joins.delete(id);
  leaves.clear();
  return sameMembers(next, old) ? null : next;
}

/** No voter has the id, or only one that is away and makes room. */
function isFree(s: State, old: readonly Member[], id: PeerId): boolean {
  const voter = old.find((member) => member.id === id);
  return voter === undefined || (!speaksFor(s, voter) && isAway(s, id));
}

/** The old list with as many of the newcomers as it can carry, and without the voters that may come off it. */
function withNewcomers(
  s: State,
  old: readonly Member[],
  newcomers: readonly Member[],
): readonly Member[] {
  for (let count = newcomers.length; ; count--) {
    const added = newcomers.slice(0, count);
    const gone = goers(s, old, added);
    const staying = old.filter(({ id }) => !gone.has(id)).map((voter) => renewed(s, voter));
    if (count === 0) return staying;
    const next = sorted([...staying, ...added]);
    if (next.length <= VOTERS_MAX && canAdd(s, old, next)) return next;
  }
}

/** A voter as it is now: it may have another name or address. */
function renewed(s: State, voter: Member): Member {
  const now = voter.id === s.self.id ? s.self : s.membership.joins.get(voter.id);
  return now?.key === voter.key ? now : voter;
}

/** The voter itself is connected, and not somebody else who took its id. */
export function isThere(s: State, voter: Member): boolean {
  return isConnected(s, voter.id) && speaksFor(s, voter);
}

/**
 * The voters that come off the list when `added` come onto it. All go that have left for good. Of the others {@link
 * VOTERS_KEPT} stay. A voter whose id a newcomer has goes first. Then those go that have been away for long enough, those
 * that are silent while newcomers wait and somebody is about to leave, and then those that say goodbye. If the remaining
 * voters would need a leaver for a quorum, it stays on the list: without it the new list could not become final. A voter
 * that is not connected is never needed.
 */
function goers(s: State, old: readonly Member[], added: readonly Member[]): ReadonlySet<PeerId> {
  const spare = old.length < VOTERS_KEPT ? old.length : old.length + added.length - VOTERS_KEPT;
  const lost = old.filter((voter) => isGone(s, voter)).map(({ id }) => id);
  const replaced = old.filter(({ id }) => added.some((newcomer) => newcomer.id === id));
  const away = old.filter(({ id }) => isAway(s, id));
  const silent =
    added.length > 0 && isHurried(s, old) ? old.filter(({ id }) => isSilent(s, id)) : [];
  const leaving = old.filter(({ id }) => s.membership.leaves.has(id));
  const inTurn = new Set([...replaced, ...away, ...silent, ...leaving].map(({ id }) => id));
  inTurn.delete(s.self.id);
  for (const id of lost) inTurn.delete(id);
  const gone = new Set([...lost, ...[...inTurn].slice(0, Math.max(0, spare - lost.length))]);
  const staying = old.filter(({ id }) => !gone.has(id));
  if (!isQuorum(staying, (voter) => isThere(s, voter))) {
    for (const voter of old) if (isThere(s, voter)) gone.delete(voter.id);
  }
  return gone;
}

/** A voter here is about to go: newcomers need their votes while it can still decide about them (E18). */
function isHurried(s: State, voters: readonly Member[]): boolean {
  return voters.some((voter) => isThere(s, voter) && s.peers.get(voter.id)?.leaving === true);
}

/** No connected voter hears it, but not for long. */
function isSilent(s: State, id: PeerId): boolean {
  return s.membership.unheardSince.has(id);
}

/** It has left for good and is not here any more, or it is here under another id. */
function isGone(s: State, voter: Member): boolean {
  if (voter.id === s.self.id || isThere(s, voter)) return false;
  return s.membership.former.has(voter.key) || hasAnotherId(s, voter);
}

/** Its data were an old copy: its vote under this id is gone for good (S11). */
function hasAnotherId({ peers }: State, { id, key }: Member): boolean {
  return [...peers.values()].some((peer) => peer.connected && peer.key === key && peer.id !== id);
}

function sorted(members: readonly Member[]): readonly Member[] {
  return members.toSorted((a, b) => a.id - b.id);
}

function sameMembers(a: readonly Member[], b: readonly Member[]): boolean {
  return (
    a.length === b.length &&
    a.every((member, i) => {
      const other = b[i];
      return (
        other !== undefined &&
        member.id === other.id &&
        member.name === other.name &&
        member.address === other.address &&
        member.key === other.key
      );
    })
  );
}

/**
 * Connected, within a few entries of the end, and known to store what is sent to it. A wish that waited while this
 * process stood still says nothing of now (E12). The joiner must have heard this peer since.
 */
function isReadyToJoin(s: State, role: Leading, member: Member): boolean {
  const peer = s.peers.get(member.id);
  const progress = role.progress.get(member.id);
  if (peer?.reachable !== true || peer.leaving || peer.key !== member.key) return false;
  if ((peer.heartbeat?.echo?.stamp ?? 0) < s.membership.awakeSince) return false;
  if (progress === undefined || progress.matched === 0) return false;
  return progress.matched + s.config.caughtUpEntries >= s.log.last.seq;
}

/** The connected old members alone are a quorum of the new list; the second member is the exception. */
function canAdd(s: State, old: readonly Member[], next: readonly Member[]): boolean {
  if (old.length === 1 && next.length === 2) return true;
  const before = new Set(old.map(({ id }) => id));
  return isQuorum(next, (voter) => before.has(voter.id) && isThere(s, voter));
}

/** Notes of each voter since when no connected voter has heard it. */
function noteUnheard(s: State, members: readonly Member[]): void {
  const { unheardSince } = s.membership as Membership;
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
 * It has said goodbye and gone, or no connected voter has heard it for long enough: longer each time that it
 * came off the list for that.
 */
function isAway(s: State, id: PeerId): boolean {
  const peer = s.peers.get(id);
  if (peer?.leaving === true && !peer.connected) return true;
  const since = s.membership.unheardSince.get(id);
  if (since === undefined) return false;
  const { evictAfterMs, evictMaxMs } = s.config;
  const patience = Math.min(evictAfterMs * 2 ** (s.membership.evictions.get(id) ?? 0), evictMaxMs);
  return s.now - since >= patience;
}

/** It comes off the list: the next time takes longer if it did not ask for that. */
function noteGone(s: State, id: PeerId): void {
  const { unheardSince, leaves, evictions } = s.membership as Membership;
  unheardSince.delete(id);
  const saidGoodbye = leaves.has(id) || s.peers.get(id)?.leaving === true;
  if (!saidGoodbye) evictions.set(id, (evictions.get(id) ?? 0) + 1);
}

function isHeardBySomeone(s: State, members: readonly Member[], { id, key }: Member): boolean {
  const peer = s.peers.get(id);
  // Somebody else has this id by now, and the others hear that one.
  if (peer?.linked === true && peer.key !== key) return false;
  if (peer !== undefined && !peer.suspected) return true;
  return members.some((member) => {
    const other = s.peers.get(member.id);
    return other?.connected === true && other.heartbeat?.hears.includes(id) === true;
  });
}

/** Asks the leader to be listed, if this peer is not, or has another name or address on the list. */
export function maybeAskToJoin(s: State): void {
  const { role } = s;
  const membership = s.membership as Membership;
  if (role.kind !== 'following' || role.via !== null || membership.leaving || s.stopped) return;
  const list = newestList(s);
  if (list !== null && isListed(s) && isSelfCurrent(s, list.voters)) return;
  if (!isTimeToAsk(s, membership.joinAskedAt)) return;
  membership.joinAskedAt = s.now;
  membership.askedToJoin = true;
  send(s, role.leader, { kind: 'join', member: s.self });
}

export function isTimeToAsk(s: State, askedAt: number | null): boolean {
  return askedAt === null || s.now - askedAt >= ASK_AGAIN_MS;
}

/** There is another leader, or another link to it: what it was asked may be lost, and is asked again at once. */
export function forgetAsking(s: State): void {
  const membership = s.membership as Membership;
  membership.joinAskedAt = null;
  membership.leaveAskedAt = null;
}

/** This peer has another name, which goes into the next list. */
export function onRename(s: State, name: string): void {
  (s as { self: Member }).self = { ...s.self, name };
  (s.membership as Membership).joinAskedAt = null;
}

/** This peer has another address, which goes into the next list. */
export function onMoved(s: State, address: string): void {
  (s as { self: Member }).self = { ...s.self, address };
  (s.membership as Membership).joinAskedAt = null;
}

/**
 * Somebody is on a final list for the first time. While this peer is reading the history of a group that it joins, it
 * does not know since when the others have been there. Nobody has come later than a founder, who is alone on its list.
 */
export function noteFirstVote(s: State, key: PeerKey, list: readonly Member[]): void {
  const { bound, newcomers } = s.membership as Membership;
  if (key === s.self.key ? list.length > 1 : bound) newcomers.set(key, s.now);
}

/** True for a peer that has no vote yet, or got its first one less than `ms` ago. */
export function isNewerThan({ known, membership, now }: State, key: PeerKey, ms: number): boolean {
  if (known.get(key)?.bound !== true) return true;
  const since = membership.newcomers.get(key);
  return since !== undefined && now - since < ms;
}

/** True for a peer that has not had a vote for long enough to take the lead from others (E17). */
export function waitsToLead(s: State, key: PeerKey): boolean {
  return isNewerThan(s, key, leadWaitMs(s.config, s.log.founderId));
}

/** The newest list is final: this peer may be in it for the first time, or not any more. */
export function onNewestListFinal(s: State): void {
  const membership = s.membership as Membership;
  if (isListed(s)) {
    if (membership.bound) return;
    membership.bound = true;
    emit(s, { kind: 'listed' });
  } else if (membership.leaving) {
    leave(s);
  }
}

/** This peer can go now. */
export function leave(s: State): void {
  const membership = s.membership as Membership;
  if (membership.left) return;
  membership.left = true;
  emit(s, { kind: 'left' });
}
