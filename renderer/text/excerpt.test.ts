/** Tests of search result snippets. */
import { expect, test } from 'vitest';
import { excerptOf } from './excerpt.ts';

test('a short text is shown whole, with its matches marked', () => {
  expect(excerptOf('The café at the lake', [[4, 8]])).toEqual([
    { text: 'The ', isMarked: false },
    { text: 'café', isMarked: true },
    { text: ' at the lake', isMarked: false },
  ]);
});

test('a long text is trimmed before the first match', () => {
  const text = `${'long '.repeat(100)}lake ${'after '.repeat(100)}`;
  const [dots, before, mark, after] = excerptOf(text, [
    [500, 504],
    [1000, 1005],
  ]);
  expect([dots?.text, before?.text, mark?.text]).toEqual(['… ', 'long '.repeat(7), 'lake']);
  expect(after?.text).toMatch(/^ after after/);
  // Within one very long word, the snippet starts at the match.
  expect(excerptOf('x'.repeat(900), [[600, 601]])[1]).toEqual({ text: 'x', isMarked: true });
});
