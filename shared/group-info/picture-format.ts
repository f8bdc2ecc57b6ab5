/** Which files count as a member's or a group's picture. Senders and receivers apply the same rule. */
import { sniffMedia } from '../files/sniff.ts';
import { PICTURE_BYTES_MAX, PICTURE_PIXELS_MAX } from '../record/group-info-limits.ts';

const TYPES: ReadonlySet<string> = new Set(['image/jpeg', 'image/png', 'image/webp']);

/** The MIME type of a valid picture; null for any other file. Reads headers only, and decodes nothing. */
export function pictureTypeOf(bytes: Uint8Array): string | null {
  const kind = bytes.length > PICTURE_BYTES_MAX ? null : sniffMedia(bytes);
  if (kind === null || kind.size === null || !TYPES.has(kind.type)) return null;
  const sides = [kind.size.width, kind.size.height];
  return sides.every((side) => side > 0 && side <= PICTURE_PIXELS_MAX) ? kind.type : null;
}
