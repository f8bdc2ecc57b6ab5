/** The notes about direct chats. They travel sealed, in a group that both people are in. */
import { oldDirectNote } from '../../groups/synced/old-formats.ts';
import * as v from 'valibot';

/** Maximum number of the sender's aliases, one per group, in an invitation. The chat's log has all of them. */
export const INVITATION_ALIASES_MAX = 48;

/** Limits on the first messages that are sent with an invitation. They keep it within one note, even as escaped JSON. */
export const FIRST_TEXTS_MAX = 5;
export const FIRST_TEXT_LENGTH_MAX = 500;

export const chatId = v.pipe(v.string(), v.regex(/^[\da-f]{32}$/));
/** `ALIAS_BYTES` in base64url. */
export const alias = v.pipe(v.string(), v.regex(/^[\w-]{107}$/));

/** Milliseconds since 1970, within the range of a `Date`. */
const time = v.pipe(v.number(), v.minValue(0), v.maxValue(8.64e15));

export const directNote = v.variant('kind', [
  v.object({
    kind: v.literal('invitation'),
    link: v.pipe(v.string(), v.maxLength(4096)),
    aliases: v.pipe(v.array(alias), v.maxLength(INVITATION_ALIASES_MAX)),
    /** See invitation-proof.ts. */
    salt: v.pipe(v.string(), v.regex(/^[\da-f]{32}$/)),
    sender: alias,
  }),
  v.object({
    kind: v.literal('first-texts'),
    chat: chatId,
    texts: v.pipe(
      v.array(v.pipe(v.string(), v.maxLength(FIRST_TEXT_LENGTH_MAX))),
      v.maxLength(FIRST_TEXTS_MAX),
    ),
    /** When each text was written. A note in an old log may lack it. */
    times: v.optional(v.pipe(v.array(time), v.maxLength(FIRST_TEXTS_MAX))),
  }),
  /** The sender has deleted or closed the chat, or will never join it. */
  v.object({ kind: v.literal('withdrawal'), chat: chatId }),
  /** The sender's mail keys in the chat, in base64url: see chat-reach.ts. */
  v.object({
    kind: v.literal('mail-keys'),
    chat: chatId,
    keys: v.pipe(v.string(), v.regex(/^(?:[\w-]{4}){1,256}(?:[\w-]{2,3})?$/)),
  }),
  oldDirectNote,
]);

export type DirectNote = v.InferOutput<typeof directNote>;
