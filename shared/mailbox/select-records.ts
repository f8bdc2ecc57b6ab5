/** Selects the entries and pending records that fit into one letter, and finds what its receipt acknowledges of each author. */
import type { PeerKey } from '../model.ts';
import type { Entry, Message } from '../protocol/types.ts';
import { must } from '../util/assert.ts';
import type { AckRange } from './letter.ts';

/** The maximum encoding overhead of one record or entry in a letter, on top of its body. */
const FRAMING_BYTES = 128;

/**
 * - `due`: the reason for this letter.
 * - `repeat`: an absent device lacks it; it only fills the letter's padding.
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

export interface LetterRecords {
  /** Consecutive. */
  readonly entries: readonly Entry[];
  /** In author order. */
  readonly messages: readonly Message[];
}

/** The due records of one letter. */
export interface Selection extends LetterRecords {
  readonly dueBytes: number;
  /** Some due items did not fit into the letter. */
  readonly isFull: boolean;
  /** What they were selected from, for {@link withRepeats}. */
  readonly among: {
    readonly entries: readonly Planned<Entry>[];
    readonly messages: readonly Planned<Message>[];
  };
}

/**
 * Takes the due items that fit into `bytesMax`, and the first one whatever its size. `entries` must be consecutive. Entries without
 * a message, such as a leader's first one, are no reason to post, but they go along: a reader whose log ends below the letter's receipt
 * has to assume that it lacks messages. Null if nothing is due.
 */
export function selectMail(
  entries: readonly Planned<Entry>[],
  messages: readonly Planned<Message>[],
  bytesMax: number,
): Selection | null {
  let usedBytes = 0;
  const tryReserve = ({ item }: Planned<Message>): boolean => {
    if (usedBytes > 0 && usedBytes + sizeOf(item) > bytesMax) return false;
    usedBytes += sizeOf(item);
    return true;
  };
  const isDue = ({ urgency }: Planned<Message>): boolean => urgency === 'due';
  const last = entries.findLastIndex((entry) => isDue(entry) && entry.item.kind === 'message');
  const from = last < 0 ? 0 : entries.findIndex(isDue);
  let to = from;
  while (to <= last && tryReserve(must(entries[to], 'the entry index is in range'))) to++;
  const chosen: Message[] = [];
  const hasAllMessages = messages
    .filter(isDue)
    .every((message) => tryReserve(message) && chosen.push(message.item));
  const isFull = !hasAllMessages || to <= last;
  const dueBytes = usedBytes;
  if (dueBytes === 0) return null;
  for (const next of from < to ? entries.slice(to) : []) {
    if (next.item.kind === 'message' || !tryReserve(next)) break;
    to++;
  }
  return {
    entries: entries.slice(from, to).map(({ item }) => item),
    messages: chosen,
    dueBytes,
    isFull,
    among: { entries, messages },
  };
}

/** The due records, and the newest repeats that fit into `spareBytes`. A pending record that is too large doesn't keep out older ones. */
export function withRepeats(due: Selection, spareBytes: number): LetterRecords {
  const { entries, messages } = due.among;
  let leftBytes = spareBytes;
  const tryReserve = (item: Message): boolean => {
    if (sizeOf(item) > leftBytes) return false;
    leftBytes -= sizeOf(item);
    return true;
  };
  const chosen = new Set(due.messages);
  for (const { item, urgency } of messages.toReversed())
    if (urgency === 'repeat' && tryReserve(item)) chosen.add(item);
  const end =
    due.entries.length > 0
      ? entries.findIndex(({ item }) => item === due.entries[0])
      : entries.findLastIndex(({ urgency }) => urgency === 'repeat') + 1;
  const repeats: Entry[] = [];
  for (const { item, urgency } of entries.slice(0, end).reverse()) {
    if (urgency === 'acknowledged' || !tryReserve(item)) break;
    repeats.unshift(item);
  }
  return {
    entries: [...repeats, ...due.entries],
    messages: messages.map(({ item }) => item).filter((item) => chosen.has(item)),
  };
}

/**
 * The ranges of pending records that a receipt acknowledges, one per author. An old copy that writes begins a second branch of its
 * author's chain, and each branch gets a range, the newest first. `attached` are the pending records whose predecessors are all
 * present, in author order. `isPartial` means that this peer has a gap that mail can't fill; an author with `detached` records then gets
 * the contiguous range that ends with that author's newest detached record.
 */
export function ackRangesOf(
  attached: readonly Message[],
  detached: readonly Message[],
  isPartial: boolean,
): readonly AckRange[] {
  const ackRanges = new Map<PeerKey, readonly AckRange[]>();
  for (const { after, author, id } of attached) {
    const others = ackRanges.get(author)?.filter(({ last }) => last !== after) ?? [];
    ackRanges.set(author, [{ author, first: null, last: id }, ...others]);
  }
  if (!isPartial) return [...ackRanges.values()].flat();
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
    ackRanges.set(author, [{ author, first: first.id, last: last.id }]);
  }
  return [...ackRanges.values()].flat();
}
