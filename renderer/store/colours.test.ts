/** Tests of avatar colour assignment. */
import { expect, test } from 'vitest';
import { COLOUR_COUNT, coloursOf, preferredColourOf } from './colours.ts';

const ids = Array.from({ length: 40 }, (_, i) => `${i}`.repeat(4));

test('a few ids get distinct colours, which stay when more are added', () => {
  const colours = coloursOf(ids.slice(0, COLOUR_COUNT));
  expect(new Set(colours.values()).size).toBe(COLOUR_COUNT);
  expect([...coloursOf(ids)].slice(0, COLOUR_COUNT)).toEqual([...colours]);
});

test('many ids share the palette’s colours', () => {
  const colours = [...coloursOf(ids).values()];
  expect(colours).toHaveLength(ids.length);
  expect(colours.every((colour) => colour >= 0 && colour < COLOUR_COUNT)).toBe(true);
});

test('without a collision, an id gets its preferred colour', () => {
  for (const id of ids) expect(coloursOf([id]).get(id)).toBe(preferredColourOf(id));
});
