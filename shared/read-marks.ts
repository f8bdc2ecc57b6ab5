/**
 * Which messages a person has read. Every message has one *place*: its thread if it stays there, else its topic, else the group's own place.
 * A message is read if its seq is at most its place's mark or a *floor*, which holds for many places. Muting plays no part. Pure.
 */
import type { MessageId, Seq, TopicId } from './model.ts';

/** A topic's id, a {@link threadPlace} or {@link NO_TOPIC}. */
export type PlaceKey = string;

export type PlaceMarks = Readonly<Record<PlaceKey, Seq>>;

/** The marks as they are stored and sent. */
export interface ReadMarks {
  /** The mark of the group's own place. */
  readonly readTo: Seq;
  /** The marks of topics and threads, and the floors under the keys {@link FLOOR} and {@link TOPICS_FLOOR}. */
  readonly readIn?: PlaceMarks | undefined;
}

interface Placed {
  readonly topic?: TopicId | undefined;
  readonly threadRoot?: MessageId | undefined;
  readonly staysInThread?: true | undefined;
}

/** The group's own place. */
export const NO_TOPIC: PlaceKey = 'none';

export const THREAD_PREFIX = 'ffff';

/** Holds for all places. */
export const FLOOR = THREAD_PREFIX.padEnd(16, 'f');

/** Holds for all places but threads, most of which the user never opens. */
export const TOPICS_FLOOR = `${THREAD_PREFIX.padEnd(15, 'f')}e`;

/** Only the marks of 72161344e have this key. Answers up to its seq are not counted, though the user may never have seen them. */
export const UNCOUNTED_ANSWERS = THREAD_PREFIX.padEnd(16, '0');

/** It is as long as a topic's id, and ends like the id of the thread's root. */
export function threadPlace(root: MessageId): PlaceKey {
  return THREAD_PREFIX + root.slice(-12);
}

export function placeKeyOf({ staysInThread, threadRoot = '', topic }: Placed): PlaceKey {
  return staysInThread ? threadPlace(threadRoot) : (topic ?? NO_TOPIC);
}

/** The seq up to which a place is read. A floor's key gives that floor. */
export function markOf({ readIn = {}, readTo = 0 }: Partial<ReadMarks>, place: PlaceKey): Seq {
  return Math.max(floorUnder(readIn, place), place === NO_TOPIC ? readTo : (readIn[place] ?? 0));
}

function floorUnder(readIn: PlaceMarks, place: PlaceKey): Seq {
  const ofTopics = place.startsWith(THREAD_PREFIX) ? 0 : readIn[TOPICS_FLOOR];
  return Math.max(readIn[FLOOR] ?? 0, ofTopics ?? 0);
}

/** A place's mark covers a moved message only if it covers the move, so a move never marks a message as read. */
export function isRead(
  marks: Partial<ReadMarks>,
  message: Placed & { readonly seq: Seq; readonly movedAt?: Seq | undefined },
): boolean {
  const { seq, movedAt = seq } = message;
  const place = placeKeyOf(message);
  return seq <= floorUnder(marks.readIn ?? {}, place) || movedAt <= markOf(marks, place);
}

export function marksIn({ [NO_TOPIC]: readTo = 0, ...readIn }: PlaceMarks): ReadMarks {
  return { readTo, readIn };
}

/** Keeps the higher value of each key. Message ids are ordered by their authors' times. */
export function highest<Mark extends Seq | MessageId>(
  known: Readonly<Record<string, Mark>>,
  others: Readonly<Record<string, Mark>> = {},
): Record<string, Mark> {
  const isHigher = ([key, mark]: [string, Mark]): boolean => {
    const before = known[key];
    return before === undefined || mark > before;
  };
  return { ...known, ...Object.fromEntries(Object.entries(others).filter(isHigher)) };
}

/** Merges by maximum, and drops the marks that a floor covers. */
export function mergedMarks(one: ReadMarks, other: ReadMarks): ReadMarks {
  const all = highest(one.readIn ?? {}, other.readIn);
  const above = Object.entries(all).filter(([place, seq]) => seq > floorUnder(all, place));
  return {
    readTo: Math.max(one.readTo, other.readTo, floorUnder(all, NO_TOPIC)),
    readIn: { ...Object.fromEntries(above), [FLOOR]: all[FLOOR] ?? 0 },
  };
}

/** Those of `marks` that are higher than the `known` ones. */
export function marksAbove({ readIn, readTo }: ReadMarks, known: ReadMarks): [PlaceKey, Seq][] {
  const all = Object.entries({ ...readIn, [NO_TOPIC]: readTo });
  return all.filter(([place, seq]) => seq > markOf(known, place));
}

export function marksCappedAt({ readIn, readTo }: ReadMarks, max: Seq): ReadMarks {
  const capped = Object.entries(readIn ?? {}).map(([place, seq]) => [place, Math.min(seq, max)]);
  return { readTo: Math.min(readTo, max), readIn: readIn && Object.fromEntries(capped) };
}

/** {@link FLOOR} and `limit` more marks: {@link TOPICS_FLOOR}, and the highest others. */
export function newestMarks(marks: ReadMarks, limit: number): ReadMarks {
  const { [FLOOR]: floor = 0, ...places } = marks.readIn ?? {};
  const rankOf = ([place, seq]: [PlaceKey, Seq]): number =>
    place === TOPICS_FLOOR ? Infinity : seq;
  const newest = Object.entries(places).toSorted((a, b) => rankOf(b) - rankOf(a));
  const readIn = { ...Object.fromEntries(newest.slice(0, limit)), [FLOOR]: floor };
  return { readTo: marks.readTo, readIn };
}

/** Marks without a floor come from 72161344e, where `readTo` also holds for each topic that has no mark. */
export function upgradedMarks(
  marks: ReadMarks,
  topics: readonly { readonly id: TopicId }[] = [],
): ReadMarks {
  const { readIn, readTo } = marks;
  if (readIn?.[FLOOR] !== undefined) return { readTo, readIn };
  const inTopics = Object.fromEntries(topics.map(({ id }) => [id, readTo]));
  const marked = Object.entries(readIn ?? {}).filter(([place]) => !place.startsWith(THREAD_PREFIX));
  const lowest = Math.min(readTo, ...marked.map(([, seq]) => seq));
  return { readTo, readIn: { ...inTopics, ...readIn, [TOPICS_FLOOR]: lowest, [FLOOR]: 0 } };
}
