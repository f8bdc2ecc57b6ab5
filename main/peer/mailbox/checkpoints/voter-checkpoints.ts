/**
 * Writes the CHECKPOINT record that introduces a new voter (M3). It is owed until it is in the log: the leader writes it at once, and any
 * earlier voter at its start and before it leaves.
 */
import type { Seq } from '../../../../shared/model.ts';
import { CHECKPOINT } from '../../../../shared/record/record-types.ts';
import type { GroupParts } from '../../group/parts.ts';

type VoterCheckpointsDeps = Pick<GroupParts, 'directories' | 'group' | 'outbox'>;

export class VoterCheckpoints {
  readonly #deps: VoterCheckpointsDeps;
  /** The directory learns of a record only once it is durable. */
  #writtenTo: Seq = 0;

  constructor(deps: VoterCheckpointsDeps) {
    this.#deps = deps;
  }

  writeIfOwed(): void {
    const { directories, group, outbox } = this.#deps;
    const forkSeqs = group.forks.map(({ from }) => from);
    const owed = directories.voters.owedBy(group.self, forkSeqs);
    if (owed === null || owed.seq <= this.#writtenTo) return;
    this.#writtenTo = owed.seq;
    void outbox.sendWithoutEvent(CHECKPOINT, owed);
  }
}
