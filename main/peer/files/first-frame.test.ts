import {
  gif,
  heif,
  png,
  sourceOf,
  strip,
  u32,
  webp,
} from '../../../shared/files/testing/samples.ts';
import { isAnimated } from './first-frame.ts';
import { expect, test } from 'vitest';

test.each([
  ['a GIF of two frames', gif(2), true],
  ['a GIF of one frame', gif(1), false],
  ['APNG', png(['acTL', u32(2, 0)]), true],
  ['PNG', png(), false],
  ['an AVIF sequence', heif('avis'), true],
  ['AVIF', heif('avif'), false],
  ['WebP', webp(), false],
  ['a text', 'GIF', false],
])('whether a file is animated follows from its content: %s', async (_, file, expected) => {
  expect(await isAnimated(sourceOf((await strip(file)).sent))).toBe(expected);
});
