/**
 * Encodings of the group info records (pins, description, the group's picture) and of a member's picture. They are
 * control records and can't be erased, so a picture's record holds only the digest of a file.
 *
 *     group info         verb 1 · by verb: message 16 · author 32 | message 16 | text | picture | is on 1
 *     a member's picture picture
 *     picture            size 4 · digest 32; empty to remove the picture
 */
import type { MessageId, PersonKey } from '../model.ts';
import { type ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { DESCRIPTION_LENGTH_MAX, PICTURE_BYTES_MAX } from './group-info-limits.ts';

/** The file of a member's or a group's picture. */
export interface PictureFile {
  /** Hex: see `files/chunks.ts`. */
  readonly digest: string;
  readonly size: number;
}

/** A change of the group info. {@link isInfoChangePermitted} says who may make it. */
export type InfoChange =
  /** `author` wrote the pinned message. A peer that keeps no conversation view needs it to recognise the deletion that ends the pin. */
  | { readonly verb: 'pin'; readonly message: MessageId; readonly author: PersonKey }
  | { readonly verb: 'unpin'; readonly message: MessageId }
  /** An empty text removes the description. */
  | { readonly verb: 'describe'; readonly text: string }
  | { readonly verb: 'picture'; readonly picture: PictureFile | null }
  /** Restricts changes to admins, or lifts that restriction. */
  | { readonly verb: 'restrict'; readonly isOn: boolean };

const VERBS = ['pin', 'unpin', 'describe', 'picture', 'restrict'] as const;

/** `asAdmin`: the record has the admin-only type, and its author is an admin. */
export function isInfoChangePermitted(
  { verb }: InfoChange,
  asAdmin: boolean,
  isRestricted: boolean,
): boolean {
  return asAdmin || (!isRestricted && verb !== 'restrict');
}

/** Null for a valid description. Line feeds and tabs are its only control characters. */
export function descriptionProblem(text: string): 'too-long' | 'invalid' | null {
  if (text.length > 2 * DESCRIPTION_LENGTH_MAX || Array.from(text).length > DESCRIPTION_LENGTH_MAX)
    return 'too-long';
  return /(?![\n\t])\p{Cc}|\p{Surrogate}/u.test(text) ? 'invalid' : null;
}

export function encodeInfoChange(change: InfoChange): Uint8Array {
  const w = new ByteWriter();
  w.u8(VERBS.indexOf(change.verb));
  if ('message' in change) w.uuid(change.message);
  if (change.verb === 'pin') w.key(change.author);
  if (change.verb === 'describe') w.bytes(encodeUtf8(change.text));
  if (change.verb === 'picture') w.bytes(encodePicture(change.picture));
  if (change.verb === 'restrict') w.u8(change.isOn ? 1 : 0);
  return w.take();
}

/** Null if malformed. */
export function decodeInfoChange(content: Uint8Array): InfoChange | null {
  return decodeWhole(content, readChange);
}

function readChange(r: ByteReader): InfoChange | null {
  const verb = VERBS[r.u8()];
  switch (verb) {
    case 'pin':
      return { verb, message: r.uuid(), author: r.key() };
    case 'unpin':
      return { verb, message: r.uuid() };
    case 'describe': {
      const text = decodeUtf8(r.bytes(r.remaining));
      return text === null || descriptionProblem(text) !== null ? null : { verb, text };
    }
    case 'picture':
      return { verb, picture: readPicture(r) };
    case 'restrict':
      return { verb, isOn: r.flag() };
    default:
      return null;
  }
}

export function encodePicture(picture: PictureFile | null): Uint8Array {
  const w = new ByteWriter();
  if (picture === null) return w.take();
  w.u32(picture.size);
  w.key(picture.digest);
  return w.take();
}

/** Null if malformed. */
export function decodePicture(
  content: Uint8Array,
): { readonly picture: PictureFile | null } | null {
  return decodeWhole(content, (r) => ({ picture: readPicture(r) }));
}

function readPicture(r: ByteReader): PictureFile | null {
  if (r.remaining === 0) return null;
  const size = r.u32();
  const digest = r.key();
  if (size === 0 || size > PICTURE_BYTES_MAX) r.fail('size of a picture out of range');
  return { digest, size };
}
