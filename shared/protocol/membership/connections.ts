/**
 * Links coming up and going down, and who is suspected. A peer that reports a lower promise than it did
 * before, from another process, runs on an old copy of its data and is refused (S7); an id that is
 * bound to another key is refused too.
 */
import { onRelinkedForCatchUp } from '../replication/catch-up.ts';
import { isPossible, wasVoter } from '../trust.ts';
import { dropVotes, onRelinkedForAttempt } from '../election/election.ts';
import { onRelinkedToLeader } from '../replication/follower.ts';
import { holderOf, remember } from './known-peers.ts';
import { forgetWishesOf, lookAnew } from './membership.ts';
import { disconnect, noteAddressChange, noteStatusChange, send } from '../output.ts';
import { PeerState } from '../peers.ts';
import { hearOfNumber } from '../election/promise.ts';
import { VOTERS_MAX } from '../../model.ts';
import type { Disconnect, KnownPeer, ConnectedPeer } from '../ready.ts';
import { type State, isListed, newestList } from '../state.ts';
import { leaderRoute, resubmit, stopAsking } from '../replication/submission.ts';
import { becomeLeaderless, startProgress } from '../transitions.ts';
import {
  type Epoch,
  EPOCH_ZERO,
  type Member,
  type PeerId,
  type PeerKey,
  compareEpochs,
} from '../types.ts';

/**
 * Addresses told on a new link, members first: a few hundred bytes each, well under a frame. No more are remembered
 * of peers that were never met, nor of those that were met and never had a vote.
 */
const ADDRESSES_MAX = 256;

/** Links with peers that never had a vote: as many as can join at once. Each costs a thousandth of a processor. */
const STRANGERS_MAX = VOTERS_MAX;

/** An authenticated link is up. */
export function onLinkUp(s: State, peer: ConnectedPeer): void {
  const reason = refusalOf(s, peer);
  if (reason !== null) {
    const known = s.peers.get(peer.id);
    if (known !== undefined) known.linked = false;
    disconnect(s, peer.id, reason);
    return;
  }
  const known = s.peers.get(peer.id);
  stopAsking(s, peer.id);
  const restarted = known !== undefined && known.nonce !== peer.nonce;
  if (known?.nonce !== peer.nonce) forgetWishesOf(s, peer.id);
  if (known !== undefined && known.key !== peer.key) dropVotes(s, peer.id);
  const peers = s.peers as Map<PeerId, PeerState>;
  if (known === undefined) peers.set(peer.id, new PeerState(peer, s.config, s.now));
  else known.relink(peer, s.now);
  noteReported(s, peer, peer.promised);
  makeRoom(s);
  if (restarted) leaveLeader(s, peer.id);
  noteStatusChange(s);
  send(s, peer.id, { kind: 'addresses', members: introductions(s) });
  greet(s, peer.id);
  if (leaderRoute(s) === peer.id) resubmit(s);
  askAgain(s, peer.id);
}

/**
 * If too many peers that never had a vote are linked, the first of them is turned away. An honest newcomer has a vote
 * within seconds.
 */
function makeRoom(s: State): void {
  if (s.log.lists.length === 0) return;
  const strangers = [...s.peers.values()].filter((peer) => peer.linked && !wasVoter(s, peer));
  const [first] = strangers;
  if (first === undefined || strangers.length <= STRANGERS_MAX) return;
  first.linked = false;
  disconnect(s, first.id, 'CROWDED');
}

/** The process that led has ended, and the next one of that peer does not go on (S6). */
function leaveLeader(s: State, peer: PeerId): void {
  const { role } = s;
  const follows = role.kind === 'following' || role.kind === 'following-provisionally';
  if (follows && role.leader === peer) becomeLeaderless(s);
}

/** The old link may have swallowed questions and answers. They are sent once more. */
function askAgain(s: State, peer: PeerId): void {
  onRelinkedToLeader(s, peer);
  onRelinkedForCatchUp(s, peer);
  onRelinkedForAttempt(s, peer);
}

/** Why a link must not come up; null if it may. */
export function refusalOf(s: State, peer: ConnectedPeer): Disconnect['reason'] | null {
  if (peer.id === s.self.id) return 'ID_TAKEN';
  const met = s.peers.get(peer.id);
  if (met?.diverged === true && met.nonce === peer.nonce) return 'DIVERGED';
  return objectionTo(peer, s.known);
}

/**
 * Why a peer that proved who it is must not be let in, by what is remembered of it and of others; null if it may be.
 */
export function objectionTo(
  peer: ConnectedPeer,
  known: ReadonlyMap<PeerKey, KnownPeer>,
): 'ID_TAKEN' | 'ROLLED_BACK' | null {
  const holder = holderOf(known, peer.id);
  if (holder !== null && holder !== peer.key) return 'ID_TAKEN';
  const met = known.get(peer.key);
  // The same process may have said this before it promised more: the word is merely late.
  if (met === undefined || met.nonce === peer.nonce) return null;
  // Under another id it is another voter, which has promised nothing yet (S11).
  if (met.member.id !== peer.id) return null;
  return compareEpochs(peer.promised, met.promised) < 0 ? 'ROLLED_BACK' : null;
}

/** A new link learns at once who leads. */
function greet(s: State, peer: PeerId): void {
  const { role } = s;
  if (role.kind === 'leading') {
    startProgress(s, role, peer);
    const lead = { kind: 'established', epoch: role.epoch } as const;
    send(s, peer, { kind: 'coordinator', lead });
  } else if (role.kind === 'leading-provisionally') {
    send(s, peer, { kind: 'coordinator', lead: { kind: 'provisional', run: role.run } });
  }
}

/** Remembers the highest promise that a voter reported, and where that peer is. */
export function noteReported(
  s: State,
  peer: Omit<ConnectedPeer, 'promised'>,
  promised: Epoch,
): void {
  const { id, key, name, address, nonce } = peer;
  if (isPossible(s, promised, s.peers.get(id))) hearOfNumber(s, promised.number);
  const known = s.known.get(key);
  if (known === undefined && !wasVoter(s, peer) && roomForStrangers(s, 'met') <= 0) return;
  const isSameVoter = known?.member.id === id;
  const isHigher = !isSameVoter || compareEpochs(promised, known.promised) > 0;
  const isThere = isSameVoter && known.member.address === address;
  if (!isHigher && known.nonce === nonce && isThere) return;
  const bound = isSameVoter && known.bound;
  // A list says what its voters are called.
  const member: Member = bound ? { ...known.member, address } : { id, key, name, address };
  remember(s, { member, bound, promised: isHigher ? promised : known.promised, nonce });
}

/** A link is gone; `refused`: nothing listens there any more, which is suspicion enough. */
export function onLinkDown(s: State, id: PeerId, refused: boolean): void {
  const peer = s.peers.get(id);
  if (peer === undefined) return;
  peer.linked = false;
  stopAsking(s, id);
  noteStatusChange(s);
  if (refused) peer.suspected = true;
}

/** How many more peers without a vote can be remembered: anybody with an invite can come under any number of keys. */
function roomForStrangers(s: State, how: 'met' | 'told'): number {
  let room = ADDRESSES_MAX;
  for (const { bound, nonce } of s.known.values()) {
    if (!bound && (nonce === 0) === (how === 'told')) room--;
  }
  return room;
}

/** Suspects and trusts by the detectors; a peer trusted again is given more time from then on. */
export function judgePeers(s: State): void {
  for (const peer of s.peers.values()) {
    if (!peer.linked && peer.suspected && !wasVoter(s, peer)) {
      forget(s, peer.id);
      continue;
    }
    const silent = peer.detector.isSuspect(s.now);
    if (silent && !peer.suspected) {
      peer.suspected = true;
      noteStatusChange(s);
    } else if (!silent && peer.suspected && peer.linked) {
      peer.suspected = false;
      peer.detector.widen(s.now);
      noteStatusChange(s);
    }
  }
}

/** Somebody who never had a vote is gone: nothing is kept of a link with it. */
function forget(s: State, id: PeerId): void {
  (s.peers as Map<PeerId, PeerState>).delete(id);
  forgetWishesOf(s, id);
  if (s.role.kind === 'leading') s.role.progress.delete(id);
}

/** This process itself stood still: it heard nobody because of that, and holds it against nobody (E12). */
export function forgiveSilence(s: State): void {
  lookAnew(s);
  for (const peer of s.peers.values()) peer.detector.restart(s.now);
}

/**
 * Everyone worth dialling, with the last address. A voter dials no newcomers. They come by themselves, and somebody with
 * an old invite could name anybody's address. Nobody dials former members once they are off the list (E19).
 */
export function addresses(s: State): readonly Member[] {
  const { former } = s.membership;
  const newcomers = isListed(s) ? [] : knownMembers(s, ({ member }) => member.address !== '');
  const others = [...knownMembers(s, ({ bound }) => bound), ...newcomers];
  return votersAnd(
    s,
    others.filter(({ key }) => !former.has(key)),
  );
}

/**
 * The people of whom a newly linked peer is told. Newcomers who were here and have gone come last, with their names and
 * without their addresses: others show their messages, and need not dial them (V10).
 */
function introductions(s: State): readonly Member[] {
  const isHere = ({ member: { id, key } }: KnownPeer): boolean => {
    const peer = s.peers.get(id);
    return peer?.linked === true && peer.key === key;
  };
  const met = knownMembers(s, ({ nonce }) => nonce !== 0);
  return votersAnd(s, [
    ...knownMembers(s, ({ bound }) => bound),
    ...knownMembers(s, isHere),
    ...met.map((member) => ({ ...member, address: '' })),
  ]).slice(0, ADDRESSES_MAX);
}

function knownMembers(s: State, which: (peer: KnownPeer) => boolean): readonly Member[] {
  return [...s.known.values()].filter(which).map(({ member }) => member);
}

/** The voters and then these others: the first one for each id, and never this peer itself. */
function votersAnd(s: State, others: readonly Member[]): readonly Member[] {
  const voters = (newestList(s)?.voters ?? []).map((one) => s.known.get(one.key)?.member ?? one);
  const all = new Map<PeerId, Member>();
  for (const member of [...voters, ...others]) if (!all.has(member.id)) all.set(member.id, member);
  all.delete(s.self.id);
  return [...all.values()];
}

/** ADDRESSES: what others are called and where they were last seen; a hint, never more. */
export function onAddresses(s: State, members: readonly Member[]): void {
  let room = roomForStrangers(s, 'told');
  for (const member of members) {
    if (member.key === s.self.key) continue;
    const known = s.known.get(member.key);
    const isNews = known === undefined ? room > 0 : isOnlyNamed(known) && member.address !== '';
    if (!isNews) continue;
    remember(s, { member, bound: false, promised: EPOCH_ZERO, nonce: 0 });
    noteAddressChange(s);
    if (known === undefined) room--;
  }
}

/** Another peer has told this newcomer's name, and no address. */
function isOnlyNamed({ bound, member, nonce }: KnownPeer): boolean {
  return !bound && nonce === 0 && member.address === '';
}
