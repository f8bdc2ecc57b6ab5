/**
 * Decides which peers are trusted. Any admitted peer may chat, but claims about leaders, promises, commit indexes,
 * histories and addresses are accepted only from current or former members of a known voter set (V8). The holder of an
 * old invite therefore cannot lead, stall or split the group. All functions are read-only.
 */
import { assertNever } from '../util/assert.ts';
import type { Heartbeat, KeptHeartbeat, ProtocolFrame } from './frames.ts';
import type { PeerState } from './peers.ts';
import {
  type ReplicaState,
  isBehindCheckpoint,
  isInVoterSet,
  isQuorumAlone,
  isRolledBackAlone,
  wallTimeOf,
} from './state.ts';
import { EPOCH_ZERO, type Epoch, compareEpochs } from './types.ts';
import type { PeerInfo } from '../model.ts';

/** An epoch number that honest elections never reach. See {@link isPlausibleEpoch} for higher ones. */
const EPOCHS_MAX = 2 ** 32;
/**
 * An untrusted peer may name epochs up to this number, or up to the highest one known here. The remaining range is
 * reserved for later elections.
 */
export const UNTRUSTED_EPOCH_MAX = 2 ** 31;
/** 2026-01-01, milliseconds since 1970. */
const YEAR_2026 = 1_767_225_600_000;

/** True if this peer's protocol claims are trusted. */
export function isTrustedPeer(s: ReplicaState, peer: PeerState): boolean {
  const { role, log } = s;
  if (role.kind === 'following' && role.leader === peer.id) return true;
  if (log.voterSets.length === 0 || wasVoter(s, peer)) return true;
  if (s.membership.isBound && s.learners.has(peer.key)) return false;
  if (s.now - peer.metAt < s.config.aloneMs) return false;
  if (isInEveryQuorum(s)) return false;
  for (const other of s.peers.values()) if (other.isConnected && wasVoter(s, other)) return false;
  return true;
}

/** This peer alone is a quorum: nothing can have committed without it, so no other peer knows more. */
function isInEveryQuorum(s: ReplicaState): boolean {
  return isQuorumAlone(s) && !s.isStale && !isBehindCheckpoint(s);
}

/** True if the peer is known as a current or former voter. With an empty log, true for every peer. */
export function isKnownVoter(s: ReplicaState, peer: Pick<PeerInfo, 'id' | 'key'>): boolean {
  return s.log.voterSets.length === 0 || wasVoter(s, peer);
}

/** The peer is, or was, in a voter set known here or reported by a voter that is still a member. */
export function wasVoter(s: ReplicaState, peer: Pick<PeerInfo, 'id' | 'key'>): boolean {
  const known = s.knownPeers.get(peer.key);
  if (known?.bound === true && known.member.id === peer.id) return true;
  if (s.log.voterSets.some(({ voters }) => isInVoterSet(voters, peer))) return true;
  const { former } = s.membership;
  for (const [by, voterSets] of s.reportedVoterSets) {
    if (!former.has(by) && voterSets.some((voterSet) => isInVoterSet(voterSet, peer))) return true;
  }
  return false;
}

/** True if this peer may fetch final entries from `peer` (V8, M12, M13). */
export function isSource(s: ReplicaState, peer: PeerState): boolean {
  return isTrustedPeer(s, peer) || isRolledBackAlone(s) || mayBeLaterVoter(s, peer);
}

/** The voters that a stale peer meets may have missed the same entries, among them the one that gave this computer a vote (M13). */
function mayBeLaterVoter(s: ReplicaState, peer: PeerState): boolean {
  if (!s.isStale || s.role.kind === 'following' || s.learners.has(peer.key)) return false;
  return s.now - peer.metAt >= s.config.aloneMs;
}

/** True if this peer acts on such a frame from `peer`. */
export function acceptsFrame(s: ReplicaState, peer: PeerState, frame: ProtocolFrame): boolean {
  if (frame.kind === 'entries' && s.attempt?.kind !== 'synchronising') return isSource(s, peer);
  return isAllowedUntrusted(frame) || isTrustedPeer(s, peer);
}

/** True for frames that untrusted peers may send: those that carry chat messages, or are needed to send and receive them. */
function isAllowedUntrusted(frame: ProtocolFrame): boolean {
  switch (frame.kind) {
    case 'heartbeat':
    case 'submit':
    case 'offer':
    case 'want':
    case 'ack':
    case 'behind':
    case 'tentative':
    case 'fetch':
    case 'join':
    case 'leave':
    // Only for the sender's own address (membership/addresses.ts).
    case 'addresses':
    // A joining peer with a higher promise than the leader's epoch cannot follow until the leader learns of it.
    case 'reject':
      return true;
    case 'coordinator':
      return frame.lead.kind === 'provisional';
    case 'election':
    case 'answer':
    case 'support':
    case 'refuse':
    case 'prepare':
    case 'promise':
    case 'accept':
    case 'entries':
    case 'join-refused':
      return false;
    default:
      return assertNever(frame, 'message');
  }
}

/** Strips the claims from an untrusted peer's heartbeat. It still shows liveness and which peers the sender hears. */
export function withoutClaims(heartbeat: Heartbeat): KeptHeartbeat {
  return {
    ...heartbeat,
    established: false,
    epoch: EPOCH_ZERO,
    synchronising: null,
    testimony: null,
  };
}

/**
 * True if this epoch number is plausible by now, coming from `by`. An inflated number could exhaust the range and leave
 * none for the next leader. Above {@link EPOCHS_MAX} the limit grows by one per millisecond, so that no peer can get
 * far ahead of the others.
 */
export function isPlausibleEpoch(
  s: ReplicaState,
  epoch: Epoch,
  by: PeerState | undefined,
): boolean {
  if (epoch.number <= Math.max(UNTRUSTED_EPOCH_MAX, s.highestNumber)) return true;
  if (by === undefined || !isTrustedPeer(s, by)) return false;
  return isEpochWithinLimit(s, epoch);
}

/** True if this epoch number is within the limit for trusted peers, which grows with the wall clock. */
export function isEpochWithinLimit(s: ReplicaState, { number }: Epoch): boolean {
  return number <= EPOCHS_MAX || number <= EPOCHS_MAX + wallTimeOf(s) - YEAR_2026;
}

/** The highest epoch in a frame that the recipient would act on. */
export function epochIn(frame: ProtocolFrame): Epoch {
  switch (frame.kind) {
    case 'heartbeat':
    case 'prepare':
    case 'promise':
    case 'ack':
      return frame.epoch;
    case 'accept': {
      const last = frame.entries.at(-1)?.epoch ?? frame.epoch;
      return compareEpochs(last, frame.epoch) > 0 ? last : frame.epoch;
    }
    case 'reject':
      return frame.promised;
    case 'coordinator':
      return frame.lead.kind === 'established' ? frame.lead.epoch : EPOCH_ZERO;
    case 'entries':
      return frame.entries.at(-1)?.epoch ?? EPOCH_ZERO;
    default:
      return EPOCH_ZERO;
  }
}
