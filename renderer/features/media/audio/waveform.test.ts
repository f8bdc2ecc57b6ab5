/** Tests that each waveform bar is the peak level of its segment. */
import { expect, test } from 'vitest';
import { waveformBarsOf } from './waveform.ts';

test.each([
  ['longer than the picture', [0.1, 0.4, 0, 0.2, 0.8, 0.2], [0.5, 0.25, 1]],
  ['shorter than the picture', [0.5, 0.25], [1, 1, 0.5]],
  ['nearly silent', [0.0125, 0, 0.025], [0.25, 0, 0.5]],
  ['empty', [], [0, 0, 0]],
])('bars of a recording that is %s', (_what, levels, bars) => {
  expect(waveformBarsOf(levels, 3)).toEqual(bars);
});
