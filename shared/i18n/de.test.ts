/** Style rules that every German text must follow and that a translator easily overlooks. */
import { callPanel } from './de/call-panel.ts';
import { german } from './de.ts';
import { expect, test } from 'vitest';

/** All strings in a subtree of the catalogue; for a function, its source text. */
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
  expect(textsIn([german, callPanel]).filter((text) => fault.test(text))).toEqual([]);
});
