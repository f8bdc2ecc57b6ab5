/** Knows whether another member or a relay has a message of this peer, with its file. It believes only storage receipts and the mailbox. */
import { isCurrentMember, type MessageId, type PeerKey, type Seq } from '../../../shared/model.ts';
import { personKeyOf, personOf } from '../../../shared/persons.ts';
import { hasFile } from '../../../shared/record/record.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { PeerEvent } from '../../peer/peer-event.ts';

/** What one device has confirmed: the final log up to `seq`, and these pending messages. */
interface Confirmed {
  readonly seq: Seq;
  readonly ids: readonly MessageId[];
}

/** More pending messages than commands wait for at once. */
const IDS_KEPT = 1_000;

export class DeliveryEvidence {
  readonly #confirmed = new Map<PeerKey, Confirmed>();

  onEvent(event: PeerEvent): void {
    // After a repair or a fork, a seq may belong to another message.
    if (event.kind === 'closed') this.#confirmed.clear();
    if (event.kind !== 'stored-by') return;
    const { ids = [], seq = 0 } = this.#confirmed.get(event.from) ?? {};
    this.#confirmed.set(event.from, {
      seq: Math.max(seq, event.seq),
      ids: event.ids.length === 0 ? ids : [...ids, ...event.ids].slice(-IDS_KEPT),
    });
  }

  async hasLeft(peer: Peer, id: MessageId): Promise<boolean> {
    const message = await peer.history.find(id);
    if (message === null) return false;
    if (hasFile(message.body)) {
      await peer.files.loaded;
      if (peer.files.stateOf(id)?.isUndelivered !== false) return false;
    }
    const seq = 'seq' in message ? (message.seq as Seq) : null;
    const status = peer.status();
    const others = status.members
      .filter(isCurrentMember)
      .map(({ key }) => key)
      .filter((key) => personOf(key, status.members) !== personKeyOf(status));
    const hasIt = (key: PeerKey): boolean => {
      const confirmed = this.#confirmed.get(key);
      return (
        confirmed !== undefined &&
        (confirmed.seq >= (seq ?? Infinity) || confirmed.ids.includes(id))
      );
    };
    return others.some(hasIt) || peer.mailbox.hasLeft({ id, seq }, others);
  }
}
