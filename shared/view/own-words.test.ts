import { expect, test } from 'vitest';
import { hasOwnWord, parseOwnWords } from './own-words.ts';

test.each([
  ['pizza', 'Who wants PIZZA?', true],
  ['pizza', 'To the pizzaria', false],
  [' cake ;; Pizza , ', '*pizza*', true],
  ['Müller', 'Ask Muller.', true],
  ['build failed', 'The build\nfailed again', true],
  ['build failed', 'The build has failed', false],
  ['会议，报告', '明天的报告写好了', true],
  ['C++, .NET', 'Vitamin C, net', false],
  ['C++', 'In c++?', true],
  ['"pizza"', 'pizza', true],
  [', ?, ', 'anything?', false],
  ['pizza', 'It is ||pizza||', false],
])('the words “%s” are in “%s”: %s', (typed, text, expected) => {
  expect(hasOwnWord(text, parseOwnWords(typed))).toBe(expected);
});
