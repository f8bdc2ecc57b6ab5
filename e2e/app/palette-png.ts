/** Encodes pixels as a PNG with a palette. A screenshot then takes far fewer bytes. */
import { crc32, deflateSync } from 'node:zlib';

const SIGNATURE = Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]);
const COLOURS = 256;

/** `rgba` has four bytes for each pixel. The palette has the most frequent colours, and others get the nearest. */
export function palettePng(rgba: Buffer, width: number): Buffer {
  const height = rgba.length / 4 / width;
  const pixels = Array.from({ length: width * height }, (_, i) => rgba.readUIntBE(4 * i, 3));
  const counts = new Map<number, number>();
  for (const colour of pixels) counts.set(colour, (counts.get(colour) ?? 0) + 1);
  const byFrequency = [...counts].sort((a, b) => b[1] - a[1]).map(([colour]) => colour);
  // Rare colours, such as those of thin lines, would otherwise lose against the many greys of the letters' edges.
  const palette: number[] = [];
  for (const [rank, colour] of byFrequency.entries()) {
    const isDistinct = rank < 32 || palette.every((other) => distance(colour, other) > 12);
    if (isDistinct && palette.length < COLOURS) palette.push(colour);
  }
  const indexes = new Map(
    byFrequency.map((colour) => {
      const distances = palette.map((other) => distance(colour, other));
      return [colour, distances.indexOf(Math.min(...distances))];
    }),
  );
  // Each row begins with a zero, which means that it has no filter.
  const rows = Buffer.alloc((width + 1) * height);
  for (const [i, colour] of pixels.entries())
    rows[i + Math.floor(i / width) + 1] = indexes.get(colour) ?? 0;
  return Buffer.concat([
    SIGNATURE,
    chunk('IHDR', Buffer.concat([uint32(width), uint32(height), Buffer.from([8, 3, 0, 0, 0])])),
    chunk('PLTE', Buffer.from(palette.flatMap(channels))),
    chunk('IDAT', deflateSync(rows, { level: 9 })),
    chunk('IEND', Buffer.alloc(0)),
  ]);
}

function channels(colour: number): number[] {
  return [colour >> 16, (colour >> 8) & 0xff, colour & 0xff];
}

function distance(a: number, b: number): number {
  const others = channels(b);
  return Math.hypot(...channels(a).map((channel, i) => channel - (others[i] ?? 0)));
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data]);
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))]);
}
