/** Creates the thumbnail that is embedded in a file's record. */
import { THUMBNAIL_BYTES_MAX, THUMBNAIL_PIXELS_MAX } from '../../../shared/record/attachment.ts';

/** Thumbnail sizes and qualities to try, best first. */
const TRIES = [THUMBNAIL_PIXELS_MAX, 192, 128, 96, 64, 32].flatMap((pixels) =>
  [0.7, 0.4, 0.2].map((quality) => ({ pixels, quality })),
);
export const NO_THUMBNAIL = new Uint8Array(0);

/** The best thumbnail that fits into a record. */
export async function createThumbnail(picture: ImageBitmap): Promise<Uint8Array> {
  for (const { pixels, quality } of TRIES) {
    const share = Math.min(1, pixels / Math.max(picture.width, picture.height));
    const [width, height] = [picture.width, picture.height].map((side) =>
      Math.max(1, Math.round(side * share)),
    ) as [number, number];
    const canvas = new OffscreenCanvas(width, height);
    const context = canvas.getContext('2d');
    if (context === null) return NO_THUMBNAIL;
    context.imageSmoothingQuality = 'high';
    context.drawImage(picture, 0, 0, width, height);
    const small = await canvas.convertToBlob({ type: 'image/webp', quality });
    if (small.size <= THUMBNAIL_BYTES_MAX) return new Uint8Array(await small.arrayBuffer());
  }
  return NO_THUMBNAIL;
}
