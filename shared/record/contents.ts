/**
 * Encodings of record contents that refer to an earlier message or to members. Numbers are lengths in bytes.
 *
 *     a referring text      replies? 1 · (message 16) · mentions · text
 *     a file                replies? 1 · (message 16) · attachment · mentions · text
 *     a list                list · mentions · text
 *     an edit               message 16 · mentions · text
 *     a reaction            message 16 · is on 1 · emoji
 *     a link preview        message 16 · preview
 *     a reduced picture     message 16 · WebP
 *     features              one bit each 4 · protocol 2
 *     a hiding              message 16 · is hidden 1
 *     mentions              count 1 · each: key 32 · length 1 · name
 *
 * The layouts are hand-written, like those of frames and voter sets, so each value has exactly one encoding and a
 * decoder is a few lines. CBOR has several encodings for most values; strict decoding would have to forbid all but one,
 * and would still need a schema.
 */
import {
  type Attachment,
  isValidReducedPicture,
  readAttachment,
  type ReducedPicture,
  writeAttachment,
} from '../files/attachment.ts';
import { graphemesOf } from '../markup/truncate.ts';
import { MENTION_BYTES_MAX, MENTIONS_MAX } from '../mentions.ts';
import {
  type Edit,
  type Features,
  type Hiding,
  type Mention,
  type MessageId,
  MEMBER_NAME_BYTES_MAX,
  MEMBER_NAME_LENGTH_MAX,
  NAME_BYTES_MAX,
  type Reaction,
} from '../model.ts';
import { UNNAMED_PROTOCOL } from '../protocol-number.ts';
import { ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { KEY_BYTES } from '../protocol/wire/key.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { type AddedLinkPreview, readLinkPreview, writeLinkPreview } from './link-preview.ts';
import { type List, type NewList, readList, writeList } from './list.ts';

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
}

/** The longest existing emoji takes 35 bytes. */
const EMOJI_BYTES_MAX = 40;

/** The key that stands for a mention of the whole group. */
const EVERYBODY = '00'.repeat(KEY_BYTES);

const writer = new ByteWriter();

/** Encodes a text that is a reply or has mentions. */
export function encodeText({ mentions = [], replyTo, text }: Text): Uint8Array {
  writer.reset();
  writer.u8(replyTo === undefined ? 0 : 1);
  if (replyTo !== undefined) writer.uuid(replyTo);
  writeText(text, mentions);
  return writer.take();
}

/** Null if malformed, or if it has neither reply target nor mention: that must be encoded as a plain text. */
export function decodeText(content: Uint8Array): Text | null {
  const r = new ByteReader(content);
  const replyTo = r.flag() ? r.uuid() : null;
  const body = readText(r);
  if (replyTo === null) return body?.mentions === undefined ? null : body;
  return body === null ? null : { ...body, replyTo };
}

export function encodeFile({
  file,
  mentions = [],
  replyTo,
  text,
}: Text & { readonly file: Attachment }): Uint8Array {
  writer.reset();
  writer.u8(replyTo === undefined ? 0 : 1);
  if (replyTo !== undefined) writer.uuid(replyTo);
  writeAttachment(writer, file);
  writeText(text, mentions);
  return writer.take();
}

/** Null if malformed. */
export function decodeFile(content: Uint8Array): Text | null {
  const r = new ByteReader(content);
  const replyTo = r.flag() ? r.uuid() : null;
  const file = readAttachment(r);
  const body = readText(r);
  return body === null ? null : { ...body, file, ...(replyTo !== null && { replyTo }) };
}

export function encodeList(
  { mentions = [], text }: Pick<Text, 'mentions' | 'text'>,
  list: NewList,
): Uint8Array {
  writer.reset();
  writeList(writer, list);
  writeText(text, mentions);
  return writer.take();
}

/** Null if malformed. */
export function decodeList(content: Uint8Array): Text | null {
  const r = new ByteReader(content);
  const list = readList(r);
  const body = readText(r);
  return body === null ? null : { ...body, list };
}

export function encodeEdit({ mentions = [], message, text }: Edit): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writeText(text, mentions);
  return writer.take();
}

/** Null if malformed. */
export function decodeEdit(content: Uint8Array): Edit | null {
  const r = new ByteReader(content);
  const message = r.uuid();
  const body = readText(r);
  return body === null ? null : { ...body, message };
}

export function encodeReaction({ emoji, isOn, message }: Reaction): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writer.u8(isOn ? 1 : 0);
  writer.bytes(encodeUtf8(emoji));
  return writer.take();
}

/** Null if malformed. */
export function decodeReaction(content: Uint8Array): Reaction | null {
  const r = new ByteReader(content);
  const message = r.uuid();
  const isOn = r.flag();
  const emoji = decodeUtf8(r.bytes(r.remaining)) ?? '';
  return r.error === null && isEmoji(emoji) ? { message, emoji, isOn } : null;
}

export function encodeLinkPreview({ message, preview }: AddedLinkPreview): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writeLinkPreview(writer, preview);
  return writer.take();
}

/** Null if malformed. */
export function decodeLinkPreview(content: Uint8Array): AddedLinkPreview | null {
  return decodeWhole(content, (r) => ({ message: r.uuid(), preview: readLinkPreview(r) }));
}

export function encodeReducedPicture({ message, picture }: ReducedPicture): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writer.bytes(picture);
  return writer.take();
}

/** Null if malformed. */
export function decodeReducedPicture(content: Uint8Array): ReducedPicture | null {
  const r = new ByteReader(content);
  const message = r.uuid();
  const picture = r.bytes(r.remaining);
  const isValid = r.error === null && isValidReducedPicture(picture);
  return isValid ? { message, picture: new Uint8Array(picture) } : null;
}

/** What a device's app says about itself. */
export interface AppAnnouncement {
  readonly features: Features;
  readonly protocol: number;
}

export function encodeFeatures({ features, protocol }: AppAnnouncement): Uint8Array {
  writer.reset();
  writer.u32(features);
  writer.u16(protocol);
  return writer.take();
}

/** Null if malformed. */
export function decodeFeatures(content: Uint8Array): AppAnnouncement | null {
  return decodeWhole(content, (r) => ({
    features: r.u32(),
    protocol: r.remaining > 0 ? r.u16() : UNNAMED_PROTOCOL,
  }));
}

export function encodeHiding({ isHidden, message }: Hiding): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writer.u8(isHidden ? 1 : 0);
  return writer.take();
}

/** Null if malformed. */
export function decodeHiding(content: Uint8Array): Hiding | null {
  return decodeWhole(content, (r) => ({ message: r.uuid(), isHidden: r.flag() }));
}

/** Decodes a name. Null if it exceeds `bytesMax`, is blank, or has control characters. */
export function nameIn(content: Uint8Array, bytesMax = NAME_BYTES_MAX): string | null {
  const name = content.length > bytesMax ? null : decodeUtf8(content);
  return name === null || name.trim() === '' || /\p{Cc}/u.test(name) ? null : name;
}

/** Like {@link nameIn}, for a member's name. */
export function memberNameIn(content: Uint8Array): string | null {
  const name = nameIn(content, MEMBER_NAME_BYTES_MAX);
  return name !== null && name.length <= MEMBER_NAME_LENGTH_MAX ? name : null;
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

function writeText(text: string, mentions: readonly Mention[]): void {
  writer.u8(mentions.length);
  for (const { name, who } of mentions) {
    const bytes = encodeUtf8(name);
    writer.key(who ?? EVERYBODY);
    writer.u8(bytes.length);
    writer.bytes(bytes);
  }
  writer.bytes(encodeUtf8(text));
}

function readText(r: ByteReader): Pick<Text, 'text' | 'mentions'> | null {
  const count = r.u8();
  if (count > MENTIONS_MAX) r.fail('too many mentions');
  const mentions: Mention[] = [];
  for (let left = r.count(count, KEY_BYTES + 2); left > 0; left -= 1) {
    const key = r.key();
    const name = r.bytes(r.u8());
    if (name.length > MENTION_BYTES_MAX) r.fail('name too long');
    mentions.push({ name: decodeUtf8(name) ?? '', who: key === EVERYBODY ? null : key });
  }
  const text = decodeUtf8(r.bytes(r.remaining));
  if (r.error !== null || text === null || !areMentionsValid(text, mentions)) return null;
  return mentions.length === 0 ? { text } : { text, mentions };
}

/** Whether each mentioned name occurs in the text and is unique among the mentions, so that none is ambiguous. */
function areMentionsValid(text: string, mentions: readonly Mention[]): boolean {
  const names = new Set(mentions.map(({ name }) => name));
  const isInText = (name: string): boolean => name !== '' && text.includes(`@${name}`);
  return names.size === mentions.length && [...names].every(isInText);
}
