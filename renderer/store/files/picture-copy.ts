/** The pixels of a picture, for the clipboard. The page draws them anew, so nothing else that is in the file goes along. */

import { type Args, COPIED_PIXELS_MAX } from '../../../shared/ipc/requests.ts';

/** A picture that is too large is made smaller. Throws if it can't be drawn. */
export async function pixelsAt(address: string): Promise<Args<'copyPicture'>> {
  const picture = new Image();
  // Otherwise the page could show it, and not read what it has drawn.
  picture.crossOrigin = 'anonymous';
  picture.src = address;
  await picture.decode();
  const { naturalHeight, naturalWidth } = picture;
  const share = Math.min(1, Math.sqrt(COPIED_PIXELS_MAX / (naturalWidth * naturalHeight)));
  const [width, height] = [naturalWidth, naturalHeight].map((side) =>
    Math.max(1, Math.floor(side * share)),
  ) as [number, number];
  const context = new OffscreenCanvas(width, height).getContext('2d');
  if (context === null) throw new Error('no room to draw the picture');
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, width, height);
  const { data } = context.getImageData(0, 0, width, height);
  // Systems want blue first, and colours that are multiplied by how much they cover.
  for (let at = 0; at < data.length; at += 4) {
    const [red, blue] = [data[at] as number, data[at + 2] as number];
    const cover = (data[at + 3] as number) / 255;
    data[at] = blue * cover;
    data[at + 1] = (data[at + 1] as number) * cover;
    data[at + 2] = red * cover;
  }
  return { width, height, pixels: new Uint8Array(data.buffer) };
}
