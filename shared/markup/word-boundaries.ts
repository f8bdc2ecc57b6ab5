/**
 * Where names, numbers, marks and addresses begin and end in a text, also in languages that put no blanks between words.
 * Parts of regular expressions with the flag `u`. Pure.
 */

/** Letters of languages that put no blanks between words. */
export const SPACELESS = String.raw`\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{scx=Thai}\p{scx=Laoo}\p{scx=Khmr}\p{scx=Mymr}`;

/** These, and those of Korean, which has blanks, but puts its endings right behind names and numbers. */
export const BLANKLESS = String.raw`${SPACELESS}\p{scx=Hang}`;

/** Signs that end a sentence or a part of one in these languages, without a blank behind them. */
export const BLANKLESS_STOPS = String.raw`、。，．：；！？「」『』【】《》〈〉（）`;

/** A letter or digit of a word that has blanks around it. */
const IN_WORD = String.raw`(?![${BLANKLESS}])[\p{L}\p{N}]`;

/**
 * Where an `@` or a `#` begins something. Letters of the alphabets that addresses are written in don't stand before it, and
 * no address does: ada@example.org and example.org/@ada name nobody here.
 */
export const BEGINNING = String.raw`(?<![\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}\p{N}@#&]|\.[^\s@]{0,80}/)`;

/** Where something ends whose last letter this is: no accent belongs to it, and no word goes on. */
export function endBehind(last: string): string {
  const isBlankless = new RegExp(`[${BLANKLESS}]$`, 'u').test(last);
  return isBlankless ? String.raw`(?!\p{M})` : String.raw`(?!\p{M}|${IN_WORD})`;
}
