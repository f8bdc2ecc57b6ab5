/**
 * Finds the invite link in a text as mails, chats and word processors hand it on: broken over lines, quoted, encoded, or
 * with characters that nobody sees. It knows where a link begins and ends, and nothing of what is in it. Pure.
 */
import { decodeUtf8 } from '../protocol/wire/utf8.ts';

/** Longest link that is looked at, characters with breaks. A link with the most addresses has about 800. */
const LINK_CHARACTERS_MAX = 4_096;

/** Most parts of a link that is broken over lines inside a longer text. */
const PARTS_MAX = 16;

/** A redirect may lead to another redirect: the link in it is encoded once for each. */
const REDIRECTS_MAX = 3;

/** How a link begins, also inside of another one. */
const SCHEME = /lockstep(?::|%(?:25)*3a)(?:\/|%(?:25)*2f)/i;

/** What stands behind the question mark. None of these characters is in a link: they end it. */
const LINK = /lockstep:\/\/join\/?\?((?:(?!\]\()[^\s<>"'`|#“”„«»‹›‘’‚])*)/i;

/** What people don't see: soft hyphens, zero-width spaces, direction marks. Some chats put a backslash before signs. */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\\]/gu;

/** What mail programs put in front of each line that they quote. A field for one line makes a space of each line break. */
const QUOTE_MARKS = /(?<=^|\s)(?:[>|]\s*)+/g;

/** The source of a mail has a code or the end of a line behind each `=` (RFC 2045). */
const NOT_OF_MAIL = /=(?![0-9a-f]{2}|\s)/i;

/** The queries of what may be the link in this text, the likeliest first. */
export function* linkQueriesIn(text: string): Iterable<string> {
  const readings = [text, fromMail(text)];
  for (const plain of NOT_OF_MAIL.test(text) ? readings : readings.toReversed()) {
    for (const candidate of candidatesIn(asTyped(plain))) {
      const query = LINK.exec(fromRedirect(fromPage(candidate)))?.[1];
      // Up to the last letter or digit. Greedy, because the other way takes long where a text is all dots.
      const [link] = /^.*[\w%-]/s.exec(query ?? '') ?? [];
      if (link !== undefined) yield link;
    }
  }
}

/** A link that fills the rest of the text may be broken anywhere. Else it ends behind one of its parts. */
function* candidatesIn(text: string): Iterable<string> {
  // Even the beginning may be broken. Then it is found when the parts are joined.
  const start = Math.max(0, text.search(SCHEME));
  const parts = text.slice(start, start + LINK_CHARACTERS_MAX).split(/\s+/);
  yield parts.join('');
  for (let count = 1; count < Math.min(parts.length, PARTS_MAX); count++) {
    yield parts.slice(0, count).join('');
  }
}

/** Without what programs add to a text. Letters that a PDF has joined are single ones again. */
function asTyped(text: string): string {
  return text.replaceAll(INVISIBLE, '').replaceAll(QUOTE_MARKS, '').normalize('NFKC');
}

/** The source of a mail has `=3D` for each `=`, and a `=` at the end of a line that goes on. */
function fromMail(source: string): string {
  return source.replaceAll(/=\s+/g, '').replaceAll(/(?:=[0-9a-f]{2})+/gi, (codes) => {
    const bytes = codes.slice(1).split('=');
    return decodeUtf8(Uint8Array.from(bytes, (byte) => Number.parseInt(byte, 16))) ?? '\ufffd';
  });
}

/** The source of a page has `&amp;` for each `&`; where a program has done that twice, `&amp;amp;`. */
function fromPage(text: string): string {
  return text.replaceAll(/&(?:(?:amp|#38|#x26);)+/gi, '&');
}

/** Services that check links or count clicks put them into a link of their own. */
function fromRedirect(text: string): string {
  let link = text;
  for (let depth = 0; depth < REDIRECTS_MAX && !LINK.test(link); depth++) {
    const [value = ''] = /^[^&]*/.exec(link) ?? [];
    link = value.replaceAll(/%([0-7][0-9a-f])/gi, (_, code: string) =>
      String.fromCodePoint(Number.parseInt(code, 16)),
    );
  }
  return link;
}
