/** The chunks of a WebP picture. */
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { hasSignature, latin1At, latin1Bytes, viewOf } from './bytes.ts';
import { exifWith, orientationIn } from './exif.ts';

/** Enough bytes to read the size from a lossy, lossless or extended chunk. */
const HEAD_BYTES = 30;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Null if the bytes are not a WebP picture. */
export function sizeOfWebp(bytes: Uint8Array): Size | null {
  if (bytes.length < HEAD_BYTES || !isWebp(bytes)) return null;
  const view = viewOf(bytes);
  // The first chunk is lossy, lossless or extended.
  switch (latin1At(bytes, 12, 4)) {
    case 'VP8 ':
      return {
        width: view.getUint16(26, true) & 0x3fff,
        height: view.getUint16(28, true) & 0x3fff,
      };
    case 'VP8L': {
      const bits = view.getUint32(21, true);
      return { width: 1 + (bits & 0x3fff), height: 1 + ((bits >>> 14) & 0x3fff) };
    }
    case 'VP8X':
      return { width: 1 + uint24(view, 24), height: 1 + uint24(view, 27) };
    default:
      return null;
  }
}

function uint24(view: DataView, at: number): number {
  return view.getUint16(at, true) | (view.getUint8(at + 2) << 16);
}

export function isWebp(head: Uint8Array): boolean {
  return hasSignature(head, 0, 'RIFF') && hasSignature(head, 8, 'WEBP');
}

/** Yields the chunks, each with its type, length and padding. The last one may be cut off. */
function* chunksOf(bytes: Uint8Array): Generator<readonly [type: string, chunk: Uint8Array]> {
  const view = viewOf(bytes);
  const last = Math.min(bytes.length, 8 + view.getUint32(4, true));
  for (let at = 12; at + 8 <= last;) {
    const length = view.getUint32(at + 4, true);
    const end = at + 8 + length + (length % 2);
    yield [latin1At(bytes, at, 4), bytes.subarray(at, end)];
    at = end;
  }
}

interface WebpTraits {
  readonly orientation: number | null;
  readonly isAnimated: boolean;
  readonly isLossless: boolean;
}

/** `bytes` must be the whole file, because the Exif data follows the pixels. */
export function traitsOfWebp(bytes: Uint8Array): WebpTraits {
  const traits = { orientation: null as number | null, isAnimated: false, isLossless: false };
  for (const [type, chunk] of chunksOf(bytes)) {
    if (type === 'EXIF') traits.orientation = orientationIn(chunk.subarray(8));
    traits.isAnimated ||= type === 'ANMF';
    traits.isLossless ||= type === 'VP8L';
  }
  return traits;
}

const KEPT = /^(?:VP8 |VP8L|VP8X|ALPH|ANIM|ANMF|ICCP)$/;
/** The offset of the VP8X flags, which declare the other chunks. */
const FLAGS_AT = 20;
const ALPHA_FLAG = 0x10;
const EXIF_FLAG = 0x08;
const XMP_FLAG = 0x04;

/** Whether the header shows that the picture has no transparent parts. */
export function isOpaqueWebp(head: Uint8Array): boolean {
  const format = latin1At(head, 12, 4);
  return format === 'VP8 ' || (format === 'VP8X' && ((head[FLAGS_AT] ?? 0) & ALPHA_FLAG) === 0);
}

/** Removes the metadata, except the orientation. Null if the file is too damaged to tell the image from the metadata. */
export function stripWebp(
  bytes: Uint8Array,
  orientation = traitsOfWebp(bytes).orientation,
): Uint8Array | null {
  const out = new ByteWriter();
  out.bytes(bytes.subarray(0, 12));
  for (const [type, chunk] of chunksOf(bytes)) {
    if (!/^[\w ]{4}$/.test(type)) return null;
    if (!KEPT.test(type)) continue;
    if (chunk.length < 8 + viewOf(chunk).getUint32(4, true)) return null;
    out.bytes(chunk);
    if (chunk.length % 2 === 1) out.u8(0);
  }
  if (orientation !== null) {
    const exif = exifWith(orientation);
    out.bytes(Uint8Array.of(...latin1Bytes('EXIF'), exif.length, 0, 0, 0, ...exif));
  }
  const whole = out.peek();
  viewOf(whole).setUint32(4, whole.length - 8, true);
  if (hasSignature(whole, 12, 'VP8X')) {
    const flags = (whole[FLAGS_AT] ?? 0) & ~(EXIF_FLAG | XMP_FLAG);
    whole[FLAGS_AT] = flags | (orientation === null ? 0 : EXIF_FLAG);
  }
  return whole;
}
