/** Tracks members' claims that the group has forked without this peer, and reports a claim once shared/fork-policy.ts accepts it. */
import { type ForkAnnouncement, reactionToFork } from '../../../shared/fork-policy.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Ready } from '../../../shared/protocol/ready.ts';
import { monotonicNow } from '../../util/clock.ts';
import { decodeFork } from '../data-folder/fork.ts';
import type { GroupParts } from '../group/parts.ts';

export type ForkAnnouncementsDeps = Pick<GroupParts, 'group' | 'lifecycle' | 'status'>;

export class ForkAnnouncements {
  readonly #deps: ForkAnnouncementsDeps;
  readonly #disconnectedAt = new Map<PeerKey, number>();
  /** Null while there is a quorum. */
  #withoutQuorumSince: number | null = monotonicNow();
  #announcement: (ForkAnnouncement & { readonly roots: Uint8Array }) | null = null;
  /** The members whose forks have been reported. */
  readonly #reported = new Set<PeerKey>();

  constructor(deps: ForkAnnouncementsDeps) {
    this.#deps = deps;
  }

  onDisconnected(key: PeerKey): void {
    this.#disconnectedAt.set(key, monotonicNow());
  }

  afterTurn({ status }: Ready): void {
    if (status !== null)
      this.#withoutQuorumSince = status.established
        ? null
        : (this.#withoutQuorumSince ?? monotonicNow());
    this.#emitIfDue();
  }

  /** Handles the evidence in a GONE_ON refusal, by which a member says that the group has forked. */
  receive(evidence: Uint8Array): void {
    const { knownGroup } = this.#deps.group;
    if (knownGroup === null) return;
    const fork = decodeFork(knownGroup, evidence)?.roots.fork;
    if (!fork || !knownGroup.forkEvidence.isByMember(fork.by, evidence)) return;
    const { by, from } = fork;
    if (this.#reported.has(by)) return;
    const heardAt = monotonicNow();
    const since = this.#announcement?.by === by ? this.#announcement.since : heardAt;
    this.#announcement = { by, from, roots: evidence, since, heardAt };
    this.#emitIfDue();
  }

  /** Emits `fork-announced` at most once for each member's fork. */
  #emitIfDue(): void {
    if (this.#announcement === null) return;
    const { by, roots } = this.#announcement;
    const reaction = reactionToFork(this.#announcement, {
      now: monotonicNow(),
      withoutQuorumSince: this.#withoutQuorumSince,
      partedAt: this.#disconnectedAt.get(by) ?? null,
      status: () => this.#deps.status.current(),
    });
    if (reaction === 'wait') return;
    this.#announcement = null;
    if (reaction === 'forget') return;
    this.#reported.add(by);
    const followsAutomatically = reaction === 'follow';
    this.#deps.lifecycle.emit({ kind: 'fork-announced', by, followsAutomatically, roots });
  }
}
