/** Selects the entries and pending records that fit into one letter, and finds what its receipt acknowledges of each author. */
import type { PeerKey } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import { REDUCED_PICTURE } from '../record/record-types.ts';
import { recordTypeOf } from '../record/record.ts';
import { must } from '../util/assert.ts';
import type { AckRange } from './letter.ts';

/** The maximum encoding overhead of one record or entry in a letter, on top of its body. */
const FRAMING_BYTES = 128;

/**
 * - `due`: the reason for this letter.
 * - `repeat`: an absent device lacks it; it only fills free space.
 * - `acknowledged`: no absent device lacks it.
 */
export type Urgency = 'due' | 'repeat' | 'acknowledged';

export interface Planned<Item> {
  readonly item: Item;
  readonly urgency: Urgency;
}

export function sizeOf({ body }: Message): number {
  return body.length + FRAMING_BYTES;
}

export interface LetterBudget {
  /** Bytes for due items. The first one is taken whatever its size. */
  readonly bytes: number;
  /** Repeats fill the letter up to this size. */
  readonly fillBytes: number;
}

export interface Selection {
  readonly entries: readonly Entry[];
  readonly messages: readonly Message[];
  readonly dueBytes: number;
  /** Some due items did not fit into the letter. */
  readonly isFull: boolean;
}

/**
 * Takes the due items, and then the newest repeats. `entries` must be consecutive, and so is their selection. Entries without
 * a message, such as a leader's first one, are no reason to post, but they go along: a reader whose log ends below the letter's receipt
 * has to assume that it lacks messages. Null if nothing is due.
 */
export function selectMail(
  entries: readonly Planned<Entry>[],
  messages: readonly Planned<Message>[],
  space: LetterBudget,
): Selection | null {
  let usedBytes = 0;
  const tryReserve = ({ item }: Planned<Message>, limit: number): boolean => {
    if (usedBytes > 0 && usedBytes + sizeOf(item) > limit) return false;
    usedBytes += sizeOf(item);
    return true;
  };
  const chosen = new Set<Planned<Message>>();
  const tryAddAll = (planned: readonly Planned<Message>[], limit: number): boolean =>
    planned.every((message) => tryReserve(message, limit) && chosen.add(message));
  const isDue = ({ urgency }: Planned<Message>): boolean => urgency === 'due';
  const last = entries.findLastIndex((entry) => isDue(entry) && entry.item.kind === 'message');
  let from = last < 0 ? 0 : entries.findIndex(isDue);
  let to = from;
  while (to <= last && tryReserve(must(entries[to], 'the entry index is in range'), space.bytes))
    to++;
  const isFull = !tryAddAll(messages.filter(isDue), space.bytes) || to <= last;
  const dueBytes = usedBytes;
  if (dueBytes === 0) return null;
  for (const next of from < to ? entries.slice(to) : []) {
    if (next.item.kind === 'message' || !tryReserve(next, space.bytes)) break;
    to++;
  }
  // Reduced pictures are skipped: they exceed the retransmission budget, and would block the older messages.
  const repeats = messages.filter(
    ({ item, urgency }) => urgency === 'repeat' && recordTypeOf(item.body) !== REDUCED_PICTURE,
  );
  tryAddAll(repeats.reverse(), space.fillBytes);
  if (from === to) from = to = entries.findLastIndex(({ urgency }) => urgency === 'repeat') + 1;
  for (
    let before = entries[from - 1];
    before && before.urgency !== 'acknowledged';
    before = entries[from - 1]
  ) {
    if (!tryReserve(before, space.fillBytes)) break;
    from--;
  }
  return {
    entries: entries.slice(from, to).map(({ item }) => item),
    messages: messages.filter((message) => chosen.has(message)).map(({ item }) => item),
    dueBytes,
    isFull,
  };
}

/**
 * The ranges of pending records that a receipt acknowledges, one per author. `attached` are the pending records whose predecessors are all
 * present, in author order. `isPartial` means that this peer has a gap that mail can't fill; an author with `detached` records then gets
 * the contiguous range that ends with that author's newest detached record.
 */
export function ackRangesOf(
  attached: readonly Message[],
  detached: readonly Message[],
  isPartial: boolean,
): readonly AckRange[] {
  const ackRanges = new Map<PeerKey, AckRange>();
  for (const { author, id } of attached) ackRanges.set(author, { author, first: null, last: id });
  if (!isPartial) return [...ackRanges.values()];
  const byId = new Map(detached.map((message) => [message.id, message]));
  const newest = new Map<PeerKey, Message>();
  const predecessorIds = new Set(detached.map(({ after }) => after));
  for (const message of detached) {
    const isNewer = message.sentAt >= (newest.get(message.author)?.sentAt ?? 0);
    if (isNewer && !predecessorIds.has(message.id)) newest.set(message.author, message);
  }
  for (const [author, last] of newest) {
    let first = last;
    for (let before = byId.get(last.after ?? ''); before; before = byId.get(before.after ?? ''))
      first = before;
    ackRanges.set(author, { author, first: first.id, last: last.id });
  }
  return [...ackRanges.values()];
}
