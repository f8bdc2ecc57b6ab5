/** Initials for the avatar of a member or a group. */
import { graphemesOf } from '../../shared/markup/truncate.ts';

/** The first grapheme of the first and the last word, ignoring a trailing part in brackets. */
export function initialsOf(name: string, maxLetters: number): string {
  const whole = name.replace(/ \([^()]*\)$/, '');
  const spaced = wordsIn(whole, /[\s\u2068\u2069]+/u);
  const words = spaced.length > 1 ? spaced : wordsIn(whole, /[\s_.\u2068\u2069-]+/u);
  const outer = words.filter((_, index) => index === 0 || index === words.length - 1);
  return outer.slice(0, maxLetters).map(firstCharacter).join('').toLocaleUpperCase();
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
