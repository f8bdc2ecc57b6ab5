/**
 * Case and diacritic folding, for comparing names and words; the result is never displayed. Marks that distinguish
 * words are kept: パパ is not ハハ. Pure.
 */

/** Accents of Latin, Greek and Cyrillic letters, and the points of Hebrew and Arabic, which most texts leave out. */
const OPTIONAL_MARKS =
  /[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u064b-\u065f\u0670\u0640]/gu;

/** Invisible characters, such as soft hyphens and bidi controls. */
const INVISIBLE = /[\p{Cf}\ufe0e\ufe0f]/gu;

/** Letters with a stroke, and ligatures, which Unicode does not decompose. */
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
};
const UNDECOMPOSED_LETTER = new RegExp(`[${Object.keys(LETTER_FOLDS).join('')}]`, 'gu');

/** Folds character by character: folding a concatenation equals concatenating the folded parts. */
export function foldCaseAndDiacritics(text: string): string {
  if (/^[\n -~]*$/.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(OPTIONAL_MARKS, '')
    .replaceAll(INVISIBLE, '')
    .replaceAll(UNDECOMPOSED_LETTER, (letter) => LETTER_FOLDS[letter] ?? letter)
    .normalize('NFC');
}
