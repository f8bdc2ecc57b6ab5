/** Tests of the lightbox's zoom geometry. */
import { expect, test } from 'vitest';
import { zoomAfterKey, CENTRE, FITTED, applyGesture, panned, toggleZoom, zoomed } from './zoom.ts';

/** A panorama of 8000 × 1000 in a frame of 800 × 600. */
const sizes = { frame: { x: 800, y: 600 }, fitted: { x: 800, y: 100 }, actual: 10 };

test('the point under the pointer stays fixed, and an axis that fits stays centred', () => {
  expect(zoomed(FITTED, 2, { x: 100, y: 30 }, sizes)).toEqual({ factor: 2, x: -100, y: 0 });
});

test('a double click toggles between natural and fitted size', () => {
  const actual = toggleZoom(FITTED, { x: -300, y: 10 }, sizes);
  expect(actual).toEqual({ factor: 10, x: 2700, y: -90 });
  expect(toggleZoom(actual, CENTRE, sizes)).toEqual(FITTED);
});

test('panning and zooming are clamped', () => {
  const actual = { ...FITTED, factor: 10 };
  expect(panned(actual, { x: 1e6, y: -1e6 }, sizes)).toEqual({ factor: 10, x: 3600, y: -200 });
  expect(zoomed(actual, 1e6, CENTRE, sizes).factor).toBe(80);
  expect(zoomed({ factor: 10, x: 3600, y: 200 }, 1e-6, CENTRE, sizes)).toEqual(FITTED);
});

test('one finger pans, and two zoom around their midpoint', () => {
  const at = (...xs: number[]) => xs.map((x) => ({ x, y: 0 }));
  const pinched = applyGesture(FITTED, at(50, 150), at(-50, 250), sizes);
  expect(pinched).toEqual({ factor: 3, x: -200, y: 0 });
  expect(applyGesture(pinched, at(0), at(40), sizes)).toEqual({ factor: 3, x: -160, y: 0 });
});

test('arrow keys pan only while the picture is zoomed in', () => {
  expect(zoomAfterKey(FITTED, 'ArrowRight', sizes)).toBeNull();
  const larger = zoomAfterKey(FITTED, '+', sizes)!;
  expect(zoomAfterKey(larger, 'ArrowRight', sizes)).toEqual({ factor: 1.5, x: -80, y: 0 });
  expect(zoomAfterKey(larger, 'Home', sizes)).toEqual({ factor: 1.5, x: 200, y: 0 });
  expect(zoomAfterKey(larger, '0', sizes)).toEqual(FITTED);
});
