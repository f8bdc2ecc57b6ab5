/**
 * What a peer does when a member says that the group has gone on without it. A member can say so at any time and for any
 * reason. So only what this peer sees for itself counts: while its group can decide anything, nobody follows by themselves.
 * People are told all the same, or two parts of a group could go on side by side, and nobody would know.
 */
import type { NodeStatus, PeerKey, Seq } from './model.ts';
import { viewQuorum } from './quorum-view.ts';

/**
 * After this long without a quorum a peer believes that members are missing, milliseconds. People whose computer changes
 * its network are back after 4 to 8 seconds.
 */
const MISSING_MS = 15_000;

/**
 * If the member who has gone on was linked with this peer less than this time ago, the two are still together,
 * milliseconds.
 */
const COMPANY_MS = 60_000;

/** Members say at each call that the group has gone on. If none has said it for this long, it is forgotten, milliseconds. */
const OFFER_MS = 60_000;

/** A group that has gone on, as one of its members has shown it. */
export interface Offer {
  /** Who has decided it. */
  readonly by: PeerKey;
  /** The number with which it went on. */
  readonly from: Seq;
  /** When this peer heard of it first, and last, milliseconds of a monotonic clock. */
  readonly since: number;
  readonly heardAt: number;
}

/** What a peer knows by itself. All times are milliseconds of one monotonic clock. */
export interface Standpoint {
  readonly now: number;
  /** Since when it sees no quorum; null while there is one. */
  readonly withoutQuorumSince: number | null;
  /** When the last link with the member who has gone on ended; null if there was none. */
  readonly partedAt: number | null;
  /** Asked only when it matters: while there is a quorum, members may repeat for hours that they have gone on. */
  readonly status: () => Pick<NodeStatus, 'commit' | 'id' | 'lists' | 'members' | 'peers'>;
}

/** `wait`: perhaps later; `ask`: its user decides; `come-along`: there is nothing to ask; `forget`: nobody says so any more. */
export type Reaction = 'wait' | 'forget' | 'ask' | 'come-along';

export function reactionTo(offer: Offer, standpoint: Standpoint): Reaction {
  const { now, withoutQuorumSince } = standpoint;
  if (now - offer.heardAt > OFFER_MS) return 'forget';
  if (now - (withoutQuorumSince ?? offer.since) < MISSING_MS) return 'wait';
  return withoutQuorumSince !== null && comesAlong(offer, standpoint) ? 'come-along' : 'ask';
}

/**
 * True if this peer was with the voter who decided to go on, the two have no quorum together, and everything that is final
 * here stays as it is.
 */
function comesAlong({ by, from }: Offer, { now, partedAt, status }: Standpoint): boolean {
  const { commit, id, lists, members, peers } = status();
  const decider = members.find(({ key, voter }) => voter && key === by);
  const isTogether = partedAt !== null && now - partedAt < COMPANY_MS;
  if (decider === undefined || !isTogether || from <= commit) return false;
  const present = { id: decider.id, connected: true, suspected: false };
  return !viewQuorum({ id, lists, peers: [...peers, present] }).isQuorum;
}
