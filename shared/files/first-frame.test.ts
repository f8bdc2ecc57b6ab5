/** Animated pictures reduced to their first frame. Each fixture is minimal for its format. */
import type { FilePart } from './bytes.ts';
import { firstFrameOf } from './first-frame.ts';
import { sizeOfGif } from './gif.ts';
import { expect, test } from 'vitest';

const text = (signs: string): number[] => Array.from(signs, (sign) => sign.charCodeAt(0));
const cut = (bytes: readonly number[], parts: readonly FilePart[]): readonly number[] =>
  parts.flatMap((part) => (part instanceof Uint8Array ? [...part] : bytes.slice(part[0], part[1])));

/** A global palette of two colours. Each frame then has a delay and one pixel. */
const HEAD = [...text('GIF89a'), 1, 0, 1, 0, 0x80, 0, 0, 255, 0, 0, 0, 0, 255];
const frame = (colour: number) => [
  ...[0x21, 0xf9, 4, 0, 10, 0, 0, 0],
  ...[0x2c, 0, 0, 0, 0, 1, 0, 1, 0, 0, 2, 2, colour, 1, 0],
];

test('a GIF is cut after its first frame', () => {
  const gif = [...HEAD, ...frame(0x44), ...frame(0x4c), 0x3b];
  const parts = firstFrameOf('image/gif', Uint8Array.from(gif), gif.length);
  expect(cut(gif, parts as readonly FilePart[])).toEqual([...HEAD, ...frame(0x44), 0x3b]);
  const begun = Uint8Array.from(gif.slice(0, HEAD.length + 12));
  expect(firstFrameOf('image/gif', begun, gif.length)).toBe('more');
});

test('an APNG loses its animation control chunk', () => {
  const part = (name: string, length: number) => [
    ...[0, 0, 0, length, ...text(name)],
    ...Array.from({ length: length + 4 }, () => 7),
  ];
  const [begin, rest] = [[...text('\x89PNG\r\n\x1a\n'), ...part('IHDR', 13)], part('IDAT', 3)];
  const png = [...begin, ...part('acTL', 8), ...rest];
  const parts = firstFrameOf('image/png', Uint8Array.from(png), png.length);
  expect(cut(png, parts as readonly FilePart[])).toEqual([...begin, ...rest]);
  const still = Uint8Array.from([...begin, ...rest]);
  expect(firstFrameOf('image/png', still, still.length)).toBeNull();
});

test('a GIF is as large as its first frame, even if its header declares less', () => {
  const frame = [0x2c, 2, 0, 0, 0, 0x2c, 1, 0xc8, 0, 0, 2, 1, 0, 0];
  const view = new DataView(Uint8Array.from([...HEAD, ...frame, 0x3b]).buffer);
  expect(sizeOfGif(view)).toEqual({ width: 302, height: 200 });
});

test("a WebP's first frame is wrapped as a still picture", () => {
  const chunk = (name: string, content: readonly number[]) => [
    ...[...text(name), content.length, 0, 0, 0],
    ...content,
  ];
  const [wide, high] = [
    [2, 0, 0],
    [1, 0, 0],
  ] as const;
  const pixels = chunk('VP8 ', [1, 2, 3, 4]);
  const shown = [0, 0, 0, 0, 0, 0, ...wide, ...high, 100, 0, 0, 0];
  const webp = [
    ...[...text('RIFF'), 0, 0, 0, 0, ...text('WEBP')],
    ...chunk('VP8X', [2, 0, 0, 0, ...wide, ...high]),
    ...chunk('ANIM', [0, 0, 0, 0, 0, 0]),
    ...chunk('ANMF', [...shown, ...pixels]),
    ...chunk('ANMF', [...shown, ...pixels]),
  ];
  const parts = firstFrameOf('image/webp', Uint8Array.from(webp), webp.length);
  expect(cut(webp, parts as readonly FilePart[])).toEqual([
    ...[...text('RIFF'), 34, 0, 0, 0, ...text('WEBP')],
    ...chunk('VP8X', [0, 0, 0, 0, ...wide, ...high]),
    ...pixels,
  ]);
});
