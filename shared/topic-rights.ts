/**
 * Who may write in a topic. The writer refuses what this rule forbids. A record that comes all the same, because its author did not know,
 * loses no words at a reader: its message stands outside the topic (view/changes.ts).
 */
import type { TopicId, TopicView } from './model.ts';

export type TopicState = Pick<TopicView, 'id' | 'isClosed' | 'isForAnnouncements'>;

/** A `message` comes into a topic, by being sent or moved there. A `rewording` changes the words of one that is in it. */
export type Writing = 'message' | 'rewording';

/** A closed topic takes no message, but its authors can correct theirs. In an announcement topic only admins do either. */
export function mayWriteIn(
  topic: Omit<TopicState, 'id'> | undefined,
  writing: Writing,
  isAdmin: boolean,
): boolean {
  if (topic?.isForAnnouncements === true) return isAdmin;
  return topic?.isClosed !== true || writing === 'rewording';
}

const REWORDINGS: ReadonlySet<string> = new Set(['edit', 'link-preview', 'option', 'schedule']);

/** Whether a payload of this kind gives an earlier message other words. */
export function isRewording(kind: string): boolean {
  return REWORDINGS.has(kind);
}

/** The topics and the author's rights at a record's place in the order. */
export interface WriterRights {
  readonly topics: readonly TopicState[];
  readonly isAdmin: boolean;
}

export interface Barred {
  /** The topics that the record may concern, and in which its author could not write. Missing if there are none. */
  readonly barredTopics?: readonly TopicId[];
}

/** Judges a record. `assigned` is the topic of its topic assignment. `rights` is asked only for a record that can concern a topic, and need not list others than `target`. */
export function barredTopicsOf(
  payload: { readonly kind: string; readonly topic?: TopicId | null },
  assigned: TopicId | undefined,
  rights: (target: TopicId | undefined) => WriterRights,
): Barred {
  const writing = isRewording(payload.kind) ? 'rewording' : 'message';
  const target = (payload.kind === 'move' ? payload.topic : assigned) ?? undefined;
  if (writing === 'message' && target === undefined) return {};
  const { isAdmin, topics } = rights(writing === 'message' ? target : undefined);
  const barredTopics = topics
    .filter(({ id }) => writing === 'rewording' || id === target)
    .flatMap((topic) => (mayWriteIn(topic, writing, isAdmin) ? [] : topic.id));
  return barredTopics.length === 0 ? {} : { barredTopics };
}
