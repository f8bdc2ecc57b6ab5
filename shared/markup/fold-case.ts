/**
 * Case and diacritic folding, for comparing names and words; the result is never displayed. Marks that distinguish
 * words are kept: パパ is not ハハ. Pure.
 */
import { asciiDigits } from '../util/digits.ts';

/** Accents of Latin, Greek and Cyrillic letters, and the points of Hebrew and Arabic, which most texts leave out. */
const OPTIONAL_MARKS =
  /[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u064b-\u065f\u0670\u0640]/gu;

/** Invisible characters, such as soft hyphens and bidi controls. */
const INVISIBLE = /[\p{Cf}\ufe0e\ufe0f]/gu;

/** Letters that Unicode does not decompose: with a stroke, ligatures, and those that Arabic, Persian and Urdu keyboards encode differently. */
const LETTER_FOLDS: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  þ: 'th',
  ħ: 'h',
  ŧ: 't',
  ı: 'i',
  ς: 'σ',
  ґ: 'г',
  // Keheh is kaf; Farsi yeh and alef maksura are yeh; teh marbuta, heh goal and ae are heh; alef wasla is alef.
  '\u06a9': '\u0643',
  '\u06cc': '\u064a',
  '\u0649': '\u064a',
  '\u0629': '\u0647',
  '\u06c1': '\u0647',
  '\u06d5': '\u0647',
  '\u0671': '\u0627',
};
const UNDECOMPOSED_LETTER = new RegExp(`[${Object.keys(LETTER_FOLDS).join('')}]`, 'gu');

/** Folds character by character: folding a concatenation equals concatenating the folded parts. */
export function foldCaseAndDiacritics(text: string): string {
  if (/^[\n -~]*$/.test(text)) return text.toLowerCase();
  return asciiDigits(text)
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(OPTIONAL_MARKS, '')
    .replaceAll(INVISIBLE, '')
    .replaceAll(UNDECOMPOSED_LETTER, (letter) => LETTER_FOLDS[letter] ?? letter)
    .normalize('NFC');
}
