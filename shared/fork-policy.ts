/**
 * Decides how a peer reacts when a member announces that it has forked the group. Any member can claim that at any
 * time, so only the peer's own observations count: it never follows automatically while it meets a quorum. The
 * user is notified anyway, or two forks could continue side by side unnoticed.
 */
import type { PeerKey, Seq } from './model.ts';
import { statusQuorumOf } from './quorum-view.ts';
import { mayHaveMissedMail } from './status/mailbox.ts';
import type { PeerStatus } from './status/peer.ts';

/**
 * The time without a quorum after which the other voters are treated as missing, milliseconds. It exceeds the 4 to 8 seconds that a
 * computer needs to reconnect after changing networks.
 */
const MISSING_MS = 15_000;

/** The forking member still counts as present if it was connected less than this long ago. */
const RECENTLY_CONNECTED_MS = 60_000;

/** Members repeat a fork announcement on every dial. It expires if it is not repeated for this long. */
const ANNOUNCEMENT_EXPIRY_MS = 60_000;

/** A fork, as announced by one of its members. */
export interface ForkAnnouncement {
  /** The member that created the fork. */
  readonly by: PeerKey;
  /** The seq at which the fork begins. */
  readonly from: Seq;
  /** When this peer first and last received the announcement, monotonic milliseconds. */
  readonly since: number;
  readonly heardAt: number;
}

/** This peer's own observations. All times are milliseconds on one monotonic clock. */
export interface ForkObservations {
  readonly now: number;
  /** When this peer lost its quorum; null while it has one. */
  readonly withoutQuorumSince: number | null;
  /** When the last connection to the forking member closed; null if there was none. */
  readonly partedAt: number | null;
  readonly status: Pick<PeerStatus, 'commit' | 'id' | 'members' | 'peers' | 'voterSets'>;
}

/**
 * `wait`: decide later; `ask`: the user decides; `follow`: follow automatically; `forget`: the announcement has
 * expired.
 */
export type ForkReaction = 'wait' | 'forget' | 'ask' | 'follow';

export function reactionToFork(
  announcement: ForkAnnouncement,
  observed: ForkObservations,
): ForkReaction {
  const { now, withoutQuorumSince } = observed;
  if (now - announcement.heardAt > ANNOUNCEMENT_EXPIRY_MS) return 'forget';
  if (now - (withoutQuorumSince ?? announcement.since) < MISSING_MS) return 'wait';
  return withoutQuorumSince !== null && followsAutomatically(announcement, observed)
    ? 'follow'
    : 'ask';
}

/** What a peer knows about a fork of a group without typed ids. */
export interface TakeoverObservations {
  /** The named successor or an admin has made the fork, or an admin has followed it. */
  readonly isEntitled: boolean;
  /** This peer has no history yet, or none that reaches its own admission. */
  readonly isNewcomer: boolean;
  /** The last seq that this peer's history shares with the fork. */
  readonly sharedTo: Seq;
  /** The seq of this peer's last final message. Any later entries record only elections and voter sets. */
  readonly lastMessageSeq: Seq;
  readonly status: Pick<
    PeerStatus,
    'commit' | 'established' | 'id' | 'leader' | 'mailbox' | 'peers' | 'voterSets'
  >;
}

/** Like {@link reactionToFork}, without its delay. A voter that is a quorum only by itself follows too: it is the one that was missed. */
export function reactionToTakeover(
  observed: TakeoverObservations,
): Exclude<ForkReaction, 'forget'> {
  const { isEntitled, isNewcomer, lastMessageSeq, sharedTo, status } = observed;
  const { connected, isQuorum } = statusQuorumOf(status);
  const meetsQuorum =
    (isQuorum && connected.some((id) => id !== status.id)) ||
    (status.established && status.leader !== status.id);
  if (meetsQuorum || lastMessageSeq > sharedTo) return 'ask';
  if (isEntitled) return 'follow';
  // The records that entitle the fork's author may be among the mail that is being reposted.
  if (mayHaveMissedMail(status.mailbox) && status.commit < sharedTo) return 'wait';
  // A newcomer can't tell who is an admin, and would be in the fork had it joined a moment later (R5).
  return isNewcomer ? 'follow' : 'ask';
}

/**
 * Whether to follow the fork automatically. True if this peer was recently connected to the forking voter, the connected voters would be no
 * quorum even with that voter, and the fork changes none of this peer's final entries.
 */
function followsAutomatically(
  { by, from }: ForkAnnouncement,
  { now, partedAt, status }: ForkObservations,
): boolean {
  const { commit, id, voterSets, members, peers } = status;
  const forker = members.find(({ key, voter }) => voter && key === by);
  const wasConnected = partedAt !== null && now - partedAt < RECENTLY_CONNECTED_MS;
  if (forker === undefined || !wasConnected || from <= commit) return false;
  const present = { id: forker.id, connected: true, suspected: false };
  return !statusQuorumOf({ id, voterSets, peers: [...peers, present] }).isQuorum;
}
