/** The colours of avatars, as tokens.css defines them for both themes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MEMBER_COLOURS } from '../shared/record/group-info-limits.ts';

const tokens = readFileSync(new URL('../renderer/styles/tokens.css', import.meta.url), 'utf8');
const faces = Array.from(tokens.matchAll(/--face-\d+: #(\w{6});/g), ([, hex = '']) =>
  [...Buffer.from(hex, 'hex')].map((byte) => ((byte / 255 + 0.055) / 1.055) ** 2.4),
);
const times = (rows: number[][], vector: number[]): number[] =>
  rows.map((row) => row.reduce((sum, factor, i) => sum + factor * vector[i]!, 0));

function oklabOf(linear: number[]): number[] {
  const cones = times(
    [
      [0.4122, 0.5363, 0.0514],
      [0.2119, 0.6807, 0.1074],
      [0.0883, 0.2817, 0.63],
    ],
    linear,
  );
  return times(
    [
      [0.2105, 0.7936, -0.0041],
      [1.978, -2.4286, 0.4506],
      [0.0259, 0.7828, -0.8087],
    ],
    cones.map(Math.cbrt),
  );
}

test('white initials have a contrast of 4.5:1 on every colour', () => {
  expect(faces).toHaveLength(MEMBER_COLOURS);
  for (const luminance of times(faces, [0.2126, 0.7152, 0.0722]))
    expect(1.05 / (luminance + 0.05)).toBeGreaterThan(4.5);
});

test('any two colours are at least 0.07 apart in Oklab', () => {
  const colours = faces.map(oklabOf);
  const distances = colours.flatMap((a, i) =>
    colours.slice(0, i).map((b) => Math.hypot(...a.map((value, axis) => value - b[axis]!))),
  );
  expect(Math.min(...distances)).toBeGreaterThan(0.07);
});
