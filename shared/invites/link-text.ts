/**
 * Finds an invite link in text that mail, chat programs or word processors have mangled: wrapped, quoted, encoded, or
 * mixed with invisible characters. It finds the link's boundaries, and does not interpret its fields.
 */
import { decodeUtf8 } from '../protocol/wire/utf8.ts';

/**
 * The longest link that is examined, in characters including line breaks. A link with the most addresses has about 800.
 */
const LINK_CHARACTERS_MAX = 4_096;

/** The most fragments of a wrapped link inside a longer text. */
const PARTS_MAX = 16;

/** Levels of nested redirect URLs, each of which percent-encodes the link once more. */
const REDIRECTS_MAX = 3;

/** The start of a link, also percent-encoded inside another URL. */
const SCHEME = /lockstep(?::|%(?:25)*3a)(?:\/|%(?:25)*2f)/i;

/** `join` for an invitation, `device` for another device of the link's maker. */
export type LinkKind = 'join' | 'device';

/** Captures the kind, and the query up to the first character that can't be part of a link. */
const LINK = /lockstep:\/\/(join|device)\/?\?((?:(?!\]\()[^\s<>"'`|#“”„«»‹›‘’‚])*)/i;

/** Soft hyphens, zero-width spaces and direction marks; also backslashes, with which some chats escape punctuation. */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\\]/gu;

/**
 * The quote marks of mail replies. They may follow a space, since a single-line input turns line breaks into spaces.
 */
const QUOTE_MARKS = /(?<=^|\s)(?:[>|]\s*)+/g;

/** Matches text that is not quoted-printable, where each `=` is followed by a hex code or a line break (RFC 2045). */
const NOT_QUOTED_PRINTABLE = /=(?![0-9a-f]{2}|\s)/i;

/** The queries of all candidate links in the text, the likeliest first. */
export function* linkQueriesIn(text: string, kind: LinkKind = 'join'): Iterable<string> {
  const readings = [text, decodeQuotedPrintable(text)];
  for (const plain of NOT_QUOTED_PRINTABLE.test(text) ? readings : readings.toReversed()) {
    for (const candidate of candidatesIn(stripFormatting(plain))) {
      const [, found, query] = LINK.exec(unwrapRedirects(decodeAmpersands(candidate))) ?? [];
      if (found?.toLowerCase() !== kind) continue;
      // Trims trailing punctuation. Matched from the start, because matching from the end is slow on a text that is all
      // dots.
      const [link] = /^.*[\w%-]/s.exec(query ?? '') ?? [];
      if (link !== undefined) yield link;
    }
  }
}

/** The ways to rejoin a wrapped link: first with all the text after it, then its first 1, 2, 3, … fragments alone. */
function* candidatesIn(text: string): Iterable<string> {
  // Even the scheme may be wrapped; it is then found after joining.
  const start = Math.max(0, text.search(SCHEME));
  const parts = text.slice(start, start + LINK_CHARACTERS_MAX).split(/\s+/);
  yield parts.join('');
  for (let count = 1; count < Math.min(parts.length, PARTS_MAX); count++) {
    yield parts.slice(0, count).join('');
  }
}

/** Removes invisible characters and quote marks, and splits ligatures from PDFs. */
function stripFormatting(text: string): string {
  return text.replaceAll(INVISIBLE, '').replaceAll(QUOTE_MARKS, '').normalize('NFKC');
}

/** Decodes quoted-printable: `=3D` for `=`, and `=` before a soft line break. */
function decodeQuotedPrintable(source: string): string {
  return source.replaceAll(/=\s+/g, '').replaceAll(/(?:=[0-9a-f]{2})+/gi, (codes) => {
    const bytes = codes.slice(1).split('=');
    return decodeUtf8(Uint8Array.from(bytes, (byte) => Number.parseInt(byte, 16))) ?? '\ufffd';
  });
}

/** Decodes the HTML entity `&amp;`, also where it was escaped repeatedly. */
function decodeAmpersands(text: string): string {
  return text.replaceAll(/&(?:(?:amp|#38|#x26);)+/gi, '&');
}

/** Unwraps a link from the redirect URLs of link scanners and click trackers. */
function unwrapRedirects(text: string): string {
  let link = text;
  for (let depth = 0; depth < REDIRECTS_MAX && !LINK.test(link); depth++) {
    const [value = ''] = /^[^&]*/.exec(link) ?? [];
    link = value.replaceAll(/%([0-7][0-9a-f])/gi, (_, code: string) =>
      String.fromCodePoint(Number.parseInt(code, 16)),
    );
  }
  return link;
}
