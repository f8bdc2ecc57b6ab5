/**
 * Letters as everybody can type them: without upper case, and without the marks that people leave out. It is for comparing
 * names and words; nobody is shown the result. Marks that make another word of it stay: パパ is not ハハ. Pure.
 */

/** Accents of Latin, Greek and Cyrillic letters, and the points of Hebrew and Arabic, which most texts leave out. */
const LEFT_OUT =
  /[\u0300-\u036f\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u064b-\u065f\u0670\u0640]/gu;

/** What nobody sees: soft hyphens, and signs for the direction of writing. */
const UNSEEN = /[\p{Cf}\ufe0e\ufe0f]/gu;

/** Letters that Unicode takes for whole ones, though they are written with a stroke, or as two. */
const WHOLE: Readonly<Record<string, string>> = {
  ...{ ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', ł: 'l', đ: 'd', ð: 'd', þ: 'th', ħ: 'h', ŧ: 't', ı: 'i' },
  ...{ ς: 'σ', ґ: 'г' },
};
const WHOLES = new RegExp(`[${Object.keys(WHOLE).join('')}]`, 'gu');

/** The same for texts that differ in such things alone. What a text becomes is what its letters become, one after the other. */
export function plainLetters(text: string): string {
  if (/^[\n -~]*$/.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(LEFT_OUT, '')
    .replaceAll(UNSEEN, '')
    .replaceAll(WHOLES, (letter) => WHOLE[letter] ?? letter)
    .normalize('NFC');
}
