/**
 * Encoding of a link preview, as fetched by the sender's app, so that recipients never contact the site. It is a
 * separate record that refers to the text, so an app that cannot decode previews still shows the text.
 *
 * `address 2+n · title 1+n · site 1+n · picture 2+n`
 */
import { isValidThumbnail } from '../files/attachment.ts';
import { CONTROL_OR_BIDI } from '../files/names.ts';
import { truncateToBytes } from '../markup/truncate.ts';
import type { MessageId } from '../model.ts';
import type { ByteReader } from '../protocol/wire/byte-reader.ts';
import type { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';

export interface LinkPreview {
  /** The URL exactly as written in the text. */
  readonly address: string;
  readonly title: string;
  /** The site's name; empty if the page gives none. */
  readonly site: string;
  /** A WebP thumbnail; empty if there is none. */
  readonly picture: Uint8Array;
}

/** A preview for a link in an earlier message. */
export interface AddedLinkPreview {
  readonly message: MessageId;
  readonly preview: LinkPreview;
}

const ADDRESS_BYTES_MAX = 2048;
/** Length limit of the title and of the site name. */
const LINE_BYTES_MAX = 255;

/** An https URL with a host, and without whitespace or user info. */
const ADDRESS = /^https:\/\/[^\s/?#\\@]+(?:[/?#]\S*)?$/i;

/**
 * Matches when a URL continues, even after punctuation that could end a sentence. So a text with
 * `https://a.example/b.html` does not contain the URL `https://a.example/b`.
 */
const URL_CONTINUES = /^[.,;:!?_-]*[\p{L}\p{Nd}/%#&=+$@~]/u;

/** The look-ahead after a URL, in characters: enough to skip trailing punctuation. */
const END_LENGTH = 8;

/** Whether this preview is valid in a record. */
export function isLinkPreview({ address, picture, site, title }: LinkPreview): boolean {
  const isTitled = title !== '' && [title, site].every(isLine);
  return isTitled && isPreviewableUrl(address) && isValidThumbnail(picture);
}

/** Whether a link can have a preview. */
export function isPreviewableUrl(text: string): boolean {
  return (
    ADDRESS.test(text) &&
    !CONTROL_OR_BIDI.test(text) &&
    encodeUtf8(text).length <= ADDRESS_BYTES_MAX
  );
}

function isLine(text: string): boolean {
  return (
    text.trim() === text && !CONTROL_OR_BIDI.test(text) && encodeUtf8(text).length <= LINE_BYTES_MAX
  );
}

/** Reduces text from a web page to one line that is valid in a record, truncating it if necessary. */
export function linkPreviewLine(text: string): string {
  const clean = text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(new RegExp(CONTROL_OR_BIDI, 'gu'), '')
    .trim();
  if (encodeUtf8(clean).length <= LINE_BYTES_MAX) return clean;
  return `${truncateToBytes(clean, LINE_BYTES_MAX - encodeUtf8('…').length).trimEnd()}…`;
}

/** Whether the text contains this URL. A preview is shown only while it does. */
export function containsUrl(text: string, address: string): boolean {
  let at = text.indexOf(address);
  while (at !== -1) {
    const end = at + address.length;
    if (!URL_CONTINUES.test(text.slice(end, end + END_LENGTH))) return true;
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
  for (const line of [title, site].map(encodeUtf8)) {
    w.u8(line.length);
    w.bytes(line);
  }
  w.u16(picture.length);
  w.bytes(picture);
}

/** Fails the reader on a truncated or invalid preview. */
export function readLinkPreview(r: ByteReader): LinkPreview {
  const address = decodeUtf8(r.bytes(r.u16())) ?? '';
  const title = decodeUtf8(r.bytes(r.u8())) ?? '';
  // Invalid UTF-8 becomes a control character, which validation rejects.
  const site = decodeUtf8(r.bytes(r.u8())) ?? '\0';
  const preview = { address, title, site, picture: r.bytes(r.u16()).slice() };
  if (!isLinkPreview(preview)) r.fail('invalid link preview');
  return preview;
}
