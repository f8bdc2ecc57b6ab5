/** Re-encodes a picture through a canvas, which preserves only its pixels. */
import { swapsDimensions } from '../../../shared/files/exif.ts';

/** For each Exif orientation, the matrix that turns the stored pixels upright around their centre. */
const ORIENTATION_MATRICES: Readonly<Record<number, readonly [number, number, number, number]>> = {
  2: [-1, 0, 0, 1],
  3: [-1, 0, 0, -1],
  4: [1, 0, 0, -1],
  5: [0, 1, 1, 0],
  6: [0, 1, -1, 0],
  7: [0, -1, -1, 0],
  8: [0, -1, 1, 0],
};

/** Rejects if the picture can't be decoded. `orientation` is one that the decoder does not apply itself. */
export async function reEncodePicture(
  file: Blob,
  encoding: ImageEncodeOptions,
  orientation = 1,
): Promise<Blob> {
  const picture = await createImageBitmap(file);
  const { height, width } = picture;
  const canvas = swapsDimensions(orientation)
    ? new OffscreenCanvas(height, width)
    : new OffscreenCanvas(width, height);
  const context = canvas.getContext('2d');
  const [a, b, c, d] = ORIENTATION_MATRICES[orientation] ?? [1, 0, 0, 1];
  context?.setTransform(a, b, c, d, canvas.width / 2, canvas.height / 2);
  context?.drawImage(picture, -width / 2, -height / 2);
  picture.close();
  return canvas.convertToBlob(encoding);
}
