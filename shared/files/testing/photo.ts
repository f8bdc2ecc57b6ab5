/** A fixture like a phone's photo, with a location. */

export const PLACE = 'GPS 46.5 N 9.8 E';

function bytesOf(signs: string): readonly number[] {
  return Array.from(signs, (sign) => sign.charCodeAt(0));
}

function part(mark: number, content: readonly number[]): readonly number[] {
  const length = content.length + 2;
  return [0xff, mark, length >> 8, length & 255, ...content];
}

/** A JPEG picture. `depth` is the length of a depth map before the frame header; in portraits it can be megabytes. */
export function photoOf(width: number, height: number, depth = 0): Uint8Array<ArrayBuffer> {
  const place = part(0xe1, bytesOf(`Exif\0\0MM\0*\0\0\0\b\0\0${PLACE}`));
  const far = Array.from({ length: depth }, () => part(0xe1, Array(60_000).fill(65)));
  const size = part(0xc0, [8, height >> 8, height & 255, width >> 8, width & 255, 1, 1, 0x11, 0]);
  const pixels = [...part(0xda, [1, 1, 0, 0, 63, 0]), 1, 2, 3];
  return Uint8Array.from([0xff, 0xd8, ...place, ...far.flat(), ...size, ...pixels, 0xff, 0xd9]);
}
