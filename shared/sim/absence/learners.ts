/**
 * Tracks the learners (non-voting members) in the simulator. In the app a signed record declares a learner; here a table maps
 * message ids to learners, and a host knows the learners whose messages it holds.
 */
import type { Learner } from '../../protocol/ready.ts';
import type { MessageId, PeerId, PeerKey } from '../../protocol/types.ts';
import type { Host } from '../host.ts';
import type { SimCluster } from '../machines.ts';
import type { PeerInfo } from '../../model.ts';

export class LearnerRecords {
  readonly #records = new Map<MessageId, PeerInfo>();
  /** The learners last reported to each process, serialised for comparison. */
  readonly #lastReported = new Map<number, string>();
  /** For each process, the record count at which all records were last final there. Avoids scanning the records after each event. */
  readonly #allFinal = new Map<number, number>();

  track(id: MessageId, learner: PeerInfo): void {
    this.#records.set(id, learner);
  }

  /** True if the host's disk holds the record of its current key and id. */
  isRecorded({ disk, self }: Host): boolean {
    return [...this.#records].some(
      ([id, member]) => member.key === self.key && member.id === self.id && disk.holds(id),
    );
  }

  /** The learners that this process knows, if they have changed since the last call. */
  changedLearnersFor(
    host: Host,
    { checkers }: Pick<SimCluster, 'checkers'>,
  ): readonly Learner[] | null {
    if (this.#records.size === (this.#allFinal.get(host.process) ?? 0)) return null;
    let finalCount = 0;
    const byKey = new Map<PeerKey, Learner>();
    for (const [id, member] of this.#records) {
      const isFinal = (checkers.finalIds.get(id) ?? Infinity) <= host.delivered;
      if (isFinal) finalCount++;
      if (isFinal || host.disk.holds(id)) byKey.set(member.key, { member, isFinal });
    }
    if (finalCount === this.#records.size) this.#allFinal.set(host.process, finalCount);
    const bound = new Set<PeerId>();
    const learners = [...byKey.values()].map(({ member, isFinal }) => {
      const isFirst = isFinal && !bound.has(member.id);
      if (isFirst) bound.add(member.id);
      return { member, isFinal: isFirst };
    });
    const text = learners.map(({ member, isFinal }) => `${member.id}${isFinal}`).join();
    if (text === (this.#lastReported.get(host.process) ?? '')) return null;
    this.#lastReported.set(host.process, text);
    return learners;
  }
}
