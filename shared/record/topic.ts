/**
 * A message names its topic in its own record, so deleting it takes it out of the topic, unless answers in its thread name that topic too.
 * In stored logs a separate record before it, a *topic assignment*, names the topic.
 */
import {
  type DeviceOrPersonKey,
  type MessageId,
  type PeerKey,
  signerOf,
  type TopicId,
} from '../model.ts';
import type { ValueOf } from './declaration.ts';
import type { TOPIC, TOPIC_ASSIGNMENT } from './record-types.ts';

export const TOPIC_ID_BYTES = 8;

/** The author's next record belongs to this topic. */
export type TopicAssignment = ValueOf<typeof TOPIC_ASSIGNMENT>;

/** An operation on a topic. topic-directory.ts has the permissions. */
export type TopicAction = ValueOf<typeof TOPIC>;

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

/** The part of a payload that can name a topic. */
export interface TopicNaming {
  readonly kind: string;
  readonly topic?: TopicId | null;
  readonly writtenIn?: TopicId;
}

/**
 * Returns the topic in which a record was written; call it for each of an author's records in order. A message's signature covers the
 * previous record's id, so its topic assignment cannot be forged.
 */
export function topicOf(
  topicAssignments: TopicAssignments,
  record: AuthoredRecord,
  { kind, topic, writtenIn }: TopicNaming,
): TopicId | undefined {
  const { after, id } = record;
  const signer = signerOf(record);
  const before = topicAssignments[signer];
  if (kind === 'topic-assignment' && topic) topicAssignments[signer] = { id, topic };
  else if (before !== undefined) delete topicAssignments[signer];
  return writtenIn ?? (after === undefined || after === before?.id ? before?.topic : undefined);
}

/** The topic id at the start of these bytes. */
export function topicIdIn(bytes: Uint8Array): TopicId {
  const digits = (byte: number): string => byte.toString(16).padStart(2, '0');
  return Array.from(bytes.subarray(0, TOPIC_ID_BYTES), digits).join('');
}
