/** Tracks members' claims that the group has forked without this peer, and reports a claim once shared/fork-policy.ts accepts it. */
import {
  type ForkAnnouncement,
  type ForkReaction,
  reactionToFork,
  reactionToTakeover,
} from '../../../shared/fork-policy.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { soleVoterOf } from '../../../shared/succession.ts';
import { monotonicNow } from '../../util/clock.ts';
import { decodeFork } from '../data-folder/fork.ts';
import type { GroupParts } from '../group/parts.ts';
import {
  type GroupIdentity,
  hasHadId,
  lastSharedSeq,
  lineageOf,
  supersedes,
} from '../keys/group-id.ts';
import type { SoleVoteHold } from './sole-vote-hold.ts';

export interface ForkAnnouncementsDeps extends Pick<
  GroupParts,
  'directories' | 'group' | 'history' | 'lifecycle' | 'runner' | 'status'
> {
  readonly soleVoteHold: SoleVoteHold;
  /** The store has refused a fork at this start. Trying again unasked would restart the peer for ever. */
  readonly hasForkFailed: boolean;
}

/** The oldest claims are dropped beyond this number: the holder of an invite can make up any number of authors. */
const CLAIMS_MAX = 16;

interface Claim extends ForkAnnouncement {
  readonly fork: GroupIdentity;
  readonly evidence: Uint8Array;
  /** The last seq that this peer's history shares with the fork. */
  readonly sharedTo: Seq;
  /** The devices whose letters show that they are in the fork. */
  readonly followers: Set<PeerKey>;
  heardAt: number;
  reported: ForkReaction | null;
}

export class ForkAnnouncements {
  readonly #deps: ForkAnnouncementsDeps;
  readonly #disconnectedAt = new Map<PeerKey, number>();
  /** Null while there is a quorum. */
  #withoutQuorumSince: number | null = monotonicNow();
  /** Each author's newest fork. */
  readonly #claims = new Map<PeerKey, Claim>();
  #isReportScheduled = false;

  constructor(deps: ForkAnnouncementsDeps) {
    this.#deps = deps;
  }

  /** Whether the successor or an admin has already taken over. Any other member's fork holds nobody up. */
  get isTakenOver(): boolean {
    return [...this.#claims.values()].some(
      (claim) => this.#prevails(claim) && this.#isEntitled(claim),
    );
  }

  /** The highest seq that may still become final here, because the fork that this peer is about to follow replaces the later ones. */
  get commitLimit(): Seq {
    const choice = this.#choice();
    return choice?.reaction === 'follow' ? choice.claim.sharedTo : Infinity;
  }

  onDisconnected(key: PeerKey): void {
    this.#disconnectedAt.set(key, monotonicNow());
  }

  afterTurn({ status }: Ready): void {
    if (status !== null)
      this.#withoutQuorumSince = status.established
        ? null
        : (this.#withoutQuorumSince ?? monotonicNow());
    this.reconsider();
  }

  /** Handles the evidence of a fork, from a GONE_ON refusal or from the letter of `follower`. */
  receive(evidence: Uint8Array, follower: PeerKey | null = null): void {
    const known = [...this.#claims.values()].find((claim) => bytesEqual(claim.evidence, evidence));
    const claim = known ?? this.#add(evidence, follower !== null);
    if (claim === null) return;
    claim.heardAt = monotonicNow();
    if (follower !== null) claim.followers.add(follower);
    this.reconsider();
  }

  #add(evidence: Uint8Array, isFromMember: boolean): Claim | null {
    const { knownGroup, roster } = this.#deps.group;
    const fork = knownGroup && decodeFork(knownGroup, evidence);
    if (knownGroup === null || !fork?.roots.fork) return null;
    const { by, from } = fork.roots.fork;
    // A fork outlives its author's membership: see `#reactionTo`.
    const isByFormerMember = isFromMember && roster.excluded.has(by);
    if (!isByFormerMember && !knownGroup.forkEvidence.isByMember(by, evidence)) return null;
    const earlier = this.#claims.get(by);
    if (earlier !== undefined && !hasHadId(fork, earlier.fork.id)) return null;
    if (earlier !== undefined && bytesEqual(fork.id, earlier.fork.id)) return earlier;
    const sharedTo = lastSharedSeq(lineageOf(knownGroup), lineageOf(fork));
    const since = monotonicNow();
    const claim: Claim = {
      by,
      from,
      fork,
      evidence,
      sharedTo,
      since,
      heardAt: since,
      followers: new Set(),
      reported: null,
    };
    this.#claims.set(by, claim);
    for (const key of [...this.#claims.keys()].slice(0, -CLAIMS_MAX)) this.#claims.delete(key);
    return claim;
  }

  /** Stops a sole voter at once if it is going to follow, but reports only after the mail that is being applied. */
  reconsider(): void {
    const { lifecycle, soleVoteHold } = this.#deps;
    if (lifecycle.rejectsCommands) return;
    const choice = this.#choice();
    soleVoteHold.set('forking', choice?.reaction === 'follow');
    if (choice === null || choice.claim.reported === choice.reaction || this.#isReportScheduled)
      return;
    this.#isReportScheduled = true;
    lifecycle.timeouts.after(0, () => this.#report());
  }

  #report(): void {
    const { lifecycle, soleVoteHold } = this.#deps;
    this.#isReportScheduled = false;
    const choice = this.#choice();
    if (choice === null || lifecycle.rejectsCommands || soleVoteHold.has('unread-mail')) return;
    const { claim, reaction } = choice;
    if (claim.reported === reaction) return;
    claim.reported = reaction;
    const followsAutomatically = reaction === 'follow';
    lifecycle.emit({
      kind: 'fork-announced',
      by: claim.by,
      followsAutomatically,
      roots: claim.evidence,
    });
  }

  /** The fork to follow or, failing that, the one to ask about. */
  #choice(): { readonly claim: Claim; readonly reaction: ForkReaction } | null {
    if (this.#claims.size === 0 || this.#deps.runner.replica === null) return null;
    const all = [...this.#claims.values()]
      .sort((a, b) => (supersedes(a.fork, b.fork) ? -1 : 1))
      .map((claim) => ({ claim, reaction: this.#reactionTo(claim) }));
    return (
      all.find(({ reaction }) => reaction === 'follow') ??
      all.find(({ reaction }) => reaction === 'ask') ??
      null
    );
  }

  #reactionTo(claim: Claim): ForkReaction {
    const { group, hasForkFailed, history, status } = this.#deps;
    const isEntitled = !group.hasTypedIds && this.#isEntitled(claim);
    if (!isEntitled && group.roster.excluded.has(claim.by)) return 'forget';
    if (group.hasTypedIds)
      return (
        claim.reported ??
        reactionToFork(claim, {
          now: monotonicNow(),
          withoutQuorumSince: this.#withoutQuorumSince,
          partedAt: this.#disconnectedAt.get(claim.by) ?? null,
          status: () => status.current(),
        })
      );
    if (!this.#prevails(claim)) return 'forget';
    if (hasForkFailed) return 'ask';
    const { lastMessageSeq } = history;
    return reactionToTakeover({ ...claim, isEntitled, lastMessageSeq, status: status.current() });
  }

  /** Of two rival forks an admin's prevails over another member's. */
  #prevails({ by, fork }: Claim): boolean {
    const { knownGroup, roster } = this.#deps.group;
    if (!knownGroup?.roots.fork || hasHadId(fork, knownGroup.id)) return true;
    const isByAdmin = roster.isAdminWithoutFork(by);
    return isByAdmin === roster.isAdminWithoutFork(knownGroup.roots.fork.by)
      ? supersedes(fork, knownGroup)
      : isByAdmin;
  }

  #isEntitled({ by, followers }: Claim): boolean {
    const { directories, group, status } = this.#deps;
    // This folder is an old copy of the fork's author.
    if (by === group.self) return true;
    const successor = directories.handovers.by(soleVoterOf(status.current()))?.successor;
    return [by, ...followers].some(
      (key) =>
        group.roster.mayChooseServers(key) || (key === successor && group.roster.isAuthorised(key)),
    );
  }
}
