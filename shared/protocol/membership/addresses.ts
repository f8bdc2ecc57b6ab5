/** Which peers this one dials, and the exchange of names and addresses on a new connection. */
import { markAddressesDirty, markStatusDirty } from '../output.ts';
import type { KnownPeer } from '../ready.ts';
import { type ReplicaState, isSelfVoter, newestVoterSet } from '../state.ts';
import { wasVoter } from '../trust.ts';
import { EPOCH_ZERO, type PeerId } from '../types.ts';
import { saveKnownPeer } from './known-peers.ts';
import { isFinalLearner } from './learners.ts';
import type { PeerInfo, PeerKey } from '../../model.ts';

/**
 * Addresses sent on a new connection, voters first: a few hundred bytes each, well under a frame. Also the limit on
 * stored peers known only from others' ADDRESSES, and on stored non-voters met directly.
 */
export const ADDRESSES_MAX = 256;

/**
 * How many more non-voters can be stored: of those that this peer has `met` directly, or of those that it was only
 * `told` of by ADDRESSES. The limit exists because an invite holder can connect under any number of keys.
 */
export function remainingNonVoterSlots(s: ReplicaState, how: 'met' | 'told'): number {
  let room = ADDRESSES_MAX;
  for (const { bound, member, nonce } of s.knownPeers.values()) {
    if (isFinalLearner(s, member.key)) continue;
    if (!bound && (nonce === 0) === (how === 'told')) room--;
  }
  return room;
}

/**
 * The peers to dial, with their last known addresses. A voter does not dial non-voters: they dial in, and the holder of
 * an old invite could name any address. Former members outside the voter set are never dialled (E19). Learners are
 * dialled only by a learner that has no connection with a voter (L6).
 */
export function addressesToDial(s: ReplicaState): readonly PeerInfo[] {
  const { former } = s.membership;
  const joining = isSelfVoter(s) ? [] : knownMembers(s, ({ member }) => member.address !== '');
  const dialsLearners = s.isLearner && !hasVoterConnection(s);
  const others = [...knownMembers(s, ({ bound }) => bound), ...joining];
  return votersAnd(
    s,
    others.filter(({ key }) => !former.has(key) && (dialsLearners || !s.learners.has(key))),
  );
}

function hasVoterConnection(s: ReplicaState): boolean {
  return [...s.peers.values()].some(
    (peer) => peer.isTransportOpen && wasVoter(s, peer) && !s.learners.has(peer.key),
  );
}

/**
 * The members announced to a newly connected peer. Non-voters that have disconnected come last, with names but without
 * addresses: the recipient shows their messages but need not dial them (V10).
 */
export function introductions(s: ReplicaState): readonly PeerInfo[] {
  const hasOpenConnection = ({ member: { id, key } }: KnownPeer): boolean => {
    const peer = s.peers.get(id);
    return peer?.isTransportOpen === true && peer.key === key;
  };
  const met = knownMembers(s, ({ nonce }) => nonce !== 0);
  return votersAnd(s, [
    ...knownMembers(s, ({ bound }) => bound),
    ...knownMembers(s, hasOpenConnection),
    ...met.map((member) => ({ ...member, address: '' })),
  ]).slice(0, ADDRESSES_MAX);
}

function knownMembers(s: ReplicaState, which: (peer: KnownPeer) => boolean): readonly PeerInfo[] {
  return [...s.knownPeers.values()].filter(which).map(({ member }) => member);
}

/** The voters followed by `others`, deduplicated by id and without this peer. */
function votersAnd(s: ReplicaState, others: readonly PeerInfo[]): readonly PeerInfo[] {
  const voters = (newestVoterSet(s)?.voters ?? []).map(
    (listed) => s.knownPeers.get(listed.key)?.member ?? listed,
  );
  const all = new Map<PeerId, PeerInfo>();
  for (const member of [...voters, ...others]) if (!all.has(member.id)) all.set(member.id, member);
  all.delete(s.self.id);
  return [...all.values()];
}

/** ADDRESSES: names and last known addresses of other peers, treated only as hints. */
export function onAddresses(s: ReplicaState, members: readonly PeerInfo[]): void {
  let room = remainingNonVoterSlots(s, 'told');
  for (const member of members) {
    if (member.key === s.self.key) continue;
    const known = s.knownPeers.get(member.key);
    const shouldSave = known === undefined ? room > 0 : isOnlyNamed(known) && member.address !== '';
    if (!shouldSave) continue;
    saveKnownPeer(s, { member, bound: false, promised: EPOCH_ZERO, nonce: 0 });
    markAddressesDirty(s);
    if (known === undefined) room--;
  }
}

/** A known peer's word on its own address. Like that in a HELLO, it holds until the next voter set with that peer. */
export function onOwnAddress(s: ReplicaState, key: PeerKey, address: string): void {
  const known = s.knownPeers.get(key);
  if (known === undefined || key === s.self.key || known.member.address === address) return;
  saveKnownPeer(s, { ...known, member: { ...known.member, address } });
  markAddressesDirty(s);
  markStatusDirty(s);
}

/** This non-voter is known only by name, from another peer's ADDRESSES. */
function isOnlyNamed({ bound, member, nonce }: KnownPeer): boolean {
  return !bound && nonce === 0 && member.address === '';
}
