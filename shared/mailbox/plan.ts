/** Decides which entries and pending records go into the next letter, from the absent members' receipts and earlier posts. */
import { must } from '../assert.ts';
import type { MessageId, PeerKey, Seq } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import { REDUCED_PICTURE } from '../record/record.ts';
import type { Head, Receipt } from './letter.ts';

/** A record without a receipt is posted again after this long, … */
export const REPOST_MS = 2 * 86_400_000;
/** … until it is this old. */
export const RETENTION_MS = 14 * 86_400_000;
/** Unless a member reports a gap, only this many of the newest entries are posted: relays are no place for long histories. */
const WINDOW_ENTRIES = 2_048;
/** A member that lacks more entries than this needs a connection for them. */
export const REFILL_ENTRIES_MAX = 10_000;
/** What a record or an entry adds to its body in a letter, at most. */
const FRAMING_BYTES = 128;

/** What is known of one absent member. */
export interface AbsentMember extends Pick<Receipt, 'heads' | 'seen'> {
  /** When it last reported a gap; 0 if never. */
  readonly refillAt: number;
}

/** When a pending record (by id) or an entry (by seq) was last seen on a relay, posted by any member. */
export type PostedAt = ReadonlyMap<MessageId | Seq, number>;

/**
 * - `fresh`: never posted.
 * - `refill`: posted before a member that lacks it reported a gap.
 * - `repost`: posted more than two days ago.
 * - `repeat`: posted recently; it only fills free space.
 * - `held`: no absent member lacks it.
 */
export type Urgency = 'fresh' | 'refill' | 'repost' | 'repeat' | 'held';

export interface PlanInput {
  readonly now: number;
  readonly readers: readonly AbsentMember[];
  readonly posted: PostedAt;
  /** False once the day's budget for refills is spent. */
  readonly mayRefill: boolean;
}

export interface Planned<Item> {
  readonly item: Item;
  readonly urgency: Urgency;
}

export function isDue({ urgency }: { readonly urgency: Urgency }): boolean {
  return urgency !== 'repeat' && urgency !== 'held';
}

export function sizeOf({ body }: Message): number {
  return body.length + FRAMING_BYTES;
}

function urgencyOf(
  { mayRefill, now }: PlanInput,
  lacking: readonly AbsentMember[],
  postedAt: number | undefined,
  sentAt: number,
): Urgency {
  if (lacking.length === 0) return 'held';
  if (postedAt === undefined) return 'fresh';
  if (mayRefill && lacking.some(({ refillAt }) => refillAt > postedAt)) return 'refill';
  return now - postedAt > REPOST_MS && now - sentAt < RETENTION_MS ? 'repost' : 'repeat';
}

/**
 * Classifies the pending records, which must be in author order. `committed` has those ids in the readers' heads that are in
 * this peer's committed log: a head that is neither there nor pending is ahead of this peer.
 */
export function planMessages(
  input: PlanInput,
  pending: readonly Message[],
  committed: ReadonlySet<MessageId>,
): readonly Planned<Message>[] {
  const indexes = new Map(pending.map(({ id }, index) => [id, index]));
  const indexOf = (id: MessageId): number => indexes.get(id) ?? (committed.has(id) ? -1 : Infinity);
  const held = input.readers.map(({ heads }) => {
    const ranges = heads.map(
      ({ author, first, last }) =>
        [author, { from: first === null ? -1 : indexOf(first), to: indexOf(last) }] as const,
    );
    return new Map(ranges);
  });
  return pending.map((item, index) => {
    const lacking = input.readers.filter((_, reader) => {
      const range = held[reader]?.get(item.author);
      return range === undefined || index < range.from || index > range.to;
    });
    return { item, urgency: urgencyOf(input, lacking, input.posted.get(item.id), item.sentAt) };
  });
}

/** The lowest seq that may be posted: the planner needs no earlier entry. */
export function firstWantedSeq({ readers }: Pick<PlanInput, 'readers'>, commit: Seq): Seq {
  const firsts = readers.map((reader) => firstWantedBy(reader, commit));
  return Math.min(commit + 1, ...firsts);
}

function firstWantedBy({ refillAt, seen }: AbsentMember, commit: Seq): Seq {
  const isRefilled = refillAt > 0 && commit - seen <= REFILL_ENTRIES_MAX;
  return isRefilled ? seen + 1 : Math.max(seen, commit - WINDOW_ENTRIES) + 1;
}

/** Classifies one committed entry. Without `sentAt` it is taken to be recent. */
export function entryUrgency(input: PlanInput, commit: Seq, seq: Seq, sentAt = input.now): Urgency {
  const lacking = input.readers.filter((reader) => seq >= firstWantedBy(reader, commit));
  // An entry before the window is only ever a refill, which has a budget.
  const postedAt = input.posted.get(seq) ?? (seq <= commit - WINDOW_ENTRIES ? 0 : undefined);
  return urgencyOf(input, lacking, postedAt, postedAt === 0 ? -Infinity : sentAt);
}

export interface Space {
  /** Bytes for due items. The first one is taken whatever its size. */
  readonly bytes: number;
  /** Repeats fill the letter up to this size. */
  readonly fillBytes: number;
}

export interface Selection {
  readonly entries: readonly Entry[];
  readonly messages: readonly Message[];
  readonly refillBytes: number;
}

/**
 * Fills one letter: fresh items first, then other due ones, then the newest repeats. `entries` must be consecutive, and so is
 * their selection. Entries without a message, such as a leader's first one, are no reason to post. Null if nothing is due.
 */
export function selectMail(
  entries: readonly Planned<Entry>[],
  messages: readonly Planned<Message>[],
  space: Space,
): Selection | null {
  let [used, refillBytes] = [0, 0];
  const take = ({ item, urgency }: Planned<Message>, limit: number): boolean => {
    if (used > 0 && used + sizeOf(item) > limit) return false;
    used += sizeOf(item);
    if (urgency === 'refill') refillBytes += sizeOf(item);
    return true;
  };
  const chosen = new Set<Planned<Message>>();
  const takeMessages = (planned: readonly Planned<Message>[], limit: number): void => {
    for (const one of planned) {
      if (!take(one, limit)) return;
      chosen.add(one);
    }
  };
  let [from, to] = [0, 0];
  const takeEntries = (wanted: (planned: Planned<Entry>) => boolean): void => {
    const last = entries.findLastIndex((one) => wanted(one) && one.item.kind === 'message');
    if (last < 0 || from < to) return;
    from = to = entries.findIndex(wanted);
    while (to <= last && take(must(entries[to], 'up to the last one'), space.bytes)) to++;
  };
  const isFresh = ({ urgency }: Planned<Message>): boolean => urgency === 'fresh';
  takeEntries(isFresh);
  takeMessages(messages.filter(isFresh), space.bytes);
  takeEntries(isDue);
  takeMessages(
    messages.filter((one) => isDue(one) && !isFresh(one)),
    space.bytes,
  );
  if (used === 0) return null;
  // A reduced picture never fits, and would keep the texts before it from being repeated.
  const repeats = messages.filter(
    ({ item, urgency }) => urgency === 'repeat' && item.body[0] !== REDUCED_PICTURE,
  );
  takeMessages(repeats.reverse(), space.fillBytes);
  if (from === to) from = to = entries.findLastIndex(({ urgency }) => urgency === 'repeat') + 1;
  for (
    let before = entries[from - 1];
    before && before.urgency !== 'held';
    before = entries[from - 1]
  ) {
    if (!take(before, space.fillBytes)) break;
    from--;
  }
  return {
    entries: entries.slice(from, to).map(({ item }) => item),
    messages: messages.filter((one) => chosen.has(one)).map(({ item }) => item),
    refillBytes,
  };
}

/**
 * The heads for a receipt. `attached` are the records that have all their predecessors, in author order. For an author with
 * `detached` records, the head is the contiguous part that ends with the newest one, if `isPartial` says that the gap before
 * it can't be filled by mail.
 */
export function headsOf(
  attached: readonly Message[],
  detached: readonly Message[],
  isPartial: boolean,
): readonly Head[] {
  const heads = new Map<PeerKey, Head>();
  for (const { author, id } of attached) heads.set(author, { author, first: null, last: id });
  if (!isPartial) return [...heads.values()];
  const byId = new Map(detached.map((message) => [message.id, message]));
  const newest = new Map<PeerKey, Message>();
  const followed = new Set(detached.map(({ after }) => after));
  for (const message of detached) {
    const isNewer = message.sentAt >= (newest.get(message.author)?.sentAt ?? 0);
    if (isNewer && !followed.has(message.id)) newest.set(message.author, message);
  }
  for (const [author, last] of newest) {
    let first = last;
    for (let before = byId.get(last.after ?? ''); before; before = byId.get(before.after ?? ''))
      first = before;
    heads.set(author, { author, first: first.id, last: last.id });
  }
  return [...heads.values()];
}
