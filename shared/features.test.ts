import {
  asLearner,
  asStopped,
  LIMITATION,
  limitationsIn,
  publishedFeaturesOf,
} from './features.ts';
import { expect, test } from 'vitest';

/** What the JSON interface has always said of a computer with a current app. */
const OF_A_COMPUTER = 4_087_546;

test('only the limitations of a HELLO go into the log', () => {
  const limitations = 1 << LIMITATION.oneGroup;
  expect(limitationsIn(asStopped(asLearner(limitations)))).toBe(limitations);
});

test.each([
  [0, 5, OF_A_COMPUTER],
  [1 << LIMITATION.oneGroup, 6, OF_A_COMPUTER + 2 ** 29],
  [1 << LIMITATION.noPush, 5, OF_A_COMPUTER - 2 ** 17 + 2 ** 26],
  [6, 4, 6],
])('programs read the bits %d of protocol %d as %d', (features, protocol, published) => {
  expect(publishedFeaturesOf(features, protocol)).toBe(published);
});
