/** Tests of one-line message previews. */
import { expect, test } from 'vitest';
import { messagePreviewOf, previewParts } from './preview.ts';

test.each([
  ['> Meet at the **station**.\n> _Half_ past two', 'Meet at the station. _Half_ past two'],
  ['> Who drives?\nI do', 'I do'],
  ['1. bread\n2. `milk`', '1. bread 2. milk'],
  ['```js\nlet a;\n```', 'let a;'],
  ['2 * 3 * 4 > 5', '2 * 3 * 4 > 5'],
  [`${'a'.repeat(299)}🎉`, 'a'.repeat(299)],
])('%j', (text, line) => {
  expect(messagePreviewOf(text)).toBe(line);
});

test.each([
  ['`npm test` נכשל.', ['npm test', ' נכשל.']],
  ['ראו https://a.example/x?y=1 (#12)', ['ראו ', 'https://a.example/x?y=1', ' (', '#12', ')']],
  ['@Ben, מתי?', ['@Ben', ', מתי?']],
  ['מתי?', ['מתי?']],
])('%j has its code, URLs and mentions in separate segments', (text, parts) => {
  expect(previewParts(text).map((part) => part.text)).toEqual(parts);
});
