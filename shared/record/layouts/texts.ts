/** The layouts of a text with its mentions, and of what can come with it. */
import { type Attachment, isValidThumbnail, MEDIA } from '../../files/attachment.ts';
import { FILE_BYTES_MAX } from '../../files/chunks.ts';
import { isFileName } from '../../files/names.ts';
import { MENTION_BYTES_MAX, MENTIONS_MAX } from '../../mentions.ts';
import type { Mention } from '../../model.ts';
import { KEY_BYTES } from '../../protocol/wire/key.ts';
import { isName, PROGRAM_NAME_BYTES_MAX, type Text } from '../contents.ts';
import {
  bytes,
  key,
  type Layout,
  list,
  map,
  oneOf,
  optional,
  range,
  struct,
  text,
  u8,
  u16,
  u53,
  where,
} from './combinators.ts';
import { isLinkPreview, type LinkPreview } from '../link-preview.ts';
import { messageId, personKey, topicId } from './fields.ts';

/** The key that stands for a mention of the whole group. */
const EVERYBODY = '00'.repeat(KEY_BYTES);

const mention: Layout<Mention> = struct({
  who: map(
    personKey,
    (who) => (who === EVERYBODY ? null : who),
    (who) => who ?? EVERYBODY,
  ),
  name: text(u8, MENTION_BYTES_MAX),
});

type Words = Pick<Text, 'mentions' | 'text'>;

/** Whether each mentioned name occurs in the text and is unique among the mentions, so that none is ambiguous. */
function areMentionsValid({ mentions = [], text: said }: Words): boolean {
  const names = new Set(mentions.map(({ name }) => name));
  const isInText = (name: string): boolean => name !== '' && said.includes(`@${name}`);
  return names.size === mentions.length && [...names].every(isInText);
}

/** Mentions, and a text up to the end of the content. */
export const words = where(
  map(
    struct({ mentions: list(u8, mention, { max: MENTIONS_MAX }), text: text('rest') }),
    (read): Words => (read.mentions.length === 0 ? { text: read.text } : read),
    (value) => ({ mentions: value.mentions ?? [], text: value.text }),
  ),
  areMentionsValid,
);

export const reply = struct({ replyTo: optional(messageId) }) as Layout<Pick<Text, 'replyTo'>>;

/** Where a message stands, and which program has posted it. */
export const placement = struct({
  writtenIn: optional(topicId),
  thread: optional(messageId),
  replyTo: optional(messageId),
  program: optional(where(text(u8, PROGRAM_NAME_BYTES_MAX), isName)),
}) as Layout<Pick<Text, 'program' | 'replyTo' | 'thread' | 'writtenIn'>>;

export const placementInThread = where(placement, ({ thread }) => thread !== undefined);

export const attachment: Layout<Attachment> = struct({
  size: range(u53, 0, FILE_BYTES_MAX),
  digest: key,
  media: oneOf(MEDIA),
  width: u16,
  height: u16,
  name: where(text(u8), isFileName),
  thumbnail: where(bytes(u16), isValidThumbnail),
});

export const linkPreview: Layout<LinkPreview> = where(
  struct({ address: text(u16), title: text(u8), site: text(u8), picture: bytes(u16) }),
  isLinkPreview,
);
