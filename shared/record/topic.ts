/**
 * Encodings of topic records. A message in a topic is an ordinary text, which every version can show. A separate record
 * before it, a *topic assignment*, names the topic.
 *
 *     assignment  topic 8
 *     a move      message 16 · (topic 8)
 *     an action   topic 8 · verb 1 · (name)
 *
 * The topic assignment comes first so that a message never appears without its topic.
 */
import {
  type DeviceOrPersonKey,
  type MessageId,
  type PeerKey,
  signerOf,
  type TopicId,
} from '../model.ts';
import { ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { nameIn } from './contents.ts';

export const TOPIC_ID_BYTES = 8;

const VERBS = ['open', 'rename', 'close', 'reopen', 'announce'] as const;

/** The author's next record belongs to this topic. */
export interface TopicAssignment {
  readonly topic: TopicId;
}

/** Moves a message to another topic. */
export interface Move {
  readonly message: MessageId;
  /** Null takes the message out of its topic. */
  readonly topic: TopicId | null;
}

/** An operation on a topic. topic-directory.ts has the permissions. */
export type TopicAction = { readonly topic: TopicId } & (
  | { readonly verb: 'open' | 'rename'; readonly name: string }
  | { readonly verb: 'close' | 'reopen' | 'announce' }
);

/** Each author's latest record, if that record is a topic assignment. Plain data, so that it can be persisted. */
export type TopicAssignments = Record<PeerKey, TopicAssignment & { readonly id: MessageId }>;

/** A record as {@link topicOf} needs it. */
interface AuthoredRecord {
  readonly id: MessageId;
  readonly author: DeviceOrPersonKey;
  /** The id of the author's previous record; missing if unknown. */
  readonly after?: MessageId | null;
  /** See `DecodedMessage.device`. */
  readonly device?: PeerKey;
}

/**
 * Returns a record's topic; call it for each of an author's records in order. `assignedTopic` is the topic that the record
 * names, if it is a topic assignment. A message's signature covers the previous record's id, so its topic assignment cannot be forged.
 */
export function topicOf(
  topicAssignments: TopicAssignments,
  record: AuthoredRecord,
  assignedTopic: TopicId | null,
): TopicId | undefined {
  const { after, id } = record;
  const signer = signerOf(record);
  const before = topicAssignments[signer];
  if (assignedTopic !== null) topicAssignments[signer] = { id, topic: assignedTopic };
  else if (before !== undefined) delete topicAssignments[signer];
  return after === undefined || after === before?.id ? before?.topic : undefined;
}

const writer = new ByteWriter();

function writeTopic(topic: TopicId): void {
  for (let at = 0; at < topic.length; at += 2) writer.u8(parseInt(topic.slice(at, at + 2), 16));
}

/** The topic id at the start of these bytes. */
export function topicIdIn(bytes: Uint8Array): TopicId {
  const digits = (byte: number): string => byte.toString(16).padStart(2, '0');
  return Array.from(bytes.subarray(0, TOPIC_ID_BYTES), digits).join('');
}

export function encodeTopicAssignment({ topic }: TopicAssignment): Uint8Array {
  writer.reset();
  writeTopic(topic);
  return writer.take();
}

/** Null if malformed. */
export function decodeTopicAssignment(content: Uint8Array): TopicAssignment | null {
  return content.length === TOPIC_ID_BYTES ? { topic: topicIdIn(content) } : null;
}

export function encodeMove({ message, topic }: Move): Uint8Array {
  writer.reset();
  writer.uuid(message);
  if (topic !== null) writeTopic(topic);
  return writer.take();
}

/** Null if malformed. */
export function decodeMove(content: Uint8Array): Move | null {
  return decodeWhole(content, (r) => ({
    message: r.uuid(),
    topic: r.remaining === 0 ? null : topicIdIn(r.bytes(TOPIC_ID_BYTES)),
  }));
}

export function encodeTopicAction(action: TopicAction): Uint8Array {
  writer.reset();
  writeTopic(action.topic);
  writer.u8(VERBS.indexOf(action.verb));
  if ('name' in action) writer.bytes(encodeUtf8(action.name));
  return writer.take();
}

/** Null if malformed. */
export function decodeTopicAction(content: Uint8Array): TopicAction | null {
  const r = new ByteReader(content);
  const topic = topicIdIn(r.bytes(TOPIC_ID_BYTES));
  const verb = VERBS[r.u8()];
  const rest = r.bytes(r.remaining);
  if (r.error !== null || verb === undefined) return null;
  if (verb !== 'open' && verb !== 'rename') return rest.length === 0 ? { topic, verb } : null;
  const name = nameIn(rest);
  return name === null ? null : { topic, verb, name };
}
