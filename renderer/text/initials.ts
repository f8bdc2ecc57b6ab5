/** Initials for the avatar of a member or a group. */
import { graphemesOf } from '../../shared/markup/truncate.ts';

/** Parts in brackets at the end, such as a namesake's number. Right-to-left keyboards may swap the two brackets. */
const BRACKETED_END = /(?:\s*[\p{Ps}\p{Pe}][^\p{Ps}\p{Pe}]*[\p{Ps}\p{Pe}])+$/u;
const LEADING_PUNCTUATION = /^\p{P}+(?=\p{L})/u;

/** The first grapheme of the first and the last word, ignoring a trailing part in brackets. */
export function initialsOf(name: string, maxLetters: number): string {
  const plain = name.replaceAll(/\p{Bidi_Control}/gu, '');
  const whole = plain.replace(BRACKETED_END, '') || plain;
  const spaced = wordsIn(whole, /\s+/u);
  const words = spaced.length > 1 ? spaced : wordsIn(whole, /[\s_.・·-]+/u);
  const outer = words.filter((_, index) => index === 0 || index === words.length - 1);
  const letters = outer
    .slice(0, maxLetters)
    .map((word) => firstCharacter(word.replace(LEADING_PUNCTUATION, '')));
  // Arabic letters would join into a word.
  return letters.join(/\p{sc=Arab}/u.test(letters[0] ?? '') ? '\u200c' : '').toLocaleUpperCase();
}

function wordsIn(text: string, separator: RegExp): readonly string[] {
  return text.split(separator).filter((word) => word !== '');
}

function firstCharacter(word: string): string {
  // No grapheme continues with a character below the combining marks, and `Intl.Segmenter` is slow to create.
  if (/^[ -\u02ff](?:[ -\u02ff]|$)/.test(word)) return word.charAt(0);
  for (const { segment } of graphemesOf(word)) return segment;
  return '';
}
