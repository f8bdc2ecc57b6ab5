/** Tests that a fast typist gets the emoji that matches the query. */
import { expect, test } from 'vitest';
import { bestEmojiMatch } from './best-match.ts';

const all = [
  { emoji: '😀', label: 'grinning face', tags: ['happy'], category: 0 },
  { emoji: '🚤', label: 'speedboat', tags: ['sailboat race'], category: 5 },
  { emoji: '⛵', label: 'sailboat', tags: ['yacht'], category: 5 },
];

test.each([
  ['', '😀', '😀'],
  ['happy', '😀', '😀'],
  ['Sailboat ', '😀', '⛵'],
  ['sailboat', '🚤', '🚤'],
  ['zebra', '😀', null],
])('query “%s” while %s is still highlighted', (query, chosen, meant) => {
  expect(bestEmojiMatch(query, chosen, all)).toBe(meant);
});
