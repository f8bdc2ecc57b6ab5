/**
 * Makes the leader write a CHECKPOINT record for each voter set that adds a voter, because a peer that gets the log by mail trusts only the
 * checkpoints of voters that it knows.
 */
import type { PeerKey } from '../../../../shared/model.ts';
import type { Entry } from '../../../../shared/protocol/types.ts';
import { votersIn } from '../../../../shared/protocol/wire/entry-codec.ts';
import { encodeCheckpointRecord } from '../../../../shared/record/mailbox.ts';
import { CHECKPOINT } from '../../../../shared/record/record-types.ts';
import type { GroupParts } from '../../group/parts.ts';

export class VoterCheckpoints {
  readonly #deps: Pick<GroupParts, 'group' | 'outbox' | 'runner'>;
  /** The keys that have been voters. */
  readonly #voters = new Set<PeerKey>();

  constructor(deps: Pick<GroupParts, 'group' | 'outbox' | 'runner'>) {
    this.#deps = deps;
  }

  trackStoredVoters(): void {
    for (const [key, { bound }] of this.#deps.runner.knownPeers) if (bound) this.#voters.add(key);
  }

  onVoterSet(entry: Entry, isMailboxOn: boolean): void {
    const { group, outbox } = this.#deps;
    const newVoters = votersIn(entry).filter(
      ({ key }) => key !== group.self && !this.#voters.has(key),
    );
    for (const { key } of newVoters) this.#voters.add(key);
    if (newVoters.length > 0 && entry.author === group.self && isMailboxOn)
      void outbox.sendWithoutEvent(CHECKPOINT, encodeCheckpointRecord(entry));
  }
}
