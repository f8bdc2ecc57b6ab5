/**
 * Decides whose word counts. Everybody who was let in can talk. About leaders, promises, marks, histories and
 * addresses this peer believes only peers that are, or were, on a list of voters that it knows (V8). So somebody with
 * an old invite can neither lead nor hold up or divide the group. It changes nothing.
 */
import { assertNever } from '../assert.ts';
import type { Heartbeat, ProtocolMessage } from './messages.ts';
import type { PeerState } from './peers.ts';
import { type State, electoratesInEffect, isIn, isQuorumOfEach, wallNow } from './state.ts';
import { EPOCH_ZERO, type Epoch, type Member, compareEpochs } from './types.ts';

/** More elections than there will ever be. */
const EPOCHS_MAX = 2 ** 32;
/**
 * A stranger may speak of epochs up to this number, or up to the highest that this peer knows of. The rest is left for the
 * elections after that.
 */
const STRANGE_EPOCHS_MAX = 2 ** 31;
/** 2026-01-01, milliseconds since 1970. */
const YEAR_2026 = 1_767_225_600_000;

/** True if this peer's word counts. */
export function counts(s: State, peer: PeerState): boolean {
  const { role, log } = s;
  if (role.kind === 'following' && role.leader === peer.id) return true;
  if (log.lists.length === 0 || wasVoter(s, peer)) return true;
  if (s.now - peer.metAt < s.config.aloneMs) return false;
  if (isNeededForAll(s)) return false;
  for (const other of s.peers.values()) if (other.connected && wasVoter(s, other)) return false;
  return true;
}

/** This peer alone is a quorum: nothing can have become final without it, so nobody knows more than it does. */
function isNeededForAll(s: State): boolean {
  return isQuorumOfEach(s, electoratesInEffect(s), (id) => id === s.self.id);
}

/** True if this peer would take the other one's word. As long as it has no history, it takes everybody's. */
export function knows(s: State, peer: Pick<Member, 'id' | 'key'>): boolean {
  return s.log.lists.length === 0 || wasVoter(s, peer);
}

/**
 * It is, or was, on a list of voters that this peer knows, or has heard of from another voter who still belongs to the
 * group.
 */
export function wasVoter(s: State, peer: Pick<Member, 'id' | 'key'>): boolean {
  const known = s.known.get(peer.key);
  if (known?.bound === true && known.member.id === peer.id) return true;
  if (s.log.lists.some(({ voters }) => isIn(voters, peer))) return true;
  const { former } = s.membership;
  for (const [by, lists] of s.told) {
    if (!former.has(by) && lists.some((list) => isIn(list, peer))) return true;
  }
  return false;
}

/** True for what anybody may say: words of people, and what it takes to hear them and to be heard. */
export function isTalk(message: ProtocolMessage): boolean {
  switch (message.kind) {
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
    // A newcomer that has promised more than the leader knows can't follow it until the leader hears of that.
    case 'reject':
      return true;
    case 'coordinator':
      return message.lead.kind === 'provisional';
    case 'election':
    case 'answer':
    case 'support':
    case 'refuse':
    case 'prepare':
    case 'promise':
    case 'accept':
    case 'entries':
    case 'join-refused':
    case 'addresses':
      return false;
    default:
      return assertNever(message, 'message');
  }
}

/**
 * The heartbeat of a peer whose word does not count, without its claims. It still says that the peer is there, and
 * which peers it hears.
 */
export function withoutClaims(heartbeat: Heartbeat): Heartbeat {
  return { ...heartbeat, established: false, epoch: EPOCH_ZERO, synchronising: null };
}

/**
 * True if there can have been so many elections by now, and `by` can know. A claim of more would use up the numbers,
 * or leave none for the next leader. Above {@link EPOCHS_MAX} there is a new number for each millisecond, so that
 * nobody can get far ahead of the others.
 */
export function isPossible(s: State, { number }: Epoch, by: PeerState | undefined): boolean {
  if (number <= Math.max(STRANGE_EPOCHS_MAX, s.highestNumber)) return true;
  if (by === undefined || !counts(s, by)) return false;
  return number <= EPOCHS_MAX || number <= EPOCHS_MAX + wallNow(s) - YEAR_2026;
}

/** The highest epoch of which a message speaks, as far as somebody acts on it. */
export function epochIn(message: ProtocolMessage): Epoch {
  switch (message.kind) {
    case 'heartbeat':
    case 'prepare':
    case 'promise':
    case 'ack':
      return message.epoch;
    case 'accept': {
      const last = message.entries.at(-1)?.epoch ?? message.epoch;
      return compareEpochs(last, message.epoch) > 0 ? last : message.epoch;
    }
    case 'reject':
      return message.promised;
    case 'coordinator':
      return message.lead.kind === 'established' ? message.lead.epoch : EPOCH_ZERO;
    case 'entries':
      return message.entries.at(-1)?.epoch ?? EPOCH_ZERO;
    default:
      return EPOCH_ZERO;
  }
}
