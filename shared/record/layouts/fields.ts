/** The ids, keys and names that many record types have. */
import {
  type InviteKey,
  MEMBER_NAME_BYTES_MAX,
  MEMBER_NAME_LENGTH_MAX,
  type MessageId,
  NAME_BYTES_MAX,
  type PeerKey,
  type PersonKey,
  type TopicId,
} from '../../model.ts';
import { SIGNATURE_BYTES } from '../../protocol/wire/key.ts';
import { isName } from '../contents.ts';
import { bytes, key, type Layout, list, map, text, u8, uuid, where } from './combinators.ts';
import { TOPIC_ID_BYTES, topicIdIn } from '../topic.ts';

export const messageId: Layout<MessageId> = uuid;
export const peerKey: Layout<PeerKey> = key;
export const personKey: Layout<PersonKey> = key;
export const inviteKey: Layout<InviteKey> = key;
export const groupId = bytes(16);
export const signature = bytes(SIGNATURE_BYTES);

export const topicId: Layout<TopicId> = map(bytes(TOPIC_ID_BYTES), topicIdIn, (topic) =>
  Uint8Array.from(topic.match(/../g) ?? [], (digits) => parseInt(digits, 16)),
);

/** The name of a group or a topic, up to the end of the content. */
export const name = where(text('rest', NAME_BYTES_MAX), isName);
export const memberName = where(
  text('rest', MEMBER_NAME_BYTES_MAX),
  (value) => isName(value) && value.length <= MEMBER_NAME_LENGTH_MAX,
);

/** The SHA-256 of each part of a sealed blob, hex. */
export function partHashes(max: number): Layout<readonly string[]> {
  return list(u8, key, { min: 1, max });
}
