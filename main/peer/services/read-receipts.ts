/** Read receipts in a peer: the user's own, which connections and letters carry, and the other members', however they arrive. */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { PeerId, PeerKey, Seq } from '../../../shared/model.ts';
import { type ReadReceipt, readReceiptOf } from '../../../shared/protocol/ephemeral.ts';
import type { GroupParts } from '../group/parts.ts';

type ReadReceiptsDeps = Pick<
  GroupParts,
  'group' | 'lifecycle' | 'network' | 'options' | 'recovery'
>;

export class ReadReceipts {
  readonly #deps: ReadReceiptsDeps;
  readonly #readTo = new Map<PeerKey, Seq>();
  /** The peers that have yet to get the user's receipt on their current connection. */
  readonly #owed = new Set<PeerId>();

  constructor(deps: ReadReceiptsDeps) {
    this.#deps = deps;
  }

  /** The user's receipt. It is empty if receipts are private, and on a headless peer. */
  get own(): ReadReceipt {
    return this.#deps.options.readMark?.().receipt ?? readReceiptOf(0);
  }

  onConnected(peer: PeerId): void {
    if (!isEmptyReceipt(this.own)) this.#owed.add(peer);
  }

  /** A new connection gets the receipt only now: in another history its seq would mean another message. */
  onSameHistory(peer: PeerId): void {
    const { network, recovery } = this.#deps;
    if (this.#owed.delete(peer) && !recovery.differs) network.sendEphemeral(this.own, peer);
  }

  /** How far a device's user has read, as far as this peer knows. This device's own mark is returned even if read receipts are off. */
  readBy(device: PeerKey): Seq {
    const { group, options } = this.#deps;
    return (device === group.self ? options.readMark?.().readTo : this.#readTo.get(device)) ?? 0;
  }

  receive(from: PeerKey, receipt: ReadReceipt): void {
    this.#readTo.set(from, Math.max(receipt.seq, this.#readTo.get(from) ?? 0));
    this.#deps.lifecycle.emit({ kind: 'ephemeral', from, frame: receipt });
  }

  /** Call with a member's newest letter. `postedAt` is by that member's clock. */
  onLetter({ pendingReads, receipt, sender, topicReads }: Letter, postedAt: number): void {
    const read = readReceiptOf(receipt.readTo, pendingReads, topicReads);
    if (isEmptyReceipt(read)) return;
    this.#deps.lifecycle.emit({ kind: 'read-by-mail', from: sender.key, postedAt });
    this.receive(sender.key, read);
  }
}

function isEmptyReceipt({ pending, seq, topics }: ReadReceipt): boolean {
  return seq === 0 && pending === undefined && topics === undefined;
}
