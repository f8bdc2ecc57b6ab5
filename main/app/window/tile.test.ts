import { expect, test } from 'vitest';
import { parseTile, tileBounds } from './tile.ts';

const places = (count, screen, zoom = 1) =>
  Array.from({ length: count }, (_, i) => tileBounds({ number: i + 1, count }, screen, zoom));

test('three windows stand side by side and fill the work area', () => {
  expect(places(3, { x: 60, y: 30, width: 1380, height: 870 })).toEqual([
    { x: 60, y: 30, width: 460, height: 870 },
    { x: 520, y: 30, width: 460, height: 870 },
    { x: 980, y: 30, width: 460, height: 870 },
  ]);
});

test('windows with large text take two rows where three would overlap', () => {
  expect(places(3, { x: 0, y: 0, width: 1920, height: 1080 }, 2)).toEqual([
    { x: 0, y: 0, width: 960, height: 540 },
    { x: 960, y: 0, width: 960, height: 540 },
    { x: 0, y: 540, width: 960, height: 540 },
  ]);
});

test.each([1, 2, 4, 5, 9])(
  '%i windows stay on a laptop’s screen, each in its own place',
  (count) => {
    const all = places(count, { x: 0, y: 0, width: 1366, height: 728 });
    expect(new Set(all.map(({ x, y }) => `${x} ${y}`)).size).toBe(count);
    for (const { height, width, x, y } of all) {
      expect(x + width).toBeLessThanOrEqual(1366);
      expect(y + height).toBeLessThanOrEqual(728);
    }
  },
);

test.each(['0/3', '4/3', '3', '1/', 'a/b', '1/3/5'])('%s is no tile', (text) => {
  expect(parseTile(text)).toBeNull();
});
