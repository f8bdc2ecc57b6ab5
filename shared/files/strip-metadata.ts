/**
 * Strips location, time and camera metadata from pictures and videos. The format is detected by content. Pixels,
 * colours and orientation are preserved, and nothing is re-encoded.
 */
import { brandsOf, isBoxed } from './boxes.ts';
import {
  concatParts,
  type ByteSource,
  type FilePart,
  hasSignature,
  indexOfLatin1,
  readRange,
  unlessMalformed,
} from './bytes.ts';
import { embedsCameraMetadata } from './exif.ts';
import { isGif, stripGif } from './gif.ts';
import { heifFormatOf } from './heif.ts';
import { isJpeg, stripJpeg } from './jpeg.ts';
import { isPng, stripPng } from './png.ts';
import { stripBoxes } from './strip-boxes.ts';
import { isTiff, stripTiff } from './tiff.ts';
import { isWebp, stripWebp } from './webp.ts';

/** A larger JPEG, PNG, GIF, WebP or TIFF file is not stripped: all of it would have to be in memory. */
export const STRIPPED_BYTES_MAX = 256 * 1024 * 1024;

/**
 * `none`: not a format in which cameras record a location. `kept`: the file may still hold a location, so the sender
 * must be warned.
 */
export type StripOutcome = 'none' | 'stripped' | 'kept';

export interface Stripped {
  readonly metadata: StripOutcome;
  /** The parts of the file to send. */
  readonly parts: readonly FilePart[];
}

/** For other formats, this many bytes at each end of the file are searched for metadata. */
const SEARCHED_BYTES = 256 * 1024;

export async function stripMetadata(source: ByteSource): Promise<Stripped> {
  const unchanged = (metadata: StripOutcome): Stripped => ({ metadata, parts: [[0, source.size]] });
  const head = await readRange(source, 0, SEARCHED_BYTES);
  if (isUnstrippable(head)) return unchanged('kept');
  if (stripperOf(head) !== null) {
    if (source.size > STRIPPED_BYTES_MAX) return unchanged('kept');
    const picture = stripPicture(await readRange(source, 0, source.size));
    return picture === null ? unchanged('kept') : { metadata: 'stripped', parts: [picture] };
  }
  if (isBoxed(head)) {
    const isHeif = heifFormatOf(head) !== null;
    const boxes = await stripBoxes(source, isHeif);
    if (boxes === null) return unchanged('kept');
    // Motion JPEG frames and audio cover art are pictures with metadata of their own.
    const hasPictures =
      !isHeif && (await endsOf(concatParts(source, boxes.parts))).some(embedsCameraMetadata);
    return { metadata: boxes.isComplete && !hasPictures ? 'stripped' : 'kept', parts: boxes.parts };
  }
  const hasTags = TAGGED.some((signature) => hasSignature(head, 0, signature));
  const mayHoldLocation = (bytes: Uint8Array): boolean =>
    embedsCameraMetadata(bytes) ||
    (hasTags && LOCATION_TAGS.some((tag) => indexOfLatin1(bytes, tag) >= 0));
  return unchanged((await endsOf(source)).some(mayHoldLocation) ? 'kept' : 'none');
}

/** The head and tail of a file, where containers store their metadata. */
function endsOf(source: ByteSource): Promise<readonly Uint8Array[]> {
  const starts = source.size > SEARCHED_BYTES ? [0, source.size - SEARCHED_BYTES] : [0];
  return Promise.all(starts.map((from) => readRange(source, from, SEARCHED_BYTES)));
}

/** Audio and video containers with free-form tags: Matroska, Ogg, FLAC, ID3, FLV and ASF. */
const TAGGED = ['\x1a\x45\xdf\xa3', 'OggS', 'fLaC', 'ID3', 'FLV\x01', '0&\xb2u'];

/** Tag names that indicate a location, in Latin-1 and in UTF-16, which ID3 and ASF also use. */
const LOCATION_TAGS = ['location', 'Location', 'LOCATION'].flatMap((name) => [
  name,
  name.split('').join('\0'),
]);

/** A JPEG, PNG, GIF, WebP or TIFF picture without its metadata; null if that fails, and for other formats. */
export function stripPicture(bytes: Uint8Array): Uint8Array | null {
  return unlessMalformed(() => stripperOf(bytes)?.(bytes) ?? null);
}

function stripperOf(head: Uint8Array): ((bytes: Uint8Array) => Uint8Array | null) | null {
  if (isJpeg(head)) return stripJpeg;
  if (isPng(head)) return stripPng;
  if (isGif(head)) return stripGif;
  if (isWebp(head)) return stripWebp;
  return isTiff(head) ? stripTiff : null;
}

/** Formats that can hold a location, and that nothing here strips. */
const UNSTRIPPABLE: readonly (readonly [at: number, signature: string])[] = [
  // JPEG XL, JPEG 2000, JPEG XR, Photoshop, BigTIFF.
  [4, 'JXL \r\n\x87\n'],
  [4, 'jP  \r\n\x87\n'],
  [0, 'II\xbc\x01'],
  [0, '8BPS\0'],
  [0, 'II+\0'],
  [0, 'MM\0+'],
  // Raw files of Olympus, Panasonic, Fujifilm, Canon, Sigma and Minolta.
  [0, 'IIRO\x08'],
  [0, 'IIRS\x08'],
  [0, 'MMOR\0'],
  [0, 'IIU\0'],
  [0, 'FUJIFILMCCD-RAW'],
  [6, 'HEAPCCDR'],
  [0, 'FOVb'],
  [0, '\0MRM'],
  [8, 'AVI LIST'],
];

function isUnstrippable(head: Uint8Array): boolean {
  // AVCHD is recognised by its 192-byte packets. Camcorders store the GPS position inside its video stream.
  const isAvchd = [4, 196, 388, 580, 772].every((at) => head[at] === 0x47) && head[5] === 0x40;
  return (
    isAvchd ||
    brandsOf(head)[0] === 'crx ' ||
    UNSTRIPPABLE.some(([at, signature]) => hasSignature(head, at, signature))
  );
}
