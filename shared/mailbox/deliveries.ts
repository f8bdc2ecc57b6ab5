/** Tracks where the user's recent records have got to: left on relays for a member, or delivered to it. */
import type { MessageId, PeerKey, Seq } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import { isControlRecord } from '../record/record.ts';
import { type Head, recipientOf } from './letter.ts';
import type { MailDelivery } from './status.ts';

const RECORDS_MAX = 200;
/** In a large group fewer records are reported, so that one report names at most this many members. */
const NAMES_MAX = 2_000;

/** One of the user's records, in author order. Members are named by `recipientOf`. */
export interface OwnRecord {
  readonly id: MessageId;
  /** False for a control record. */
  readonly isContent: boolean;
  seq: Seq | null;
  /** It has been read back from two relays, or from the group's only one. */
  isPosted: boolean;
  leftFor: number[];
  deliveredTo: number[];
}

/** Changes the given array in place, which the caller persists. Each method returns whether anything has changed. */
export class Deliveries {
  readonly #records: OwnRecord[];

  constructor(records: OwnRecord[]) {
    this.#records = records;
  }

  accepted({ body, id }: Message): boolean {
    this.#records.push({
      id,
      isContent: !isControlRecord(body),
      seq: null,
      isPosted: false,
      leftFor: [],
      deliveredTo: [],
    });
    if (this.#records.length > RECORDS_MAX) this.#records.shift();
    return true;
  }

  committed({ id, seq }: Entry): boolean {
    const record = this.#records.findLast((one) => one.id === id);
    if (record !== undefined) record.seq = seq;
    return record !== undefined;
  }

  /** Whether one of these records is neither left for nor delivered to one of the recipients. */
  isAnyOpen(ids: ReadonlySet<MessageId>, recipients: readonly number[]): boolean {
    return this.#records.some(
      ({ deliveredTo, id, leftFor }) =>
        ids.has(id) &&
        recipients.some((one) => !leftFor.includes(one) && !deliveredTo.includes(one)),
    );
  }

  /** A letter with these records was read back from `copies` of the group's `relays`. */
  stored(
    ids: ReadonlySet<MessageId>,
    recipients: readonly number[],
    { copies, relays }: { readonly copies: number; readonly relays: number },
  ): boolean {
    const records = this.#records.filter(({ id }) => ids.has(id));
    for (const record of records) {
      if (copies >= Math.min(2, relays)) record.isPosted = true;
      if (copies >= 2) record.leftFor = [...new Set([...record.leftFor, ...recipients])];
    }
    return records.length > 0;
  }

  /** Takes a member's commit index, and its head for the user's records. */
  received(member: PeerKey, commit: Seq, head: Head | null): boolean {
    const indexOf = (id: MessageId): number => this.#records.findIndex((one) => one.id === id);
    const to = head === null ? -1 : indexOf(head.last);
    // A first record that is not in the list is older than all of it.
    const from = head?.first ? indexOf(head.first) : -1;
    return this.#deliver(
      member,
      ({ seq }, index) => (seq !== null && seq <= commit) || (index >= from && index <= to),
    );
  }

  /** A member has posted these records, so it holds them. A peer without the history learns no seq to compare with receipts. */
  postedBy(member: PeerKey, ids: ReadonlySet<MessageId>): boolean {
    return this.#deliver(member, ({ id }) => ids.has(id));
  }

  #deliver(member: PeerKey, isHeld: (record: OwnRecord, index: number) => boolean): boolean {
    const recipient = recipientOf(member);
    const fresh = this.#records.filter(
      (record, index) => isHeld(record, index) && !record.deliveredTo.includes(recipient),
    );
    for (const record of fresh) record.deliveredTo = [...record.deliveredTo, recipient];
    return fresh.length > 0;
  }

  /** The number of content records that an absent member wants and can't fetch. `seen` is as in its receipt. */
  unposted(absent: readonly { readonly key: PeerKey; readonly seen: Seq }[]): number {
    return this.#records.filter(({ deliveredTo, isContent, isPosted, seq }) => {
      if (!isContent || isPosted) return false;
      return absent.some(
        ({ key, seen }) => (seq ?? Infinity) > seen && !deliveredTo.includes(recipientOf(key)),
      );
    }).length;
  }

  /** `members` are the other members. */
  report(members: readonly PeerKey[]): readonly MailDelivery[] {
    const count = Math.floor(NAMES_MAX / Math.max(1, members.length));
    return this.#records.slice(-count).map(({ deliveredTo, id, leftFor }) => ({
      message: id,
      leftFor: members.filter(
        (key) => leftFor.includes(recipientOf(key)) && !deliveredTo.includes(recipientOf(key)),
      ),
      deliveredTo: members.filter((key) => deliveredTo.includes(recipientOf(key))),
    }));
  }
}
