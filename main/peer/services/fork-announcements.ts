/** Collects members' claims that the group has forked without this peer. shared/recovery/stance.ts decides what follows from them. */
import type { ForkAnnouncement, ForkReaction } from '../../../shared/fork-policy.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { type ForkClaim, judgeForks, replaces } from '../../../shared/recovery/forks.ts';
import type { SeenFork } from '../../../shared/recovery/stance.ts';
import { hexOf } from '../../util/bytes.ts';
import { monotonicNow } from '../../util/clock.ts';
import { decodeFork } from '../data-folder/fork.ts';
import type { GroupParts } from '../group/parts.ts';
import { FORK_ORDER, type GroupIdentity, lastSharedSeq, lineageOf } from '../keys/group-id.ts';

type ForkAnnouncementsDeps = Pick<GroupParts, 'group' | 'lifecycle' | 'runner'>;

/** The oldest claims are dropped beyond this number: the holder of an invite can make up any number of authors. */
const CLAIMS_MAX = 16;
const NEWS_MS = 60_000;

interface Claim extends ForkAnnouncement, ForkClaim<GroupIdentity> {
  readonly evidence: Uint8Array;
  readonly followers: Set<PeerKey>;
  heardAt: number;
  reported: ForkReaction | null;
}

export class ForkAnnouncements {
  readonly #deps: ForkAnnouncementsDeps;
  readonly #disconnectedAt = new Map<PeerKey, number>();
  /** Null while there is a quorum. */
  #withoutQuorumSince: number | null = monotonicNow();
  /** Each author's best fork. One that was restored, or has followed a rival, may have made several that don't descend from each other. */
  readonly #claims = new Map<PeerKey, Claim>();
  /** The group id with which each member was last heard, unless it has been connected since. */
  readonly #forkIds = new Map<PeerKey, Uint8Array>();
  #heardAt = 0;
  readonly #judge = {
    ...FORK_ORDER,
    isMember: (key: PeerKey): boolean => this.#deps.group.roster.isCurrentMember(key),
    isRemoved: (key: PeerKey): boolean => this.#deps.group.roster.excluded.has(key),
  };

  constructor(deps: ForkAnnouncementsDeps) {
    this.#deps = deps;
  }

  get isEmpty(): boolean {
    return this.#claims.size === 0;
  }

  /** Whether a claim was made or repeated lately. An older one matters again only when the status changes. */
  get hasNews(): boolean {
    return !this.isEmpty && monotonicNow() - this.#heardAt < NEWS_MS;
  }

  get withoutQuorumSince(): number | null {
    return this.#withoutQuorumSince;
  }

  onDisconnected(key: PeerKey): void {
    this.#disconnectedAt.set(key, monotonicNow());
    this.#forkIds.delete(key);
  }

  trackForkOf(member: PeerKey, groupId: Uint8Array): void {
    if (this.#deps.group.roster.admittedDevices.has(member)) this.#forkIds.set(member, groupId);
  }

  afterTurn({ status }: Ready): void {
    if (status !== null)
      this.#withoutQuorumSince = status.established
        ? null
        : (this.#withoutQuorumSince ?? monotonicNow());
  }

  /** Handles the evidence of a fork, from a GONE_ON refusal or a letter. `follower` is its sender, if that is known to be a member. */
  receive(evidence: Uint8Array, follower: PeerKey | null = null): void {
    const known = [...this.#claims.values()].find((claim) => bytesEqual(claim.evidence, evidence));
    const claim = known ?? this.#add(evidence, follower);
    if (claim === null) return;
    this.#heardAt = claim.heardAt = monotonicNow();
    if (follower !== null) {
      claim.followers.add(follower);
      this.trackForkOf(follower, claim.fork.id);
    }
    this.#deps.runner.schedule();
  }

  #add(evidence: Uint8Array, follower: PeerKey | null): Claim | null {
    const { knownGroup, roster } = this.#deps.group;
    const fork = knownGroup && decodeFork(knownGroup, evidence);
    if (knownGroup === null || !fork?.roots.fork) return null;
    const { by, from } = fork.roots.fork;
    // A fork outlives its author's membership.
    const isByFormerMember = follower !== null && roster.excluded.has(by);
    if (!isByFormerMember && !knownGroup.forkEvidence.isByMember(by, evidence)) return null;
    const earlier = this.#claims.get(by);
    if (earlier !== undefined && bytesEqual(fork.id, earlier.fork.id)) return earlier;
    const followers = new Set(follower === null ? [] : [follower]);
    if (earlier !== undefined && !replaces({ by, followers, fork }, earlier, this.#judge))
      return null;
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
      followers,
      reported: null,
    };
    this.#claims.set(by, claim);
    for (const key of [...this.#claims.keys()].slice(0, -CLAIMS_MAX)) this.#claims.delete(key);
    const rivals = this.observe(null).filter(({ rivalry }) => rivalry !== null);
    if (!this.#deps.group.hasTypedIds)
      knownGroup.forkEvidence.setRivals(rivals.map((rival) => rival.fork.id));
    return claim;
  }

  /** The announced forks, the best first. `successor` is the device to which the sole voter has handed over. */
  observe(successor: PeerKey | null): readonly (Claim & SeenFork)[] {
    const { hasTypedIds, knownGroup, roster, self } = this.#deps.group;
    const claims = [...this.#claims.values()].map((claim) => ({
      ...claim,
      id: hexOf(claim.fork.id),
      partedAt: this.#disconnectedAt.get(claim.by) ?? null,
      heardIn: [...this.#forkIds].flatMap(([key, id]) =>
        bytesEqual(id, claim.fork.id) ? key : [],
      ),
    }));
    return judgeForks<GroupIdentity, (typeof claims)[number]>(claims, {
      self,
      own: knownGroup?.roots.fork ? { fork: knownGroup, by: knownGroup.roots.fork.by } : null,
      successor: successor !== null && roster.isAuthorised(successor) ? successor : null,
      ...this.#judge,
      lastSharedSeq: (a, b) => lastSharedSeq(lineageOf(a), lineageOf(b)),
      isAdmin: (key) => roster.mayChooseServers(key),
      // With typed ids only the id ranks a fork.
      wasAdminAt: (key, seq) => !hasTypedIds && roster.wasAdminAt(key, seq),
      isDismissed: (key) => roster.isDismissed(key),
    });
  }

  /** Tells the host of this author's fork, once for each reaction. */
  report(by: PeerKey, reaction: 'ask' | 'follow'): void {
    const claim = this.#claims.get(by);
    if (claim === undefined || claim.reported === reaction) return;
    claim.reported = reaction;
    const followsAutomatically = reaction === 'follow';
    this.#deps.lifecycle.emit({
      kind: 'fork-announced',
      by: this.#speakerOf(claim) ?? by,
      followsAutomatically,
      roots: claim.evidence,
    });
  }

  /** The fork's author or, after its removal, a member that has followed it. */
  #speakerOf({ by, followers }: Claim): PeerKey | undefined {
    const { roster } = this.#deps.group;
    return roster.excluded.has(by) ? [...followers].find((key) => roster.isCurrentMember(key)) : by;
  }
}
