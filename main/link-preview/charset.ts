/** Chooses the character encoding of a web page as browsers do: byte order mark, header, meta tag, and then a guess. */
import { isUtf8 } from 'node:buffer';
import { TextDecoder } from 'node:util';
import { analyse } from 'chardet';
import { encodingFromBom } from '../platform/fs/text-file.ts';

/** The default of browsers in Western locales. It decodes every byte and is ASCII-compatible. */
export const FALLBACK_ENCODING = 'windows-1252';

/** Sample size for the charset detector, which is slow. A title and description are much shorter. */
const SAMPLE_BYTES_MAX = 8_192;

/** With fewer non-ASCII bytes than this the detector is unreliable, and the top-level domain decides, as in Firefox. */
const DETECTABLE_BYTES_MIN = 24;

const BY_COUNTRY: ReadonlyMap<string, string> = new Map([
  ['jp', 'shift_jis'],
  ['cn', 'gbk'],
  ['tw', 'big5'],
  ['kr', 'euc-kr'],
  ...['ru', 'ua', 'bg', 'by'].map((country) => [country, 'windows-1251'] as const),
  ...['pl', 'cz', 'sk', 'hu', 'hr', 'si'].map((country) => [country, 'windows-1250'] as const),
  ['gr', 'iso-8859-7'],
  ['tr', 'windows-1254'],
]);

/** Text in these encodings is mostly ASCII. */
const LATIN = /^(?:windows-125[024]|iso-8859-2)$/;

/** The encoding from the byte order mark or the Content-Type header; null if neither names a known one. */
export function encodingFromBomOrHeader(beginning: Uint8Array, contentType: string): string | null {
  return encodingFromBom(beginning) ?? encodingIn(contentType);
}

/** The encoding that a meta tag declares. A tag that was readable as ASCII cannot be UTF-16, whatever it declares. */
export function encodingOfMeta(attributes: Readonly<Record<string, string>>): string | null {
  const { charset, content = '', 'http-equiv': header = '' } = attributes;
  const inHeader = header.toLowerCase() === 'content-type' ? encodingIn(content) : null;
  const named = charset === undefined ? inHeader : canonicalEncoding(charset);
  return named?.startsWith('utf-16') === true ? 'utf-8' : named;
}

/** Guesses the encoding of a page that declares none. `bytes` may end in the middle of a character. */
export function guessEncoding(bytes: Buffer, host: string): string {
  // Markup would outweigh the text, so only runs with non-ASCII bytes are sampled.
  const runs = bytes.toString('latin1').split(/[<>"]/).slice(0, -1);
  const nonAsciiText = Buffer.from(
    runs.filter((run) => /[\x80-\xff]/.test(run)).join(' '),
    'latin1',
  );
  if (isUtf8(nonAsciiText)) return 'utf-8';
  const sample = nonAsciiText.subarray(0, SAMPLE_BYTES_MAX);
  const nonAsciiCount = sample.filter((byte) => byte >= 0x80).length;
  const isLatin = 2 * nonAsciiCount < sample.length;
  if (nonAsciiCount < DETECTABLE_BYTES_MIN) {
    const countryEncoding = BY_COUNTRY.get(host.slice(host.lastIndexOf('.') + 1));
    if (countryEncoding !== undefined || isLatin) return countryEncoding ?? FALLBACK_ENCODING;
  }
  const isPlausible = (name: string | null): boolean =>
    name !== null && !name.startsWith('utf-') && (isLatin || !LATIN.test(name));
  return (
    analyse(sample)
      .map(({ name }) => canonicalEncoding(name))
      .find(isPlausible) ?? FALLBACK_ENCODING
  );
}

function encodingIn(contentType: string): string | null {
  const [, label] = /charset\s*=\s*["']?([\w:.-]+)/i.exec(contentType) ?? [];
  return label === undefined ? null : canonicalEncoding(label);
}

/** The canonical name for an encoding label; null if there is no decoder for it. */
function canonicalEncoding(label: string): string | null {
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return null;
  }
}
