/**
 * A small picture of the page behind a link, as its sender's app saw it. It is a record of its own, about the text with the
 * link: so an app that can't read it shows the text all the same, and nobody who reads it has to ask that page.
 *
 *     address 2+n · title 1+n · site 1+n · picture 2+n
 */
import { TURNING } from '../files/names.ts';
import type { MessageId } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { fitBytes } from '../markup/truncate.ts';
import { isPreview } from './attachment.ts';

export interface LinkPreview {
  /** As it stands in the text. */
  readonly address: string;
  readonly title: string;
  /** What the site calls itself; empty if it does not say. */
  readonly site: string;
  /** A small WebP picture; empty if there is none. */
  readonly picture: Uint8Array;
}

/** A preview for a link in an earlier message. */
export interface AddedPreview {
  readonly message: MessageId;
  readonly preview: LinkPreview;
}

const ADDRESS_BYTES_MAX = 2048;
/** Of a title, and of the name of a site. */
const WORDS_BYTES_MAX = 255;

/** Nothing in it is unseen, and it has a host. */
const ADDRESS = /^https:\/\/[^\s/?#\\@]+(?:[/?#]\S*)?$/i;

/**
 * What shows that an address goes on, behind signs that may also end a sentence. So a text with `https://a.example/b.html`
 * does not have the address `https://a.example/b`.
 */
const GOES_ON = /^[.,;:!?_-]*[\p{L}\p{Nd}/%#&=+$@~]/u;

/** So many signs behind an address are looked at. No sentence ends with more. */
const END_LENGTH = 8;

/** Whether a record can have this preview. */
export function isLinkPreview({ address, picture, site, title }: LinkPreview): boolean {
  const isTitled = title !== '' && [title, site].every(isLine);
  return isTitled && isAddress(address) && isPreview(picture);
}

/** Whether a link can have a preview. */
export function isAddress(text: string): boolean {
  return ADDRESS.test(text) && !TURNING.test(text) && encodeUtf8(text).length <= ADDRESS_BYTES_MAX;
}

function isLine(text: string): boolean {
  return text.trim() === text && !TURNING.test(text) && encodeUtf8(text).length <= WORDS_BYTES_MAX;
}

/** Words of a page as one line that a record can have, cut where they are too long. */
export function previewLine(words: string): string {
  const clean = words.replaceAll(/\s+/g, ' ').replaceAll(new RegExp(TURNING, 'gu'), '').trim();
  if (encodeUtf8(clean).length <= WORDS_BYTES_MAX) return clean;
  return `${fitBytes(clean, WORDS_BYTES_MAX - encodeUtf8('…').length).trimEnd()}…`;
}

/** Whether a text has this address. A preview is shown only as long as that is so. */
export function hasAddress(text: string, address: string): boolean {
  let at = text.indexOf(address);
  while (at !== -1) {
    const end = at + address.length;
    if (!GOES_ON.test(text.slice(end, end + END_LENGTH))) return true;
    at = text.indexOf(address, end);
  }
  return false;
}

export function writeLinkPreview(
  w: ByteWriter,
  { address, picture, site, title }: LinkPreview,
): void {
  const bytes = encodeUtf8(address);
  w.u16(bytes.length);
  w.bytes(bytes);
  for (const words of [title, site].map(encodeUtf8)) {
    w.u8(words.length);
    w.bytes(words);
  }
  w.u16(picture.length);
  w.bytes(picture);
}

/** Fails the reader if there is none, or one that no app writes. */
export function readLinkPreview(r: ByteReader): LinkPreview {
  const address = decodeUtf8(r.bytes(r.u16())) ?? '';
  const title = decodeUtf8(r.bytes(r.u8())) ?? '';
  // Bytes that are no text are no name either.
  const site = decodeUtf8(r.bytes(r.u8())) ?? '\0';
  const preview = { address, title, site, picture: r.bytes(r.u16()).slice() };
  if (!isLinkPreview(preview)) r.fail('bad preview of a link');
  return preview;
}
