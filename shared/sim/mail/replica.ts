/** The stored state of a simulated device. Consensus is not modelled: at most one device assigns sequence numbers, on its own. */
import type { MailDeviceInfo } from '../../mailbox/state.ts';
import type { PeerInfo, MessageId, PeerKey, Seq } from '../../model.ts';
import type { Entry, Message } from '../../protocol/types.ts';
import { dueTimeOf, expiredForm } from '../../record/expiry.ts';
import { REMOVAL } from '../../record/record-types.ts';

const DIGEST = new Uint8Array(32);

export class SimReplica {
  log: Entry[] = [];
  /** In author order. */
  pending: Message[] = [];
  detached: Message[] = [];
  readonly devices = new Map<PeerKey, MailDeviceInfo>();
  readonly removed = new Set<PeerKey>();
  readonly #held = new Set<MessageId>();
  readonly #attached = new Set<MessageId>();
  /** By record id: the device whose mail key it sets, or that it removes. */
  readonly #subjects: ReadonlyMap<MessageId, PeerInfo>;

  constructor(subjects: ReadonlyMap<MessageId, PeerInfo>) {
    this.#subjects = subjects;
  }

  has(id: MessageId): boolean {
    return this.#held.has(id);
  }

  /** Whether it has the record and all its predecessors. */
  hasAttached(id: MessageId): boolean {
    return this.#attached.has(id);
  }

  /** The record that the author's next one follows. */
  lastOf(author: PeerKey): MessageId | null {
    return [...this.log, ...this.pending].findLast((one) => one.author === author)?.id ?? null;
  }

  copy(): SimReplica {
    const copy = new SimReplica(this.#subjects);
    [copy.log, copy.pending, copy.detached] = [
      [...this.log],
      [...this.pending],
      [...this.detached],
    ];
    for (const [key, device] of this.devices) copy.devices.set(key, device);
    for (const key of this.removed) copy.removed.add(key);
    for (const id of this.#held) copy.#held.add(id);
    for (const id of this.#attached) copy.#attached.add(id);
    return copy;
  }

  /** Replaces the records that are due with their tombstones. */
  expire(wall: number): void {
    const erased = <M extends Message>(one: M): M =>
      dueTimeOf(one.body) <= wall ? { ...one, body: expiredForm(() => DIGEST, one.body) } : one;
    this.log = this.log.map(erased);
    this.pending = this.pending.map(erased);
    this.detached = this.detached.map(erased);
  }

  add(messages: readonly Message[]): void {
    for (const message of messages) {
      if (this.#held.has(message.id)) continue;
      this.#held.add(message.id);
      this.detached.push(message);
      this.#publish(message, null);
    }
    const isNext = ({ after }: Message): boolean => after === null || this.#attached.has(after);
    for (let next = this.detached.find(isNext); next; next = this.detached.find(isNext)) {
      this.detached.splice(this.detached.indexOf(next), 1);
      this.#attached.add(next.id);
      this.pending.push(next);
    }
  }

  /** Appends a final entry. It must have the next seq, and its record must be pending. */
  commit(entry: Entry): void {
    this.log.push(entry);
    this.pending = this.pending.filter(({ id }) => id !== entry.id);
    this.#publish(entry, entry.seq);
  }

  #publish({ author, body, id, sentAt }: Message, seq: Seq | null): void {
    const member = this.#subjects.get(id);
    if (member === undefined) return;
    if (body[0] === REMOVAL) {
      this.removed.add(member.key);
      this.devices.delete(member.key);
    }
    if (this.removed.has(member.key) || (this.devices.get(member.key)?.record ?? id) !== id) return;
    const published = { publishedBy: author, publishedAt: sentAt, record: id, seq };
    this.devices.set(member.key, { member, nostr: member.key, ...published });
  }
}
