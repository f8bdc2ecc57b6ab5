import { expect, test } from 'vitest';
import { minWidthAt, restorableBounds, widened } from './placement.ts';

const screens = [
  { x: 0, y: 25, width: 1600, height: 975 },
  { x: 1600, y: 0, width: 800, height: 600 },
];
const size = { width: 800, height: 600 };

test.each([
  ['where it was', { x: 100, y: 100, ...size }, { x: 100, y: 100, ...size }],
  ['on the second screen', { x: 1700, y: 10, ...size }, { x: 1700, y: 10, ...size }],
  ['half over the edge', { x: -400, y: 100, ...size }, { x: -400, y: 100, ...size }],
  ['on a screen that has gone', { x: 3000, y: 100, ...size }, null],
  ['with its title above the screen', { x: 100, y: 0, ...size }, null],
  ['with its title below the screen', { x: 100, y: 990, ...size }, null],
  [
    'smaller than it may be',
    { x: 100, y: 100, width: 10, height: 10 },
    { x: 100, y: 100, width: 400, height: 480 },
  ],
])('a window %s', (_what, place, expected) => {
  expect(restorableBounds({ ...place, maximized: false }, screens)).toEqual(expected);
});

test('a window without a stored position gets none', () => {
  expect(restorableBounds(null, screens)).toBeNull();
});

test('larger text needs a wider window, but none that is wider than its screen', () => {
  expect([0.75, 1, 1.1, 2].map((zoom) => minWidthAt(zoom, screens[0]))).toEqual([
    400, 400, 440, 800,
  ]);
  expect(minWidthAt(2, { ...screens[1], width: 768 })).toBe(768);
});

test('a window that is widened stays on its screen', () => {
  const leftEdgeFrom = (x) => widened({ x, y: 0, width: 400, height: 480 }, 600, screens[1]).x;
  expect([1650, 2000].map(leftEdgeFrom)).toEqual([1650, 1800]);
});
