/** A text with what comes with it, and the rules for names and reactions. */
import type { Attachment } from '../files/attachment.ts';
import { graphemesOf } from '../markup/truncate.ts';
import type { Mention, MessageId, TopicId } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { ValueOf } from './declaration.ts';
import type { List } from './list.ts';
import type { FEATURES } from './record-types.ts';

/** A text with its reply target and mentions, and optionally a file or a list. */
export interface Text {
  /** Can be empty if there is a file. */
  readonly text: string;
  readonly file?: Attachment;
  /** If set, `text` is the list's question. */
  readonly list?: List;
  /** The message that this one replies to. */
  readonly replyTo?: MessageId;
  readonly mentions?: readonly Mention[];
  /** The topic in which it was written. Its row has the topic in which it now stands (topic.ts). */
  readonly writtenIn?: TopicId;
  /** The first message of its thread. A reply in a stored log lacks it, and belongs to the thread of the message that it replies to. */
  readonly thread?: MessageId;
  /** It stands in its thread alone, and not in the conversation. */
  readonly isThreadOnly?: true;
  /** The name of the program that has posted it through its author's peer. */
  readonly program?: string;
}

export const PROGRAM_NAME_BYTES_MAX = 128;

/** The longest existing emoji takes 35 bytes. */
const EMOJI_BYTES_MAX = 40;

/** What a device's app says about itself. */
export type AppAnnouncement = ValueOf<typeof FEATURES>;

/** Whether a name is neither blank nor has control characters. */
export function isName(name: string): boolean {
  return name.trim() !== '' && !/\p{Cc}/u.test(name);
}

/** Whether the text is one emoji as displayed: a flag, a family or a hand with a skin tone counts as one. */
export function isOneEmoji(text: string): boolean {
  return isEmoji(text) && [...graphemesOf(text)].length === 1;
}

/**
 * Whether the text is a valid reaction: emoji only. Several are allowed, because an old log may hold such a reaction.
 */
export function isEmoji(text: string): boolean {
  const isPicture = /[\p{Extended_Pictographic}\p{Regional_Indicator}\u20e3]/u.test(text);
  const isOther = /[^\p{Extended_Pictographic}\p{Emoji_Component}]/u.test(text);
  return isPicture && !isOther && encodeUtf8(text).length <= EMOJI_BYTES_MAX;
}
