/**
 * The beginning of a text that is too long for its place. It ends between two letters as a reader sees them: an accent,
 * a flag or a family is there as a whole or not at all. Pure.
 */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { lazy } from '../lazy.ts';

const segmenter = lazy(() => new Intl.Segmenter());

/** The letters of a text as a reader sees them. */
export function lettersOf(text: string): Intl.Segments {
  return segmenter().segment(text);
}

/** As many letters as have room in this length, UTF-16 units. */
export function fitLength(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return text.slice(0, lettersOf(text).containing(lengthMax)?.index);
}

/** The same, and a sign that something is missing has room as well. */
export function shortened(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${fitLength(text, lengthMax - 1).trimEnd()}…` : text;
}

/** As many letters as have room in these bytes of UTF-8. */
export function fitBytes(text: string, bytesMax: number): string {
  let bytes = 0;
  for (const { index, segment } of lettersOf(text)) {
    bytes += encodeUtf8(segment).length;
    if (bytes > bytesMax) return text.slice(0, index);
  }
  return text;
}
