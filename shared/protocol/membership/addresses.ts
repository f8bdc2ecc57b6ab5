/** Which peers this one dials, and the exchange of names and addresses. Each peer keeps only the newest ones, outside the log. */
import type { Addresses } from '../frames.ts';
import { markAddressesDirty, markStatusDirty, send } from '../output.ts';
import type { PeerState } from '../peers.ts';
import type { KnownPeer } from '../ready.ts';
import { type ReplicaState, isSelfVoter, newestVoterSet } from '../state.ts';
import { isTrustedPeer, wasVoter } from '../trust.ts';
import { EPOCH_ZERO, type PeerId } from '../types.ts';
import { writable } from '../writable.ts';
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
 * addresses: the recipient shows their messages but need not dial them (V10). Former members have none either.
 */
export function introductions(s: ReplicaState): Addresses {
  const online = knownMembers(s, (known) => hasOpenConnection(s, known));
  const met = knownMembers(s, ({ nonce }) => nonce !== 0);
  const members = votersAnd(s, [
    ...knownMembers(s, ({ bound }) => bound),
    ...online,
    ...met.map((member) => ({ ...member, address: '' })),
  ])
    .slice(0, ADDRESSES_MAX)
    .map((member) => (s.membership.former.has(member.key) ? { ...member, address: '' } : member));
  return { kind: 'addresses', members, online: online.map(({ id }) => id) };
}

function hasOpenConnection(s: ReplicaState, { member: { id, key } }: KnownPeer): boolean {
  const peer = s.peers.get(id);
  return peer?.isTransportOpen === true && peer.key === key;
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

/** ADDRESSES: any peer may name its own address, but only a trusted one those of others (V8). */
export function onAddresses(s: ReplicaState, from: PeerState, frame: Addresses): void {
  const own = frame.members.find(({ id, key }) => id === from.id && key === from.key);
  if (own !== undefined) {
    from.address = own.address;
    setAddress(s, from.key, own.address);
  } else if (isTrustedPeer(s, from)) onHints(s, frame.members, frame.online);
  else from.heldAddresses = frame;
}

/** Call when a voter set has become final, which may have made their senders trusted. */
export function applyHeldAddresses(s: ReplicaState): void {
  for (const peer of s.peers.values()) {
    const held = peer.heldAddresses;
    if (held === null || !isTrustedPeer(s, peer)) continue;
    peer.heldAddresses = null;
    onHints(s, held.members, held.online);
  }
}

/** Another peer's word on names and addresses. It replaces a known address only if that peer is `online` with the member, and this one is not. */
export function onHints(
  s: ReplicaState,
  members: readonly PeerInfo[],
  online: readonly PeerId[] = [],
): void {
  let room = remainingNonVoterSlots(s, 'told');
  for (const member of members) {
    if (member.key === s.self.key) continue;
    const known = s.knownPeers.get(member.key);
    if (known === undefined ? room > 0 : isOnlyNamed(known) && member.address !== '') {
      saveKnownPeer(s, { member, bound: false, promised: EPOCH_ZERO, nonce: 0 });
      markAddressesDirty(s);
      if (known === undefined) room--;
    } else if (known !== undefined && member.address !== '' && !hasOpenConnection(s, known)) {
      if (known.member.address === '' || online.includes(member.id))
        setAddress(s, member.key, member.address);
    }
  }
}

/** This peer's address has changed. Peers that connect later read it in the HELLO. */
export function onMoved(s: ReplicaState, address: string): void {
  writable(s).self = { ...s.self, address };
  for (const { id, isTransportOpen } of s.peers.values())
    if (isTransportOpen) send(s, id, { kind: 'addresses', members: [s.self], online: [] });
}

/** Replaces the address of a known peer. */
export function setAddress(s: ReplicaState, key: PeerKey, address: string): void {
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
