/** Truncates text at grapheme cluster boundaries, so that accents, flags and emoji sequences are never split. Pure. */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { lazy } from '../util/lazy.ts';

const segmenter = lazy(() => new Intl.Segmenter());

export function graphemesOf(text: string): Intl.Segments {
  return segmenter().segment(text);
}

/** The longest prefix of at most `lengthMax` UTF-16 code units. */
export function truncateToLength(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return text.slice(0, graphemesOf(text).containing(lengthMax)?.index);
}

/** Truncates with an ellipsis, which counts towards `lengthMax`. */
export function truncateWithEllipsis(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${truncateToLength(text, lengthMax - 1).trimEnd()}…` : text;
}

/** The longest prefix of at most `bytesMax` UTF-8 bytes. */
export function truncateToBytes(text: string, bytesMax: number): string {
  let bytes = 0;
  for (const { index, segment } of graphemesOf(text)) {
    bytes += encodeUtf8(segment).length;
    if (bytes > bytesMax) return text.slice(0, index);
  }
  return text;
}
