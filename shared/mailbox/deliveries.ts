/** Tracks which devices have stored the user's recent records. */
import type { MessageId, PeerKey, Seq } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import { shortKeyOf } from '../short-key.ts';
import { hasTrait } from '../record/record-types.ts';
import { recordTypeOf } from '../record/record.ts';
import type { MailDelivery } from '../status/mailbox.ts';
import { type AckRange } from './letter.ts';
import type { PostingNeeds } from './needs.ts';
import type { OwnRecord } from './state.ts';

const RECORDS_MAX = 200;
/** In a large group fewer records are reported, so that one report names at most this many members. */
const NAMES_MAX = 2_000;

function ownRecordOf({ body, id }: Message): OwnRecord {
  const isContent = !hasTrait(recordTypeOf(body), 'bookkeeping');
  return { id, isContent, seq: null, deliveredTo: [] };
}

/** The constructor's `records` array is changed in place, and the caller persists it. */
export class Deliveries {
  readonly #records: OwnRecord[];

  constructor(records: OwnRecord[]) {
    this.#records = records;
  }

  /** Appends a record that has become durable. If {@link restore} has already added it, it is moved to the end to keep the order. */
  trackDurable(message: Message): void {
    const at = this.#records.findIndex(({ id }) => id === message.id);
    this.#records.push(...(at < 0 ? [ownRecordOf(message)] : this.#records.splice(at, 1)));
    if (this.#records.length > RECORDS_MAX) this.#records.shift();
  }

  /** Adds those of the user's pending messages, given in order, that became durable after the state was last saved. */
  restore(pending: readonly Message[]): void {
    const records = this.#records;
    let successor = records.length;
    for (const message of pending.slice(-RECORDS_MAX).toReversed()) {
      const at = records.findIndex(({ id }) => id === message.id);
      if (at < 0) records.splice(successor, 0, ownRecordOf(message));
      else successor = at;
    }
    records.splice(0, records.length - RECORDS_MAX);
  }

  trackCommitted({ id, seq }: Entry): void {
    const record = this.#records.findLast((own) => own.id === id);
    if (record !== undefined) record.seq = seq;
  }

  /** Applies a member's receipt. It acknowledges the user's entries up to `commit`, and the user's pending records in `range`. */
  applyReceipt(member: PeerKey, commit: Seq, range: AckRange | null): void {
    const indexOf = (id: MessageId): number => this.#records.findIndex((own) => own.id === id);
    const to = range === null ? -1 : indexOf(range.last);
    // If `range.first` is not among the tracked records, it is older than all of them.
    const from = range?.first ? indexOf(range.first) : -1;
    this.#deliver(
      member,
      ({ seq }, index) => (seq !== null && seq <= commit) || (index >= from && index <= to),
    );
  }

  /**
   * Marks the records `ids` as delivered to a member that has posted them itself. Receipts alone don't suffice: a peer without the
   * history never learns the seqs of its records, so it can't compare them with a commit index.
   */
  postedBy(member: PeerKey, ids: ReadonlySet<MessageId>): void {
    this.#deliver(member, ({ id }) => ids.has(id));
  }

  #deliver(member: PeerKey, isHeld: (record: OwnRecord, index: number) => boolean): void {
    const recipient = shortKeyOf(member);
    for (const [index, record] of this.#records.entries()) {
      if (isHeld(record, index) && !record.deliveredTo.includes(recipient))
        record.deliveredTo = [...record.deliveredTo, recipient];
    }
  }

  /** The records that one of these members may lack. */
  undelivered(members: readonly PeerKey[]): readonly MessageId[] {
    const recipients = members.map(shortKeyOf);
    return this.#records
      .filter(({ deliveredTo }) => recipients.some((device) => !deliveredTo.includes(device)))
      .map(({ id }) => id);
  }

  /** The delivery state of the user's newest records. `members` lists the group's devices without this one. */
  report(
    members: readonly PeerKey[],
    needs: Pick<PostingNeeds, 'hasExpired' | 'isStranded' | 'leftFor'>,
  ): readonly MailDelivery[] {
    const count = Math.floor(NAMES_MAX / Math.max(1, members.length));
    return this.#records.slice(-count).map((record) => {
      const isDelivered = (key: PeerKey): boolean => record.deliveredTo.includes(shortKeyOf(key));
      return {
        message: record.id,
        leftFor: needs.leftFor(record.id).filter((key) => !isDelivered(key)),
        deliveredTo: members.filter(isDelivered),
        ...(needs.isStranded(record) && { isStranded: true }),
        ...(needs.hasExpired(record.id) && { hasExpired: true }),
      };
    });
  }
}
