/** The segments of a JPEG file. Like a decoder, this tolerates stray bytes between them and a missing end. */
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { hasSignature, latin1At, latin1Bytes, viewOf } from './bytes.ts';
import { embedsCameraMetadata, EXIF, exifWith, orientationIn } from './exif.ts';
import type { Size } from './webp.ts';

const SOS = 0xda;
const EOI = 0xd9;
const APP0 = 0xe0;
const APP1 = 0xe1;
const APP2 = 0xe2;
const APP14 = 0xee;
const COMMENT = 0xfe;
const JFIF_BYTES = 18;

interface Segment {
  readonly marker: number;
  /** The segment's bytes from its marker on. A scan includes its entropy-coded data. */
  readonly bytes: Uint8Array;
  readonly at: number;
}

export function isJpeg(head: Uint8Array): boolean {
  if (head[0] !== 0xff || head[1] !== 0xd8) return false;
  return head[2] === 0xff || /JFIF|Exif/.test(latin1At(head, 2, 256));
}

/** Frame headers, tables and scans: what a decoder needs. */
function isImageData(marker: number): boolean {
  return (marker >= 0xc0 && marker <= 0xcf) || (marker >= SOS && marker <= 0xdf);
}

function isFrameHeader(marker: number): boolean {
  return marker >= 0xc0 && marker <= 0xcf && marker !== 0xc4 && marker !== 0xc8 && marker !== 0xcc;
}

/** Yields the segments up to the end of the first image only: cameras append further images and videos after it. */
function* segmentsOf(bytes: Uint8Array): Generator<Segment> {
  let expected = 2;
  let hasScan = false;
  for (let at = 2; at + 2 <= bytes.length; at++) {
    if (bytes[at] !== 0xff) continue;
    const marker = bytes[at + 1] as number;
    // Fill bytes may precede a marker.
    if (marker === 0xff && at === expected) expected += 1;
    if (marker === EOI && hasScan) return yield { marker, at, bytes: bytes.subarray(at, at + 2) };
    if (!isImageData(marker) && !(marker >= APP0 && marker <= COMMENT)) continue;
    let end = at + 2 + 256 * (bytes[at + 2] ?? 0) + (bytes[at + 3] ?? 0);
    if (end < at + 4) continue;
    // Among stray bytes, a marker counts only if another one follows its segment.
    if (at !== expected && (marker === SOS ? end > at + 16 : bytes[end] !== 0xff)) continue;
    if (marker === SOS) [end, hasScan] = [endOfScan(bytes, end), true];
    yield { marker, at, bytes: bytes.subarray(at, end) };
    [expected, at] = [end, end - 1];
  }
}

function endOfScan(bytes: Uint8Array, from: number): number {
  for (let at = bytes.indexOf(0xff, from); at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    const next = bytes[at + 1];
    if (next === undefined) return at;
    // Stuffed zeros, fill bytes and restart markers belong to the scan.
    if (next !== 0 && next !== 0xff && !(next >= 0xd0 && next <= 0xd7)) return at;
  }
  return bytes.length;
}

function isExif({ bytes, marker }: Segment): boolean {
  return marker === APP1 && hasSignature(bytes, 4, EXIF);
}

/** Null if the frame header is not within `head`. */
export function headerOfJpeg(
  head: Uint8Array,
): { readonly size: Size; readonly orientation: number | null } | null {
  let orientation: number | null = null;
  for (const segment of segmentsOf(head)) {
    if (isExif(segment)) orientation ??= orientationIn(segment.bytes.subarray(4));
    if (!isFrameHeader(segment.marker)) continue;
    if (segment.bytes.length < 9) return null;
    const view = viewOf(segment.bytes);
    return { size: { height: view.getUint16(5), width: view.getUint16(7) }, orientation };
  }
  return null;
}

/** Removes the metadata, except the orientation. Null if the file is too damaged to tell the image from the metadata. */
export function stripJpeg(bytes: Uint8Array): Uint8Array | null {
  const out = new ByteWriter();
  out.bytes(bytes.subarray(0, 2));
  let end = 2;
  let hasScan = false;
  let isDamaged = false;
  let isComplete = false;
  let mayLeak = false;
  let orientation: number | null = null;
  for (const segment of segmentsOf(bytes)) {
    isDamaged ||= segment.at !== end;
    end = segment.at + segment.bytes.length;
    hasScan ||= segment.marker === SOS;
    isComplete = segment.marker === EOI;
    if (!isExif(segment)) {
      const kept = keptBytesOf(segment);
      // A truncated segment's declared length extends into the next segment, which may be metadata.
      mayLeak ||= !isComplete && bytes[end] !== 0xff && embedsCameraMetadata(kept);
      out.bytes(kept);
    } else if (orientation === null) {
      orientation = orientationIn(segment.bytes.subarray(4));
      if (orientation !== null) out.bytes(exifSegment(orientation));
    }
  }
  // After stray bytes, the image that just ended may be the thumbnail, with the main image still to come.
  const mayBeThumbnail = isDamaged && isComplete && bytes.length - end > out.length;
  if (!hasScan || mayLeak || mayBeThumbnail) return null;
  if (!isComplete) out.bytes(Uint8Array.of(0xff, EOI));
  return out.peek();
}

function exifSegment(orientation: number): Uint8Array {
  const exif = [...latin1Bytes(EXIF), ...exifWith(orientation)];
  return Uint8Array.of(0xff, APP1, 0, exif.length + 2, ...exif);
}

const NOTHING = new Uint8Array(0);

/** Keeps only the application segments that affect colour. */
function keptBytesOf({ bytes, marker }: Segment): Uint8Array {
  if (isImageData(marker) || marker === EOI) return bytes;
  if (marker === APP0 && bytes.length >= JFIF_BYTES && hasSignature(bytes, 4, 'JFIF\0')) {
    // Without its thumbnail.
    return Uint8Array.of(0xff, APP0, 0, 16, ...bytes.subarray(4, 16), 0, 0);
  }
  const isProfile = marker === APP2 && hasSignature(bytes, 4, 'ICC_PROFILE\0');
  const isTransform = marker === APP14 && hasSignature(bytes, 4, 'Adobe');
  return isProfile || isTransform ? bytes : NOTHING;
}
