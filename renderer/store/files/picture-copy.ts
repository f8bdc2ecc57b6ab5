/** Decodes a picture for the clipboard, so that none of the file's metadata is copied. */

import { type Args, COPIED_PIXELS_MAX } from '../../../shared/ipc/requests.ts';

/** Downscales a picture that is too large. Throws if it cannot be decoded. */
async function drawPictureAt(address: string): Promise<OffscreenCanvasRenderingContext2D> {
  const picture = new Image();
  // Without CORS the canvas would be tainted and unreadable.
  picture.crossOrigin = 'anonymous';
  picture.src = address;
  await picture.decode();
  const { naturalHeight, naturalWidth } = picture;
  const scale = Math.min(1, Math.sqrt(COPIED_PIXELS_MAX / (naturalWidth * naturalHeight)));
  const [width, height] = [naturalWidth, naturalHeight].map((side) =>
    Math.max(1, Math.floor(side * scale)),
  ) as [number, number];
  const context = new OffscreenCanvas(width, height).getContext('2d');
  if (context === null) throw new Error('could not create a 2D canvas context');
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, width, height);
  return context;
}

export async function pixelsAt(address: string): Promise<Args<'copyPicture'>> {
  const context = await drawPictureAt(address);
  const { height, width } = context.canvas;
  const { data } = context.getImageData(0, 0, width, height);
  // The native clipboard expects BGRA with premultiplied alpha.
  for (let at = 0; at < data.length; at += 4) {
    const red = data[at] as number;
    const blue = data[at + 2] as number;
    const alpha = (data[at + 3] as number) / 255;
    data[at] = blue * alpha;
    data[at + 1] = (data[at + 1] as number) * alpha;
    data[at + 2] = red * alpha;
  }
  return { width, height, pixels: new Uint8Array(data.buffer) };
}
