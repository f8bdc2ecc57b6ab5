/** Truncation respects grapheme clusters in every script. */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { truncateToBytes, truncateToLength } from './truncate.ts';
import { expect, test } from 'vitest';

const LETTERS = [
  ['Latin', 'a'],
  ['an accent of its own', 'e\u0301'],
  ['Arabic with a vowel sign', 'بِ'],
  ['Hebrew with points', 'שָׁ'],
  ['Hindi', 'नि'],
  ['Thai', 'ที่'],
  ['Chinese beyond the first plane', '𠮷'],
  ['Japanese with its mark apart', 'は\u309a'],
  ['Korean in parts', '한'.normalize('NFD')],
  ['an emoji', '🎉'],
  ['a flag', '🇩🇰'],
  ['a family', '👨‍👩‍👧‍👦'],
  ['a skin colour', '👍🏽'],
] as const;

test.each(LETTERS)('%s is never cut in half', (_, letter) => {
  const text = letter.repeat(9);
  for (let room = 0; room <= text.length; room += 1) {
    const whole = Math.floor(room / letter.length);
    expect(truncateToLength(text, room)).toBe(letter.repeat(whole));
  }
  const bytes = encodeUtf8(letter).length;
  for (let room = 0; room <= 9 * bytes; room += 1) {
    expect(truncateToBytes(text, room)).toBe(letter.repeat(Math.floor(room / bytes)));
  }
});

test('a text within the limit is unchanged', () => {
  expect(truncateToLength('two\nlines ', 10)).toBe('two\nlines ');
  expect(truncateToBytes('für', 4)).toBe('für');
});
