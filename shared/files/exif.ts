/** The Exif orientation, which is the only camera metadata that stays in a picture. */
import { hasSignature, indexOfLatin1, unlessMalformed, viewOf } from './bytes.ts';

/** Precedes the TIFF header in JPEG, and in some WebP files. */
export const EXIF = 'Exif\0\0';
const ORIENTATION_TAG = 0x0112;

/** The Exif orientation, from 2 to 8; null for an upright picture. */
export function orientationIn(exif: Uint8Array): number | null {
  const view = viewOf(hasSignature(exif, 0, EXIF) ? exif.subarray(6) : exif);
  return unlessMalformed(() => {
    const isLittle = view.getUint16(0) === 0x4949;
    const first = view.getUint32(4, isLittle);
    const count = view.getUint16(first, isLittle);
    for (let at = first + 2; at < first + 2 + 12 * count; at += 12) {
      if (view.getUint16(at, isLittle) !== ORIENTATION_TAG) continue;
      const orientation = view.getUint16(at + 8, isLittle);
      return orientation >= 2 && orientation <= 8 ? orientation : null;
    }
    return null;
  });
}

/** Whether width and height are swapped when the picture is displayed. */
export function swapsDimensions(orientation: number | null): boolean {
  return orientation !== null && orientation >= 5;
}

/** Exif data with this one tag. */
export function exifWith(orientation: number): Uint8Array {
  const head = [0x4d, 0x4d, 0, 42, 0, 0, 0, 8, 0, 1];
  const tag = [0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0];
  return Uint8Array.from([...head, ...tag, 0, 0, 0, 0]);
}

const SIGNATURES = [`${EXIF}MM\0*`, `${EXIF}II*\0`, 'exif:GPSLatitude'];

/** Whether Exif data or XMP coordinates occur anywhere in these bytes, whatever their format. */
export function embedsCameraMetadata(bytes: Uint8Array): boolean {
  return SIGNATURES.some((signature) => indexOfLatin1(bytes, signature) >= 0);
}
