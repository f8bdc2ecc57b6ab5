import fc from 'fast-check';
import { expect, test } from 'vitest';
import { centredCrop, movedCrop, squareOf, zoomedCrop } from './crop.ts';

test('the square starts centred, moves by fractions of its side, and zooms around its centre', () => {
  const size = { width: 1200, height: 800 };
  const start = centredCrop(size);
  expect(squareOf(size, start)).toEqual({ left: 200, top: 0, side: 800 });
  const zoomed = zoomedCrop(size, start, 2);
  expect(squareOf(size, zoomed)).toEqual({ left: 400, top: 200, side: 400 });
  expect(squareOf(size, movedCrop(size, zoomed, 0.5, -0.25))).toEqual({
    left: 600,
    top: 100,
    side: 400,
  });
});

test('no moves and zooms take the square out of the picture', () => {
  const pixels = fc.integer({ min: 1, max: 10_000 });
  const amount = fc.double({ min: -20, max: 20, noNaN: true });
  fc.assert(
    fc.property(
      pixels,
      pixels,
      fc.array(fc.tuple(amount, amount, amount)),
      (width, height, steps) => {
        const size = { width, height };
        let crop = centredCrop(size);
        for (const [right, down, zoom] of steps)
          crop = zoomedCrop(size, movedCrop(size, crop, right, down), zoom);
        const { left, side, top } = squareOf(size, crop);
        expect(Math.min(left, top, width - left - side, height - top - side)).toBeGreaterThan(
          -1e-6,
        );
      },
    ),
  );
});
