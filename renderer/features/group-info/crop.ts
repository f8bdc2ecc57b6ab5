/** The geometry of cropping: a square within a picture, which the user moves and zooms. Pure. */
import type { Size } from '../../../shared/files/webp.ts';

export const ZOOM_MAX = 5;

/** The square's centre in the picture's pixels. At zoom 1 the square is the largest that fits in the picture. */
export interface Crop {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

export function centredCrop({ height, width }: Size): Crop {
  return { x: width / 2, y: height / 2, zoom: 1 };
}

/** The square's top left corner and side, in the picture's pixels. */
export function squareOf(
  { height, width }: Size,
  { x, y, zoom }: Crop,
): { readonly left: number; readonly top: number; readonly side: number } {
  const side = Math.min(width, height) / zoom;
  return { left: x - side / 2, top: y - side / 2, side };
}

/** Moves the square by fractions of its side, as far as the picture allows. */
export function movedCrop(size: Size, crop: Crop, right: number, down: number): Crop {
  const { side } = squareOf(size, crop);
  return {
    x: clamp(crop.x + right * side, side / 2, size.width - side / 2),
    y: clamp(crop.y + down * side, side / 2, size.height - side / 2),
    zoom: crop.zoom,
  };
}

export function zoomedCrop(size: Size, crop: Crop, zoom: number): Crop {
  return movedCrop(size, { ...crop, zoom: clamp(zoom, 1, ZOOM_MAX) }, 0, 0);
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(max, Math.max(min, value));
}
