/**
 * Records about topics. A message in a topic stays the text that every version can show. The record before it names the topic.
 *
 *     a filing    topic 8
 *     a move      message 16 · (topic 8)
 *     an act      topic 8 · verb 1 · (name)
 *
 * The filing comes first, so that a message has its topic from the moment in which anybody sees it.
 */
import type { MessageId, PersonKey, TopicId } from '../model.ts';
import { ByteReader } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { nameIn } from './contents.ts';

export const TOPIC_ID_BYTES = 8;

const VERBS = ['open', 'rename', 'close', 'reopen'] as const;

/** The author's next record belongs to this topic. */
export interface Filing {
  readonly topic: TopicId;
}

/** A message goes to another topic. */
export interface Move {
  readonly message: MessageId;
  /** Null for none. */
  readonly topic: TopicId | null;
}

/** What somebody does with a topic. topics.ts says who may. */
export type TopicAct = { readonly topic: TopicId } & (
  | { readonly verb: 'open' | 'rename'; readonly name: string }
  | { readonly verb: 'close' | 'reopen' }
);

/** For each author whose last record was a filing: that record. Plain data, so that it can be stored. */
export type Filings = Record<PersonKey, Filing & { readonly id: MessageId }>;

/** A record as {@link topicOf} needs it. */
interface Filed {
  readonly id: MessageId;
  readonly author: PersonKey;
  /** The author's record before it; missing where that is not known. */
  readonly after?: MessageId | null;
}

/**
 * Takes each record of an author, in their order, and gives the topic that it belongs to. `filing`: the topic that the record
 * names, if it is a filing. A message is signed together with the id before it, so nobody can forge a filing for it.
 */
export function topicOf(
  filings: Filings,
  { after, author, id }: Filed,
  filing: TopicId | null,
): TopicId | undefined {
  const before = filings[author];
  if (filing !== null) filings[author] = { id, topic: filing };
  else if (before !== undefined) delete filings[author];
  return after === undefined || after === before?.id ? before?.topic : undefined;
}

const writer = new ByteWriter();

function writeTopic(topic: TopicId): void {
  for (let at = 0; at < topic.length; at += 2) writer.u8(parseInt(topic.slice(at, at + 2), 16));
}

/** The id that these bytes begin with. */
export function topicIdIn(bytes: Uint8Array): TopicId {
  const digits = (byte: number): string => byte.toString(16).padStart(2, '0');
  return Array.from(bytes.subarray(0, TOPIC_ID_BYTES), digits).join('');
}

export function encodeFiling({ topic }: Filing): Uint8Array {
  writer.reset();
  writeTopic(topic);
  return writer.take();
}

/** Null if the bytes are no such content. */
export function decodeFiling(content: Uint8Array): Filing | null {
  return content.length === TOPIC_ID_BYTES ? { topic: topicIdIn(content) } : null;
}

export function encodeMove({ message, topic }: Move): Uint8Array {
  writer.reset();
  writer.uuid(message);
  if (topic !== null) writeTopic(topic);
  return writer.take();
}

/** Null if the bytes are no such content. */
export function decodeMove(content: Uint8Array): Move | null {
  const r = new ByteReader(content);
  const message = r.uuid();
  const topic = r.remaining === 0 ? null : topicIdIn(r.bytes(TOPIC_ID_BYTES));
  r.end();
  return r.error === null ? { message, topic } : null;
}

export function encodeTopicAct(act: TopicAct): Uint8Array {
  writer.reset();
  writeTopic(act.topic);
  writer.u8(VERBS.indexOf(act.verb));
  if ('name' in act) writer.bytes(encodeUtf8(act.name));
  return writer.take();
}

/** Null if the bytes are no such content. */
export function decodeTopicAct(content: Uint8Array): TopicAct | null {
  const r = new ByteReader(content);
  const [topic, verb] = [topicIdIn(r.bytes(TOPIC_ID_BYTES)), VERBS[r.u8()]];
  const rest = r.bytes(r.remaining);
  if (r.error !== null || verb === undefined) return null;
  if (verb === 'close' || verb === 'reopen') return rest.length === 0 ? { topic, verb } : null;
  const name = nameIn(rest);
  return name === null ? null : { topic, verb, name };
}
