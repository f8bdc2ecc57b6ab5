/** Tests that the band always contains the viewport, and never exceeds what a browser can lay out. */
import { describe, expect, test } from 'vitest';
import {
  BAND_MARGIN,
  BAND_SPAN,
  bandAround,
  boundBand,
  endBand,
  moveBand,
} from './virtual-range.ts';
import type { Band } from './virtual-range.ts';

const MILLION = 1_000_000;

test('short conversations are laid out whole', () => {
  const whole = { from: 1, to: null };
  expect([endBand(0), endBand(500), bandAround(1, 500)]).toEqual([whole, whole, whole]);
});

test('long conversations start with a band at either end', () => {
  expect(endBand(MILLION)).toEqual({ from: MILLION - BAND_SPAN + 1, to: null });
  expect(bandAround(1, MILLION)).toEqual({ from: 1, to: BAND_SPAN });
});

test('a band is centred on a position in the middle', () => {
  expect(bandAround(500_000, MILLION)).toEqual({ from: 499_000, to: 500_999 });
  expect(bandAround(20, 40)).toEqual({ from: 1, to: null });
});

test('nothing moves while no edge is near', () => {
  const band = endBand(MILLION);
  expect(moveBand(band, { first: MILLION - 20, last: MILLION }, MILLION)).toBe(band);
});

describe.each([
  ['backward', -700],
  ['forward', 700],
])('scrolling %s through the whole conversation', (_, step) => {
  test('keeps the viewport inside the band, away from edges with more rows beyond them', () => {
    let band: Band = step < 0 ? endBand(MILLION) : bandAround(1, MILLION);
    let first = step < 0 ? MILLION - 20 : 1;
    while (first >= 1 && first <= MILLION - 20) {
      band = moveBand(band, { first, last: first + 20 }, MILLION);
      const to = band.to ?? MILLION;
      expect(band.from === 1 || first - band.from >= BAND_MARGIN - 1).toBe(true);
      expect(band.to === null || to - first - 20 >= BAND_MARGIN - 1).toBe(true);
      expect(to - band.from).toBeLessThanOrEqual(2 * BAND_SPAN);
      first += step;
    }
  });
});

test('a history that arrives at once is not laid out at once', () => {
  const empty = endBand(0);
  expect(boundBand(empty, MILLION, true)).toEqual(endBand(MILLION));
  expect(boundBand(empty, MILLION, false)).toEqual({ from: 1, to: 2 * BAND_SPAN });
  expect(boundBand(empty, 500, true)).toBe(empty);
});
