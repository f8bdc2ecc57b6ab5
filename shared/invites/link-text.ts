/**
 * Finds an invite link in text that mail, chat programs or word processors have mangled: wrapped, quoted, encoded, or
 * mixed with invisible characters. It finds the link's boundaries, and does not interpret its fields.
 */
import { decodeUtf8 } from '../protocol/wire/utf8.ts';
import { urlDefenseTargetsIn } from './url-defense.ts';

/**
 * The longest link that is examined, in characters including line breaks. It fits one with the longest names, addresses and relays.
 */
const LINK_CHARACTERS_MAX = 8_192;

/** The most fragments of a wrapped link inside a longer text. */
const PARTS_MAX = 16;

/** The most links in one text that are examined. */
const LINKS_MAX = 16;

/** Levels of nested redirect URLs, each of which percent-encodes the link once more. */
const REDIRECTS_MAX = 3;

/** The start of a link, also percent-encoded inside another URL. */
const SCHEME = /lockstep(?::|%(?:25)*3a)(?:\/|%(?:25)*2f)/gi;

/** A page's fragment may hold the query of an invite link alone. */
const BARE_QUERY = /#(?=(?:[^#\s]*&)?invite=)/i;

/** The host part of each kind of link. */
export const LINK_HOSTS = { invite: 'join', device: 'device', pairing: 'link' } as const;
export type LinkKind = keyof typeof LINK_HOSTS;
const LINK_KINDS = Object.keys(LINK_HOSTS) as readonly LinkKind[];

export interface LinkCandidate {
  readonly kind: LinkKind;
  readonly query: string;
}

/** Captures the kind, and the query up to the first character that can't be part of a link. */
const LINK = /^lockstep:\/\/?(join|device|link)\/?\?((?:(?!\]\()[^\s<>"'`|#“”„«»‹›‘’‚])*)/i;

/** Soft hyphens, zero-width spaces and direction marks; also backslashes, with which some chats escape punctuation. */
export const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\\]/gu;

/**
 * The quote marks of mail replies. They may follow a space, since a single-line input turns line breaks into spaces.
 */
const QUOTE_MARKS = /(?<=^|\s)(?:[>|]\s*)+/g;

/** Matches text that is not quoted-printable, where each `=` is followed by a hex code or a line break (RFC 2045). */
const NOT_QUOTED_PRINTABLE = /=(?![0-9a-f]{2}|\s)/i;

/** Whether the text has the start of a link, whatever follows it. */
export function hasScheme(text: string): boolean {
  return text.search(SCHEME) !== -1;
}

/** All candidate links in the text, the likeliest first. */
export function* linkCandidatesIn(text: string): Iterable<LinkCandidate> {
  for (const reading of readingsOf(text)) {
    for (const span of spansIn(reading)) {
      const [, host = '', query = ''] = LINK.exec(unwrapRedirects(decodeAmpersands(span))) ?? [];
      const kind = LINK_KINDS.find((one) => LINK_HOSTS[one] === host.toLowerCase());
      if (kind === undefined) continue;
      for (const trimmed of withoutTail(query, reading)) yield { kind, query: trimmed };
    }
  }
}

/** The ways to decode the text as a whole. */
function* readingsOf(text: string): Iterable<string> {
  const sources = [...new Set([text, decodeQuotedPrintable(text)])];
  for (const source of NOT_QUOTED_PRINTABLE.test(text) ? sources : sources.toReversed()) {
    const plain = stripFormatting(source);
    let joined = plain.replaceAll(/\s/g, '');
    for (let depth = 0; depth < REDIRECTS_MAX && joined.includes('urldefense'); depth++) {
      yield urlDefenseTargetsIn(joined).join(' ');
      joined = decodePercents(joined);
    }
    yield plain;
    if (!/lockstep:/i.test(plain) && BARE_QUERY.test(plain))
      yield plain.replace(BARE_QUERY, '#lockstep://join?');
  }
}

/** The ways to rejoin each wrapped link: first with all the text up to the next link, then its first 1, 2, 3, … fragments alone. */
function* spansIn(text: string): Iterable<string> {
  const parts = text.split(/\s+/);
  // Even the scheme may be wrapped, so it is searched after joining.
  const joined = parts.join('');
  let length = 0;
  const breaks = parts.map((part) => (length += part.length));
  const starts = [...joined.matchAll(SCHEME)];
  for (const { 0: scheme, index: start } of starts.slice(0, LINKS_MAX)) {
    // A scheme that is encoded more deeply than this one may be part of a name.
    const next = starts.find((other) => other.index > start && other[0].length <= scheme.length);
    const end = Math.min(next?.index ?? length, start + LINK_CHARACTERS_MAX);
    const earlierEnds = breaks.filter((at) => at > start && at < end).slice(0, PARTS_MAX);
    for (const at of [end, ...earlierEnds]) yield joined.slice(start, at);
  }
}

/** The ways to cut off what sticks to the end of a query that was found in `text`. */
function withoutTail(query: string, text: string): Iterable<string> {
  // The last field has a fixed length. But a word after white space must not complete a link that was cut.
  const [, link, group = '', next = ''] = /^(.*?&group=([\w-]{22}))([^&])/.exec(query) ?? [];
  if (link !== undefined && (/[^a-z\d]/i.test(next) || text.includes(group))) return [link];
  // Trims trailing punctuation. Matched from the start, because matching from the end is slow on a text that is all dots.
  const [trimmed] = /^.*[\w%-]/s.exec(query) ?? [];
  if (trimmed === undefined) return [];
  // In an address, the browser has percent-encoded that punctuation.
  return new Set([trimmed, trimmed.replace(/(?:%[\da-f]{2}){1,6}$/i, '')]);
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
    link = decodePercents(value);
  }
  return link;
}

/** Decodes ASCII only, and so can't fail. */
function decodePercents(text: string): string {
  return text.replaceAll(/%([0-7][0-9a-f])/gi, (_, code: string) =>
    String.fromCodePoint(Number.parseInt(code, 16)),
  );
}
