/** Read receipts in a peer: the user's own, which connections and letters carry, and the other members', however they arrive. */
import type { Letter } from '../../../shared/mailbox/letter.ts';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import { type ReadReceipt, readReceiptOf } from '../../../shared/protocol/ephemeral.ts';
import type { SessionHooks } from '../peer-options.ts';

export class ReadReceipts {
  readonly #self: PeerKey;
  readonly #hooks: SessionHooks | undefined;
  readonly #readTo = new Map<PeerKey, Seq>();

  constructor(self: PeerKey, hooks: SessionHooks | undefined) {
    this.#self = self;
    this.#hooks = hooks;
  }

  /** The user's receipt. It is empty if receipts are private, and on a headless peer. */
  get own(): ReadReceipt {
    return readReceiptOf(this.#hooks?.sharedReadMark() ?? 0, this.#hooks?.pendingReads?.());
  }

  /** How far a device's user has read, as far as this peer knows. For this device, also if receipts are private. */
  readBy(device: PeerKey): Seq {
    return (device === this.#self ? this.#hooks?.localReadMark?.() : this.#readTo.get(device)) ?? 0;
  }

  receive(from: PeerKey, receipt: ReadReceipt): void {
    this.#readTo.set(from, Math.max(receipt.seq, this.#readTo.get(from) ?? 0));
    this.#hooks?.onEphemeral(from, receipt);
  }

  /** Call with a member's newest letter. `postedAt` is by that member's clock. */
  onLetter({ pendingReads, receipt, sender }: Letter, postedAt: number): void {
    const read = readReceiptOf(receipt.readTo, pendingReads);
    this.#hooks?.onLetter?.(sender.key, postedAt, !isEmptyReceipt(read));
    if (!isEmptyReceipt(read)) this.receive(sender.key, read);
  }
}

export function isEmptyReceipt({ pending, seq }: ReadReceipt): boolean {
  return seq === 0 && pending === undefined;
}
