/** Creates the copies of a picture that travel in records: its thumbnail, and the reduced picture. */
import {
  REDUCED_BYTES_MAX,
  REDUCED_PIXELS_MAX,
  THUMBNAIL_BYTES_MAX,
  THUMBNAIL_PIXELS_MAX,
} from '../../../shared/files/attachment.ts';
import { encodeWebp } from './encode-webp.ts';

/** Thumbnail sizes and qualities to try, best first. */
const THUMBNAIL_TRIES = [THUMBNAIL_PIXELS_MAX, 192, 128, 96, 64, 32].flatMap((pixels) =>
  [0.7, 0.4, 0.2].map((quality) => ({ pixels, quality })),
);
/** Sizes and qualities to try for a reduced picture, best first. */
const REDUCED_TRIES = [REDUCED_PIXELS_MAX, 800, 640, 512, 400].flatMap((pixels) =>
  [0.6, 0.3, 0.1].map((quality) => ({ pixels, quality })),
);
/**
 * The largest batch whose reduced pictures get the full size limit. In a larger one each gets `ALBUM_BYTES_MAX`, so that two fit into
 * one envelope with their thumbnails.
 */
const FULL_SIZED_MAX = 3;
const ALBUM_BYTES_MAX = 10 * 1024;
export const NO_THUMBNAIL = new Uint8Array(0);

/** The best thumbnail that fits into a record. */
export async function createThumbnail(picture: ImageBitmap): Promise<Uint8Array> {
  return (await encodeWithin(picture, THUMBNAIL_TRIES, THUMBNAIL_BYTES_MAX)) ?? NO_THUMBNAIL;
}

/** The thumbnail of an encoded picture, or of a video's current frame. Rejects if it can't be decoded. */
export async function thumbnailOf(source: ImageBitmapSource): Promise<Uint8Array> {
  const picture = await createImageBitmap(source);
  return createThumbnail(picture).finally(() => picture.close());
}

/** The size limit for the reduced picture of one of `count` pictures that are sent together. */
export function reducedBytesMax(count: number): number {
  return count > FULL_SIZED_MAX ? ALBUM_BYTES_MAX : REDUCED_BYTES_MAX;
}

/** The reduced picture for one of `count` pictures that are sent together. Null if it would be no better than the thumbnail. */
export async function createReducedPicture(
  picture: ImageBitmap,
  count: number,
): Promise<Uint8Array | null> {
  if (Math.max(picture.width, picture.height) <= THUMBNAIL_PIXELS_MAX) return null;
  return encodeWithin(picture, REDUCED_TRIES, reducedBytesMax(count));
}

async function encodeWithin(
  picture: ImageBitmap,
  tries: typeof THUMBNAIL_TRIES,
  bytesMax: number,
): Promise<Uint8Array | null> {
  for (const { pixels, quality } of tries) {
    const scale = Math.min(1, pixels / Math.max(picture.width, picture.height));
    const [width, height] = [picture.width, picture.height].map((side) =>
      Math.max(1, Math.round(side * scale)),
    ) as [number, number];
    const canvas = new OffscreenCanvas(width, height);
    const context = canvas.getContext('2d');
    if (context === null) return null;
    context.imageSmoothingQuality = 'high';
    context.drawImage(picture, 0, 0, width, height);
    const encoded = await encodeWebp(canvas, quality);
    if (encoded === null || encoded.length <= bytesMax) return encoded;
  }
  return null;
}
