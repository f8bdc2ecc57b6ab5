/** Small things that every German text has to keep to; whoever writes one thinks of its meaning. */
import { expect, test } from 'vitest';
import { german } from './de.ts';

/** All texts below a part of the catalogue; of a function, what it is written with. */
function textsIn(part: unknown): readonly string[] {
  if (typeof part !== 'object' || part === null) return [String(part)];
  return Object.values(part).flatMap(textsIn);
}

test.each([
  ['keys have the names of German keyboards', /Escape|Ctrl|Shift\+|Backspace/],
  [
    'a sentence that goes on has one sign for that, apart from its last word',
    /\.\.\.(?!\p{L})|\p{L}…/u,
  ],
  [
    'nobody is addressed formally',
    /\b(?:Ihnen|Ihrem|Ihres)\b|\b(?:[Kk]önnen|[Mm]öchten|[Hh]aben) Sie\b/,
  ],
])('%s', (_, fault) => {
  expect(textsIn(german).filter((text) => fault.test(text))).toEqual([]);
});
