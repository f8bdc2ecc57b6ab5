/**
 * A link preview, as fetched by the sender's app, so that recipients never contact the site. It is a
 * separate record that refers to the text, so an app that cannot decode previews still shows the text.
 */
import { isValidThumbnail } from '../files/attachment.ts';
import { CONTROL_OR_BIDI } from '../files/names.ts';
import { truncateToBytes } from '../markup/truncate.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { ValueOf } from './declaration.ts';
import type { LINK_PREVIEW } from './record-types.ts';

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
export type AddedLinkPreview = ValueOf<typeof LINK_PREVIEW>;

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
