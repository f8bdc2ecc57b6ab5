/**
 * Strips HEIC, AVIF, MP4 and MOV files. Metadata is overwritten in place, so every offset stays valid, and the media data
 * is never read.
 */
import { type Box, FREE, loadBox, topBoxesOf } from './boxes.ts';
import { type ByteSource, type FilePart, unlessMalformed } from './bytes.ts';
import { stripHeifMeta } from './heif.ts';
import { stripMovie } from './movie.ts';

/** A range of the file and what replaces it: zeros, unless it has `bytes`. */
interface Patch {
  readonly from: number;
  readonly to: number;
  readonly bytes?: Uint8Array;
}

const STRUCTURE = /^(?:ftyp|styp|mdat|moof|mfra|sidx|ssix|pdin|wide)$/;
/**
 * Top-level boxes that hold no media data, and are zeroed. Padding may hold an earlier `moov` box, and Samsung appends a
 * video and the location to a photo.
 */
const BLANKED = /^(?:free|skip|junk|pnot|PICT|uuid|udta|meta|XMP_|mpvd|sefd)$/;
/** Limit on the bytes that are zeroed, because the renderer must allocate them in order to send the file. */
const ZEROED_BYTES_MAX = 256 * 1024 * 1024;
const ZEROS_BYTES = 64 * 1024;

/** Null if nothing could be stripped. `isComplete` is false if something stays that may hold a location. */
export async function stripBoxes(
  source: ByteSource,
  isHeif: boolean,
): Promise<{ readonly parts: readonly FilePart[]; readonly isComplete: boolean } | null> {
  const boxes = await topBoxesOf(source);
  const isIndex = ({ type }: Box): boolean => type === 'moov' || (isHeif && type === 'meta');
  const indexes = boxes.filter(isIndex);
  // At most two: an image sequence has both a `moov` and a `meta` box.
  if (indexes.length === 0 || indexes.length > 2) return null;
  // Cameras append data of their own after the last box.
  let isComplete = (boxes.at(-1)?.end ?? 0) + 8 > source.size;
  const patches: Patch[] = [];
  for (const box of indexes) {
    const loaded = await loadBox(source, box);
    if (loaded === null) return null;
    const stripped = unlessMalformed(() =>
      box.type === 'moov'
        ? stripMovie(loaded)
        : { samples: stripHeifMeta(loaded), isComplete: true },
    );
    if (stripped === null) return null;
    isComplete &&= stripped.isComplete;
    patches.push({ from: box.at, to: box.end, bytes: loaded.bytes });
    for (const [from, to] of stripped.samples) patches.push({ from, to });
  }
  for (const box of boxes) {
    if (isIndex(box) || STRUCTURE.test(box.type)) continue;
    if (BLANKED.test(box.type)) {
      patches.push(
        { from: box.at + 4, to: box.at + 8, bytes: FREE },
        { from: box.body, to: box.end },
      );
    } else isComplete = false;
  }
  const parts = partsWith(patches, source.size);
  return parts && { parts, isComplete };
}

/** Null if patches contradict each other, or zero too much. */
function partsWith(patches: readonly Patch[], size: number): readonly FilePart[] | null {
  const zeros = new Uint8Array(ZEROS_BYTES);
  const parts: FilePart[] = [];
  let at = 0;
  let zeroed = 0;
  for (const { bytes, from, to } of patches.toSorted((a, b) => a.from - b.from)) {
    const end = Math.min(to, size);
    if (from >= end) continue;
    if (from < at) return null;
    if (from > at) parts.push([at, from]);
    at = end;
    if (bytes !== undefined) {
      parts.push(bytes);
      continue;
    }
    zeroed += end - from;
    if (zeroed > ZEROED_BYTES_MAX) return null;
    for (let left = end - from; left > 0; left -= ZEROS_BYTES) parts.push(zeros.subarray(0, left));
  }
  return at < size ? [...parts, [at, size]] : parts;
}
