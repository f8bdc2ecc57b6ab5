/** The messages of a conversation that have no row yet: the pending and detached ones, and final ones until the projection has them. */
import type { MessageId, Seq } from '../../../shared/model.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import { type FoldedPending, foldPending } from '../../../shared/view/fold-pending.ts';
import { orderPending, type PendingOrder } from '../../../shared/view/pending-order.ts';

/** The messages in the order in which they are shown, and their rows. */
interface OrderedPending extends FoldedPending {
  readonly order: PendingOrder;
  readonly messages: readonly PendingMessage[];
}

export class PendingMessages {
  readonly #order: () => PendingOrder;
  readonly #messages = new Map<MessageId, PendingMessage>();
  /** The seqs of those messages that are final. */
  readonly #final = new Map<MessageId, Seq>();
  /** Null after a change, until it is needed. */
  #ordered: OrderedPending | null = null;

  constructor(order: () => PendingOrder) {
    this.#order = order;
  }

  get(id: MessageId): PendingMessage | undefined {
    return this.#messages.get(id);
  }

  has(id: MessageId): boolean {
    return this.#messages.has(id);
  }

  set(message: PendingMessage): void {
    this.#messages.set(message.id, message);
    this.#ordered = null;
  }

  get folded(): OrderedPending {
    const order = this.#order();
    if (this.#ordered?.order.kind !== order.kind) {
      const messages = orderPending([...this.#messages.values()], order);
      this.#ordered = { ...foldPending(messages), messages, order };
    }
    return this.#ordered;
  }

  get finalIds(): readonly MessageId[] {
    return [...this.#final.keys()];
  }

  isFinal(id: MessageId): boolean {
    return this.#final.has(id);
  }

  markFinal(id: MessageId, seq: Seq): void {
    this.#final.set(id, seq);
  }

  /** Removes the messages that are final up to `seq`, and returns their ids. */
  removeUpTo(seq: Seq): MessageId[] {
    const ids = [...this.#final].flatMap(([id, finalSeq]) => (finalSeq <= seq ? [id] : []));
    for (const id of ids) {
      this.#final.delete(id);
      this.#messages.delete(id);
      this.#ordered = null;
    }
    return ids;
  }
}
