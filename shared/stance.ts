/**
 * A peer's stance towards its own log: whether to hold its vote, to follow a fork or ask about it, to take over, or to repair. It follows
 * from observations and the time alone. main/peer/succession/ gathers those before each turn of the replica, and carries the stance out.
 */
import {
  type ForkAnnouncement,
  type ForkReaction,
  reactionToFork,
  reactionToTakeover,
} from './fork-policy.ts';
import { isLive, type PeerKey, type Seq } from './model.ts';
import { isQuorumOfEach } from './quorum-view.ts';
import type { PeerStatus } from './status/peer.ts';
import { soleVoterOf, STALLED_AFTER_MS, stallOf } from './succession.ts';
import { DAY_MS, type Now } from './util/durations.ts';

/** How long after the first answer a restored voter waits for the others. */
const ANSWERS_AWAITED_MS = DAY_MS;

/**
 * Why this log may lack entries that are final elsewhere, from the weakest reason to the strongest:
 * - `away`: after a week the others may have taken over. A relay or a connected member would tell.
 * - `mail-expired`: the folder may be an old copy whose original's letters are gone. One letter that it has not seen, or a connection, answers.
 * - `behind`: a checkpoint exceeds the log of a sole voter.
 * - `restored`: the folder is known to be an old copy.
 *
 * For the last two only a connection answers, or a receipt for a record written since, like the nonce in Viewstamped Replication's
 * recovery. Letters as such don't: a relay may have been restored together with the folder.
 */
export const DOUBT_KINDS = ['away', 'mail-expired', 'behind', 'restored'] as const;

export interface Doubt {
  readonly kind: (typeof DOUBT_KINDS)[number];
  /** This folder's last contact with the group before the doubt arose; 0 if unknown. */
  readonly since: number;
  /** The commit index of each witness that has answered. */
  readonly answers: Readonly<Record<PeerKey, Seq>>;
  readonly firstAnswerAt: number | null;
  /** The other members' devices that have their history from elsewhere than this copy. */
  readonly witnesses: readonly PeerKey[];
  /** A record written since is final, so a quorum has vouched for this log. */
  readonly isChallengeFinal: boolean;
}

/** A fork that a member has announced. */
export interface SeenFork extends ForkAnnouncement {
  readonly sharedTo: Seq;
  /** See `ForkObservations.partedAt`. */
  readonly partedAt: number | null;
  /** It descends from this peer's fork, or is the better rival. */
  readonly prevails: boolean;
  /** See `TakeoverObservations.isEntitled`. */
  readonly isEntitled: boolean;
  readonly author: 'member' | 'dismissed' | 'removed';
  readonly reported: ForkReaction | null;
}

export interface Situation {
  readonly now: Now;
  readonly status: PeerStatus;
  readonly hasTypedIds: boolean;
  /** When a device was last known to run, by the wall clock; 0 if the mailbox doesn't serve it. */
  readonly activeAt: (device: PeerKey) => number;
  /** `awaited`: the first seconds after the start (M7). `unread`: no relay has answered since. */
  readonly mail: 'off' | 'awaited' | 'unread' | 'read';
  /** This peer has all that the relays and the connected peers can give it now. */
  readonly isCaughtUp: boolean;
  readonly doubt: Doubt | null;
  /** The best first. */
  readonly forks: readonly SeenFork[];
  /** See `ForkObservations` and `TakeoverObservations`. */
  readonly withoutQuorumSince: number | null;
  readonly lastMessageSeq: Seq;
  /** The store has refused a fork at this start. Trying again unasked would restart the peer for ever. */
  readonly hasForkFailed: boolean;
  readonly hasHandedOver: boolean;
  /** The sole voter's handover. */
  readonly handover: { readonly successor: PeerKey; readonly seq: Seq } | null;
  readonly takesOver: 'never' | 'if-named' | 'if-named-or-excluding';
  readonly isExcludedBySelf: (device: PeerKey) => boolean;
  /** Where the repair that the user has asked for has cut the log; null if none is under way. */
  readonly repairedAfter: Seq | null;
}

export interface Stance {
  /** Why this peer must not be a quorum by itself (M7, M10). It orders provisionally meanwhile. */
  readonly hold: 'handed-over' | 'forking' | 'repairing' | 'in-doubt' | 'unread-mail' | null;
  /** It takes no part in elections either: with a voter that has missed the same entries, it would number them again. */
  readonly abstains: boolean;
  /** `confirmed`: witnesses show that the log lacks nothing (M11). `moot`: there is no doubt, or its reason is gone. */
  readonly doubt: 'open' | 'confirmed' | 'moot';
  /** The witnesses that keep the doubt open. */
  readonly awaited: readonly PeerKey[];
  /** The highest seq that may become final, because the fork to be followed replaces the later ones. */
  readonly commitLimit: Seq;
  readonly action:
    | { readonly kind: 'none' | 'take-over' | 'repair' }
    | { readonly kind: 'follow' | 'ask'; readonly by: PeerKey };
}

export function stanceOf(situation: Situation): Stance {
  const { doubt, forks, hasHandedOver, hasTypedIds, mail, repairedAfter, status } = situation;
  const awaited = doubt === null ? [] : awaitedIn(situation, doubt);
  const outcome = doubt === null ? 'moot' : outcomeOf(situation, doubt, awaited);
  const isInDoubt = outcome === 'open';
  const followed = forks.find((fork) => reactionTo(situation, fork) === 'follow');
  const holds = [
    hasHandedOver && 'handed-over',
    followed !== undefined && 'forking',
    status.commit <= (repairedAfter ?? -1) && 'repairing',
    isInDoubt && 'in-doubt',
    mail === 'awaited' && 'unread-mail',
  ] as const;
  return {
    hold: holds.find((reason) => reason !== false) ?? null,
    abstains: isInDoubt && doubt?.kind === 'restored' && !hasTypedIds,
    doubt: outcome,
    awaited: isInDoubt ? awaited : [],
    commitLimit: followed?.sharedTo ?? Infinity,
    action: actionOf(situation, followed, isInDoubt),
  };
}

export function needsChallenge(kind: Doubt['kind']): boolean {
  return kind === 'behind' || kind === 'restored';
}

function outcomeOf(
  { activeAt, mail, status }: Situation,
  { answers, isChallengeFinal, kind, witnesses }: Doubt,
  awaited: readonly PeerKey[],
): Stance['doubt'] {
  if (mail === 'awaited') return 'open';
  const isAnswered = Object.values(answers).some((commit) => commit > 0);
  // A log without a voter set knows neither its witnesses, nor whether this peer has a vote.
  const knowsVoters = status.voterSets.length > 0;
  if (status.stale !== true && (kind === 'behind' || status.established)) return 'moot';
  if (kind === 'away' && (mail === 'read' || isAnswered)) return 'moot';
  const isAlone = knowsVoters && witnesses.every((key) => activeAt(key) === 0);
  if (!needsChallenge(kind) && (mail === 'off' || isAlone)) return 'moot';
  const isConfirmed = isChallengeFinal || (isAnswered && awaited.length === 0);
  return isConfirmed && knowsVoters ? 'confirmed' : 'open';
}

/** The witnesses that have reported more final entries, and those whose answer is still needed. */
function awaitedIn(situation: Situation, doubt: Doubt): readonly PeerKey[] {
  const { activeAt, hasTypedIds, mail, now, status } = situation;
  const { answers, firstAnswerAt, kind, since, witnesses } = doubt;
  // A deadline counts only once the answers that came meanwhile can have been read.
  const isInTouch = mail === 'read' || status.peers.some(isLive);
  const waitedMs = isInTouch ? Math.abs(now.wall - (firstAnswerAt ?? now.wall)) : 0;
  // A witness may get lost before it delivers, or may lie.
  const ahead = Object.keys(answers).filter(
    (key) =>
      (answers[key] ?? 0) > status.commit &&
      (waitedMs < STALLED_AFTER_MS || status.progress !== null),
  );
  const voterIds = status.voterSets.flat();
  const voters = status.members.filter(({ id }) => voterIds.includes(id));
  const answered = voters.flatMap(({ id, key }) => (key in answers ? id : []));
  const isVoteNeeded = voterIds.includes(status.id) && !isQuorumOfEach(answered, status.voterSets);
  if (!needsChallenge(kind) || !isVoteNeeded) return ahead;
  const isOverdue = waitedMs >= ANSWERS_AWAITED_MS;
  const isSole = soleVoterOf(status) === status.key;
  // One witness may have missed the same entries. Any device may hold a sole voter's; a quorum's are at another voter.
  const isNeeded = (key: PeerKey): boolean => {
    const hasVote = voters.some((voter) => voter.key === key);
    const wasActive = activeAt(key) === 0 || activeAt(key) > since - STALLED_AFTER_MS;
    return hasVote && hasTypedIds ? true : (hasVote || isSole) && wasActive && !isOverdue;
  };
  return [...ahead, ...witnesses.filter((key) => !(key in answers) && isNeeded(key))];
}

function reactionTo(situation: Situation, fork: SeenFork): ForkReaction {
  const { hasForkFailed, hasTypedIds, lastMessageSeq, now, status, withoutQuorumSince } = situation;
  const { author, isEntitled, partedAt, prevails, reported, sharedTo } = fork;
  // A fork that an admin has followed outlives its author's membership.
  if (author === 'removed' && (hasTypedIds || !isEntitled)) return 'forget';
  if (hasTypedIds)
    return (
      reported ?? reactionToFork(fork, { now: now.monotonic, withoutQuorumSince, partedAt, status })
    );
  if (!prevails) return 'forget';
  if (hasForkFailed || author === 'dismissed') return 'ask';
  return reactionToTakeover({ isEntitled, lastMessageSeq, sharedTo, status });
}

function actionOf(
  situation: Situation,
  followed: SeenFork | undefined,
  isInDoubt: boolean,
): Stance['action'] {
  const { forks, hasForkFailed, mail, repairedAfter, status } = situation;
  if (mail === 'awaited') return { kind: 'none' };
  if (followed !== undefined) return { kind: 'follow', by: followed.by };
  if (status.diverged && repairedAfter !== null && !hasForkFailed) return { kind: 'repair' };
  if (!isInDoubt && isTakeoverDue(situation)) return { kind: 'take-over' };
  const asked = forks.find((fork) => reactionTo(situation, fork) === 'ask');
  return asked === undefined ? { kind: 'none' } : { kind: 'ask', by: asked.by };
}

/** A handover names this device, or its user has shut out a voter that the quorum needs. */
function isTakeoverDue(situation: Situation): boolean {
  const { activeAt, forks, handover, isExcludedBySelf, now, status, takesOver } = situation;
  if (takesOver === 'never' || situation.hasTypedIds || situation.hasForkFailed) return false;
  if (status.established || status.diverged || !situation.isCaughtUp) return false;
  // The successor or an admin has taken over already. Any other member's fork holds nobody up.
  if (forks.some((fork) => fork.prevails && fork.isEntitled && fork.author !== 'dismissed'))
    return false;
  if (handover !== null) return handover.successor === status.key && status.commit >= handover.seq;
  const stall = stallOf(status, { activeAt, now: now.wall });
  return (
    takesOver === 'if-named-or-excluding' &&
    stall?.kind === 'voters-gone' &&
    stall.takeover === 'allowed' &&
    stall.missing.some(isExcludedBySelf)
  );
}
