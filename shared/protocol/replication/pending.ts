/**
 * The pending queue: own and other peers' messages that are not in the log, in arrival order. Queue order decides what
 * is submitted first; `after` carries each author's order. A message is removed only when it enters the log, and is
 * never dropped.
 */
import type { Message, MessageId } from '../types.ts';

interface Item {
  readonly message: Message;
  /** False while an own message is not yet on disk; it must not be sent until then. */
  durable: boolean;
}

/** An insertion-ordered map of messages by id. */
export class PendingQueue {
  #items = new Map<MessageId, Item>();
  #bytes = 0;

  constructor(messages: readonly Message[]) {
    for (const message of messages) this.add(message, true);
  }

  get size(): number {
    return this.#items.size;
  }

  /** Total payload bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  has(id: MessageId): boolean {
    return this.#items.has(id);
  }

  get(id: MessageId): Message | undefined {
    return this.#items.get(id)?.message;
  }

  /** Ids in order. */
  ids(): IterableIterator<MessageId> {
    return this.#items.keys();
  }

  /** The durable messages, which may be sent, in order. */
  *sendable(): Generator<Message> {
    for (const item of this.#items.values()) if (item.durable) yield item.message;
  }

  isSendable(id: MessageId): boolean {
    return this.#items.get(id)?.durable === true;
  }

  /** Adds a message at the back. */
  add(message: Message, durable: boolean): void {
    if (this.#items.has(message.id)) return;
    this.#items.set(message.id, { message, durable });
    this.#bytes += message.body.length;
  }

  /** Adds messages at the front, in order: messages from a truncated suffix are older than the queued ones. */
  addFront(messages: readonly Message[]): void {
    const rest = this.#items;
    this.#items = new Map();
    for (const message of messages) if (!rest.has(message.id)) this.add(message, true);
    for (const [id, item] of rest) this.#items.set(id, item);
  }

  remove(id: MessageId): boolean {
    const item = this.#items.get(id);
    if (item === undefined) return false;
    this.#bytes -= item.message.body.length;
    return this.#items.delete(id);
  }

  replaceBody(id: MessageId, body: Uint8Array): void {
    const item = this.#items.get(id);
    if (item === undefined) return;
    this.#bytes += body.length - item.message.body.length;
    this.#items.set(id, { ...item, message: { ...item.message, body } });
  }

  markDurable(id: MessageId): void {
    const item = this.#items.get(id);
    if (item !== undefined) item.durable = true;
  }
}
