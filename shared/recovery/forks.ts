/** What a peer makes of the forks that members have announced: their order, and the standing of their authors. stance.ts acts on it. */
import type { PeerKey, Seq } from '../model.ts';

/** What a fork's signed roots say about its place among the others. Every peer reads them alike, whatever its log holds. */
export interface ForkOrder<Fork> {
  readonly descends: (fork: Fork, from: Fork) => boolean;
  /** How many forks of its lineage an admin has made. Null if it doesn't say, as with typed ids, and in some stored forks. */
  readonly weightOf: (fork: Fork) => number | null;
  readonly hasLowerId: (fork: Fork, other: Fork) => boolean;
}

/** The weight of a new fork (R2). It is never below an ancestor's, so a `parent` without one counts all its `forks`. */
export function weightAfter(
  parent: { readonly weight: number | null; readonly forks: number },
  by: 'admin' | 'member',
): number {
  return (parent.weight ?? parent.forks) + (by === 'admin' ? 1 : 0);
}

/** Whether `fork` descends from `other`, or is its rival and has more weight, or else the lower id (R2). */
export function supersedes<Fork>(
  fork: Fork,
  other: Fork,
  { descends, hasLowerId, weightOf }: ForkOrder<Fork>,
): boolean {
  if (descends(fork, other) || descends(other, fork)) return descends(fork, other);
  const [ours, theirs] = [weightOf(fork), weightOf(other)];
  const isDecided = ours !== null && theirs !== null && ours !== theirs;
  return isDecided ? ours > theirs : hasLowerId(fork, other);
}

function areWeighed<Fork>(a: Fork, b: Fork, { weightOf }: ForkOrder<Fork>): boolean {
  return weightOf(a) !== null && weightOf(b) !== null;
}

/** How an announced fork compares with this peer's own, if neither descends from the other. */
export type Rivalry = { readonly kind: 'weighed'; readonly prevails: boolean } | UnweighedRivalry;

/** One of the two has no weight, so each side ranks them by its own log. */
interface UnweighedRivalry {
  readonly kind: 'unweighed';
  readonly hasLowerId: boolean;
  /** At the last entry that both share, so that both sides judge alike. */
  readonly isByAdmin: boolean;
  readonly isOwnByAdmin: boolean;
  /** The author of this peer's fork has followed it. This log may be too short to show why. */
  readonly hasOwnAuthor: boolean;
  /** An admin has gone on to a fork that descends from it. Only that one is compared, or three forks could each prevail over the next. */
  readonly isOutlived: boolean;
}

export interface ForkStanding {
  /** Null if it descends from this peer's fork. */
  readonly rivalry: Rivalry | null;
  /** A present member other than its author is known to be in it. */
  readonly hasFollowers: boolean;
  /** See `TakeoverObservations.isEntitled`. */
  readonly isEntitled: boolean;
  readonly author: 'member' | 'dismissed' | 'removed';
}

export interface ForkClaim<Fork> {
  readonly fork: Fork;
  readonly by: PeerKey;
  /** The last seq that this peer's history shares with the fork. */
  readonly sharedTo: Seq;
  /** The members that have shown that they are in the fork. */
  readonly followers: ReadonlySet<PeerKey>;
}

/** What a peer knows of its group. */
export interface ForkJudge<Fork> extends ForkOrder<Fork> {
  readonly self: PeerKey;
  /** This peer's fork; null if its group was never forked. */
  readonly own: Pick<ForkClaim<Fork>, 'by' | 'fork'> | null;
  /** The device to which the sole voter has handed over, unless it was removed. */
  readonly successor: PeerKey | null;
  readonly lastSharedSeq: (a: Fork, b: Fork) => Seq;
  readonly isMember: (key: PeerKey) => boolean;
  readonly isAdmin: (key: PeerKey) => boolean;
  readonly wasAdminAt: (key: PeerKey, seq: Seq) => boolean;
  readonly isDismissed: (key: PeerKey) => boolean;
  readonly isRemoved: (key: PeerKey) => boolean;
}

function hasFollowers<Fork>(
  { by, followers }: Pick<ForkClaim<Fork>, 'by' | 'followers'>,
  isMember: ForkJudge<Fork>['isMember'],
): boolean {
  return [...followers].some((key) => key !== by && isMember(key));
}

/** A peer keeps one claim for each author: the best. Of a removed author, it prefers a fork that a member is in (R8). */
export function replaces<Fork>(
  claim: Pick<ForkClaim<Fork>, 'by' | 'followers' | 'fork'>,
  earlier: typeof claim,
  judge: ForkOrder<Fork> & Pick<ForkJudge<Fork>, 'isMember' | 'isRemoved'>,
): boolean {
  const isFollowed = hasFollowers(claim, judge.isMember);
  const isDecided =
    judge.isRemoved(claim.by) && isFollowed !== hasFollowers(earlier, judge.isMember);
  return isDecided ? isFollowed : supersedes(claim.fork, earlier.fork, judge);
}

/** The claims with their standing, the best first. */
export function judgeForks<Fork, Claim extends ForkClaim<Fork>>(
  claims: readonly Claim[],
  judge: ForkJudge<Fork>,
): readonly (Claim & ForkStanding)[] {
  const { isAdmin, isDismissed, isMember, isRemoved, self, successor } = judge;
  const mayTakeOver = (key: PeerKey): boolean =>
    (isAdmin(key) || key === successor) && !isDismissed(key);
  const standingOf = (key: PeerKey): ForkStanding['author'] => {
    if (isRemoved(key)) return 'removed';
    return key !== self && isDismissed(key) ? 'dismissed' : 'member';
  };
  return claims
    .toSorted((a, b) => (isBetter(a, b, judge) ? -1 : 1))
    .map((claim) => ({
      ...claim,
      rivalry: rivalryOf(claim, claims, judge),
      hasFollowers: hasFollowers(claim, isMember),
      // This folder may be an old copy of the fork's author.
      isEntitled: claim.by === self || [claim.by, ...claim.followers].some(mayTakeOver),
      author: standingOf(claim.by),
    }));
}

/** As their members will judge, so that a peer that has joined neither needs to follow only once. */
function isBetter<Fork>(a: ForkClaim<Fork>, b: ForkClaim<Fork>, judge: ForkJudge<Fork>): boolean {
  const { descends, lastSharedSeq, wasAdminAt } = judge;
  const areRivals = !descends(a.fork, b.fork) && !descends(b.fork, a.fork);
  const sharedTo = lastSharedSeq(a.fork, b.fork);
  const isByAdmin = wasAdminAt(a.by, sharedTo);
  const isByLog = areRivals && !areWeighed(a.fork, b.fork, judge);
  return isByLog && isByAdmin !== wasAdminAt(b.by, sharedTo)
    ? isByAdmin
    : supersedes(a.fork, b.fork, judge);
}

function rivalryOf<Fork>(
  { by, followers, fork, sharedTo }: ForkClaim<Fork>,
  claims: readonly ForkClaim<Fork>[],
  judge: ForkJudge<Fork>,
): Rivalry | null {
  const { descends, hasLowerId, isAdmin, own, wasAdminAt } = judge;
  if (own === null || descends(fork, own.fork)) return null;
  if (areWeighed(fork, own.fork, judge))
    return { kind: 'weighed', prevails: supersedes(fork, own.fork, judge) };
  return {
    kind: 'unweighed',
    hasLowerId: hasLowerId(fork, own.fork),
    isByAdmin: wasAdminAt(by, sharedTo),
    isOwnByAdmin: wasAdminAt(own.by, sharedTo),
    hasOwnAuthor: own.by !== by && followers.has(own.by),
    isOutlived: claims.some(
      (heir) => descends(heir.fork, fork) && [heir.by, ...heir.followers].some(isAdmin),
    ),
  };
}
