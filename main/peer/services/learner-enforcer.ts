/** Acts on the records about learners: tells the replica, corrects this peer's own record, and enforces an admin's ban. */
import type { Learner } from '../../../shared/protocol/ready.ts';
import { LEARNER } from '../../../shared/record/record-types.ts';
import type { GroupParts } from '../group/parts.ts';

export type LearnerEnforcerDeps = Pick<
  GroupParts,
  'authoriser' | 'group' | 'network' | 'onlinePeers' | 'options' | 'outbox' | 'runner'
>;

export class LearnerEnforcer {
  readonly #deps: LearnerEnforcerDeps;
  /** The learners that the replica knows of. */
  #reported: readonly Learner[] = [];
  #hasRecordedSelf = false;

  constructor(deps: LearnerEnforcerDeps) {
    this.#deps = deps;
  }

  /** Call it whenever the roster or the records about learners may have changed. */
  enforce(): void {
    this.#reportToReplica();
    this.#correctOwnRecord();
    const { authoriser, onlinePeers } = this.#deps;
    onlinePeers.disconnectRefused((key) =>
      onlinePeers.hasAnnouncedLearner(key) ? authoriser.refusalIfBrowsersForbidden(key) : null,
    );
  }

  #reportToReplica(): void {
    const learners = [...this.#deps.group.learners.all.values()];
    const isReported = ({ isFinal, member }: Learner, i: number): boolean =>
      this.#reported[i]?.member === member && this.#reported[i].isFinal === isFinal;
    if (learners.length === this.#reported.length && learners.every(isReported)) return;
    this.#reported = learners;
    this.#deps.runner.queueAndSchedule({ kind: 'learners', learners });
  }

  /**
   * Writes this peer's learner record if the log's is wrong or missing: for a founder or a program, or after an admission that
   * came without it.
   */
  #correctOwnRecord(): void {
    const { group, network, options, outbox } = this.#deps;
    if (this.#hasRecordedSelf || !group.roster.isAuthorised(group.self)) return;
    const { member } = network;
    const isLearner = network.isLearner || options.asksForNoVote === 'always';
    if (group.learners.memberOf(group.self)?.id === (isLearner ? member.id : undefined)) return;
    this.#hasRecordedSelf = true;
    void outbox.sendWithoutEvent(LEARNER, { member, isLearner });
  }
}
