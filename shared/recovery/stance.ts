/**
 * A peer's stance towards its own log: whether to hold its vote, to follow a fork or ask about it, to take over, or to repair. It follows
 * from the stored `Recovery`, observations and the time alone. main/peer/succession/ gathers those before each turn of the replica, and
 * carries the stance out.
 */
import {
  type ForkAnnouncement,
  type ForkReaction,
  reactionToFork,
  reactionToTakeover,
} from '../fork-policy.ts';
import { isCurrentMember, isLive, type PeerKey, type Seq } from '../model.ts';
import { isQuorumOfEach } from '../quorum-view.ts';
import type { PeerStatus } from '../status/peer.ts';
import { STALLED_AFTER_MS, stallOf } from '../succession.ts';
import { DAY_MS, type Now } from '../util/durations.ts';
import type { ForkStanding } from './forks.ts';
import {
  type Doubt,
  isRepairing,
  needsChallenge,
  type Recovery,
  runningRepairOf,
} from './recovery.ts';

/** How long after the first answer a restored voter waits for the others. */
const ANSWERS_AWAITED_MS = DAY_MS;

/** A fork that a member has announced. */
export interface SeenFork extends ForkAnnouncement, ForkStanding {
  /** Its group id. */
  readonly id: string;
  readonly sharedTo: Seq;
  /** See `ForkObservations.partedAt`. */
  readonly partedAt: number | null;
  readonly reported: ForkReaction | null;
  /** The devices that were in it when they were last heard. */
  readonly heardIn: readonly PeerKey[];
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
  readonly recovery: Recovery;
  /** The other members' devices that have their history from elsewhere than this copy. */
  readonly attesters: readonly PeerKey[];
  /** Whether a device may still connect and write. */
  readonly isAuthorised: (device: PeerKey) => boolean;
  /** Whether a device whose final log ends at `commit` may still fill a hole of this log. Absent if the log has none. */
  readonly mayFillHole?: ((device: PeerKey, commit: Seq) => boolean) | undefined;
  /** A lost record may have taken a right away, and neither a member nor an admin has settled that yet. */
  readonly areRightsUnknown?: boolean;
  /** A record written since the doubt arose is final, so a quorum has vouched for this log. */
  readonly isChallengeFinal: boolean;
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
}

export interface Stance {
  /** Why this peer must not be a quorum by itself (M7, M10). It orders provisionally meanwhile. */
  readonly hold:
    | 'left'
    | 'handed-over'
    | 'forking'
    | 'repairing'
    | 'in-doubt'
    | 'unread-mail'
    | null;
  /** It takes no part in elections either: with a voter that has missed the same entries, it would number them again. */
  readonly abstains: boolean;
  /** `confirmed`: attesters show that the log lacks nothing (M11). `moot`: there is no doubt, or its reason is gone. */
  readonly doubt: 'open' | 'confirmed' | 'moot';
  /** The attesters that keep the doubt open. */
  readonly awaited: readonly PeerKey[];
  /** It is time to write the record whose receipts count as answers. */
  readonly challenges: boolean;
  /** The attesters that are not connected. */
  readonly unmet: readonly PeerKey[];
  /** The members in a fork that this peer won't follow, and that they may never leave because one of the two has no weight (R3). */
  readonly splitFrom: readonly PeerKey[];
  /** The highest seq that may become final, because the fork to be followed replaces the later ones. */
  readonly commitLimit: Seq;
  readonly action:
    | { readonly kind: 'none' | 'stop' | 'take-over' | 'repair' | 'restart-as-old-copy' }
    | { readonly kind: 'follow' | 'ask'; readonly by: PeerKey };
}

export function stanceOf(situation: Situation): Stance {
  const { forks, hasHandedOver, mail, now, recovery, status, attesters } = situation;
  const { doubt, hasLeft } = recovery;
  const awaited = doubt === null ? [] : awaitedIn(situation, doubt);
  const { areRightsUnknown = false } = situation;
  const outcome = doubt === null ? 'moot' : outcomeOf(situation, doubt, awaited);
  const isInDoubt = areRightsUnknown || outcome === 'open';
  const followed = forks.find((fork) => reactionTo(situation, fork) === 'follow');
  const holds = [
    hasLeft && 'left',
    hasHandedOver && 'handed-over',
    followed !== undefined && 'forking',
    isRepairing(recovery, status.commit, now.wall) && 'repairing',
    (isInDoubt || hasVoteOfOriginal(situation)) && 'in-doubt',
    mail === 'awaited' && 'unread-mail',
  ] as const;
  return {
    hold: holds.find((reason) => reason !== false) ?? null,
    abstains:
      areRightsUnknown || (isInDoubt && doubt?.kind === 'restored') || hasVoteOfOriginal(situation),
    doubt: isInDoubt ? 'open' : outcome,
    awaited: isInDoubt ? awaited : [],
    challenges:
      isInDoubt && mail === 'read' && doubt?.challenge === null && needsChallenge(doubt.kind),
    unmet: attesters.filter((key) => !isConnected(status, key)),
    splitFrom: forks.flatMap((fork) => splitBy(fork, status)),
    commitLimit: followed?.sharedTo ?? Infinity,
    action: actionOf(situation, followed, isInDoubt),
  };
}

/**
 * What to do when the member `by` remembers a higher promise of this peer than its folder holds (S7). An old copy can't know whether the
 * quorum has come to need its id, so it keeps the id, and doubts its log (M8, R1). Only a peer that has lost its whole log takes a new id (S11).
 */
export function reactionToRefusal(
  { recovery, status }: Pick<Situation, 'recovery' | 'status'>,
  by: PeerKey,
): 'promise-again' | 'restart-as-old-copy' | 'take-new-id' {
  const { doubt, unmet } = recovery;
  if (status.commit === 0) return 'take-new-id';
  const isExplained = doubt === null ? unmet.includes(by) : doubt.kind === 'restored';
  return isExplained ? 'promise-again' : 'restart-as-old-copy';
}

/** No fetch is under way, and no connected peer has more final entries. */
export function isLevelWithPeers({ commit, peers, progress }: PeerStatus): boolean {
  return progress === null && !peers.some((peer) => isLive(peer) && peer.commit > commit);
}

/** Whether this peer has all that an established leader has in this fork. Unlike `isCaughtUp`, that needs no word of a relay. */
export function isLed(status: PeerStatus): boolean {
  return status.established && status.voterSets.length > 0 && isLevelWithPeers(status);
}

/** A fork begins with one voter, and only a leader gives further votes. So a vote that no leader has given this copy is its lost original's (R9). */
function hasVoteOfOriginal({ recovery, status }: Situation): boolean {
  const { doubt, oldCopy } = recovery;
  if (oldCopy !== 'in-new-fork' || doubt?.kind === 'restored' || status.established) return false;
  return status.voterSets.some((ids) => ids.includes(status.id));
}

function isConnected({ peers }: PeerStatus, key: PeerKey): boolean {
  return peers.some((peer) => peer.key === key && isLive(peer));
}

function outcomeOf(
  { activeAt, isChallengeFinal, mail, mayFillHole, status, attesters }: Situation,
  { answers, kind }: Doubt,
  awaited: readonly PeerKey[],
): Stance['doubt'] {
  if (mail === 'awaited') return 'open';
  // A hole may hide a voter set or a removal.
  if (awaited.some((key) => mayFillHole?.(key, answers[key] ?? 0))) return 'open';
  const isAnswered = attesters.some((key) => (answers[key] ?? 0) > 0);
  // A log without a voter set knows neither its attesters, nor whether this peer has a vote.
  const knowsVoters = status.voterSets.length > 0;
  if (status.stale !== true && (kind === 'behind' || status.established)) return 'moot';
  if (kind === 'away' && (mail === 'read' || isAnswered)) return 'moot';
  const isAlone = knowsVoters && attesters.every((key) => activeAt(key) === 0);
  if (!needsChallenge(kind) && (mail === 'off' || isAlone)) return 'moot';
  const isConfirmed = isChallengeFinal || (isAnswered && awaited.length === 0);
  return isConfirmed && knowsVoters ? 'confirmed' : 'open';
}

/** The devices that have reported more final entries, and the attesters whose answer is still needed. */
function awaitedIn(situation: Situation, doubt: Doubt): readonly PeerKey[] {
  const { activeAt, hasTypedIds, isAuthorised, mail, now, status, attesters } = situation;
  const { firstAnswerAt, kind, since } = doubt;
  const answers = Object.fromEntries(
    Object.entries(doubt.answers).filter(([key]) => isAuthorised(key)),
  );
  // A deadline counts only once the answers that came meanwhile can have been read.
  const isInTouch = mail === 'read' || status.peers.some(isLive);
  const waitedMs = isInTouch ? Math.abs(now.wall - (firstAnswerAt ?? now.wall)) : 0;
  // A device may get lost before it delivers.
  const ahead = Object.keys(answers).filter(
    (key) =>
      ((answers[key] ?? 0) > status.commit || situation.mayFillHole?.(key, answers[key] ?? 0)) &&
      (waitedMs < STALLED_AFTER_MS || status.progress !== null || isConnected(status, key)),
  );
  const voterIds = status.voterSets.flat();
  const voters = status.members.filter(({ id }) => voterIds.includes(id));
  const answered = voters.flatMap(({ id, key }) => (key in answers ? id : []));
  // Nothing has become final without one of a quorum, not even another voter set.
  if (!needsChallenge(kind) || isQuorumOfEach(answered, status.voterSets)) return ahead;
  const isOverdue = waitedMs >= ANSWERS_AWAITED_MS;
  const needsVoter = hasTypedIds && answered.length === 0;
  // One attester may have missed the same entries. The votes may have moved since, even to this device, so any other may hold them.
  const isNeeded = (key: PeerKey): boolean => {
    const hasVote = voters.some((voter) => voter.key === key);
    const wasActive = activeAt(key) === 0 || activeAt(key) > since - STALLED_AFTER_MS;
    return hasVote && needsVoter ? true : wasActive && !isOverdue;
  };
  return [...ahead, ...attesters.filter((key) => !(key in answers) && isNeeded(key))];
}

/** A descendant prevails, then the greater weight or, without weights, an admin's fork, and then the lower id. */
function prevails({ isEntitled, rivalry, sharedTo }: SeenFork, { commit }: PeerStatus): boolean {
  if (rivalry === null) return true;
  if (rivalry.kind === 'weighed') return rivalry.prevails;
  if (rivalry.isOutlived) return false;
  const { hasLowerId, hasOwnAuthor, isByAdmin, isOwnByAdmin } = rivalry;
  // A shorter log may lack the appointment of either author.
  if (commit < sharedTo) return hasOwnAuthor || (hasLowerId && (isEntitled || !isOwnByAdmin));
  return isByAdmin === isOwnByAdmin ? hasLowerId : isByAdmin;
}

function splitBy(fork: SeenFork, status: PeerStatus): readonly PeerKey[] {
  if (fork.rivalry?.kind === 'weighed' || prevails(fork, status)) return [];
  return status.members
    .filter(isCurrentMember)
    .flatMap(({ key }) => (fork.heardIn.includes(key) && !isConnected(status, key) ? key : []));
}

function reactionTo(situation: Situation, fork: SeenFork): ForkReaction {
  const { hasForkFailed, hasTypedIds, lastMessageSeq, now, status, withoutQuorumSince } = situation;
  const { author, hasFollowers, isEntitled, partedAt, reported, sharedTo } = fork;
  // A fork that a member has followed outlives its author's membership.
  if (author === 'removed' && !hasFollowers) return 'forget';
  if (!prevails(fork, status)) return 'forget';
  // Its author may be an admin only because her dismissal is lost here.
  if (situation.areRightsUnknown === true) return 'ask';
  const repair = runningRepairOf(situation.recovery, now.wall);
  // Without weights the order of rivals can go in a circle: each pair is judged at another entry, and a cut makes the log too short to judge.
  if (hasForkFailed || repair?.left?.includes(fork.id) === true) return 'ask';
  // The user has asked for the group's order, and an admin has since said which one that is. So does the weight of a rival, whose
  // author may be an admin only in the other order, and so does a second member (R7).
  const isSettled = hasFollowers || fork.rivalry?.kind === 'weighed';
  const isChosen = isEntitled || (isSettled && author !== 'dismissed');
  if (isChosen && repair !== null) return 'follow';
  if (hasTypedIds)
    return (
      reported ?? reactionToFork(fork, { now: now.monotonic, withoutQuorumSince, partedAt, status })
    );
  if (author === 'dismissed') return 'ask';
  const isNewcomer = status.commit === 0 || !situation.isAuthorised(status.key);
  return reactionToTakeover({ isEntitled, isNewcomer, lastMessageSeq, sharedTo, status });
}

function actionOf(
  situation: Situation,
  followed: SeenFork | undefined,
  isInDoubt: boolean,
): Stance['action'] {
  const { forks, hasForkFailed, mail, now, recovery, status } = situation;
  if (recovery.hasLeft) return { kind: 'stop' };
  if (mail === 'awaited') return { kind: 'none' };
  if (followed !== undefined) return { kind: 'follow', by: followed.by };
  if (hasVoteOfOriginal(situation)) return { kind: 'restart-as-old-copy' };
  const isConsented = runningRepairOf(recovery, now.wall) !== null;
  if (status.diverged && isConsented && !hasForkFailed) return { kind: 'repair' };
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
  if (
    forks.some((fork) => prevails(fork, status) && fork.isEntitled && fork.author !== 'dismissed')
  )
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
