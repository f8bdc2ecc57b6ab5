/**
 * Regular expression fragments (flag `u`) for the boundaries of mentions, references, delimiters and URLs, also in
 * scripts without spaces. Pure.
 */

/** Scripts that put no spaces between words. */
export const SPACELESS_SCRIPTS = String.raw`\p{scx=Han}\p{scx=Hira}\p{scx=Kana}\p{scx=Thai}\p{scx=Laoo}\p{scx=Khmr}\p{scx=Mymr}`;

/** Adds Hangul: Korean has spaces, but attaches particles directly to names and numbers. */
export const SPACELESS_OR_HANGUL = String.raw`${SPACELESS_SCRIPTS}\p{scx=Hang}`;

/** Full-width punctuation, which no space follows. */
export const CJK_PUNCTUATION = String.raw`、。，．：；！？「」『』【】《》〈〉（）`;

/** The full-width and small at signs, which Chinese, Japanese and Korean input methods enter for `@`. */
export const WIDE_AT_SIGNS = '＠﹫';

/** A letter or digit of a script that separates words with spaces. */
const IN_WORD = String.raw`(?![${SPACELESS_OR_HANGUL}])[\p{L}\p{N}]`;

/**
 * Lookbehind for an `@` or `#` that starts a reference: not after a Latin, Greek or Cyrillic letter, and not inside a
 * URL. ada@example.org and example.org/@ada are not mentions.
 */
export const REFERENCE_START = String.raw`(?<![\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}\p{N}@#&]|\.[^\s@]{0,80}/)`;

/**
 * Lookahead for the end of a token whose last character is `last`: no combining mark follows and the word does not
 * continue.
 */
export function wordEndAfter(last: string): string {
  const isSpaceless = new RegExp(`[${SPACELESS_OR_HANGUL}]$`, 'u').test(last);
  return isSpaceless ? String.raw`(?!\p{M})` : String.raw`(?!\p{M}|${IN_WORD})`;
}

/** What may be an emoji's name, such as `:+1:`. The middle of `1:100:5` is none. */
export const SHORTCODE = String.raw`(?<![a-zA-Z\d]):[\w+-]{1,60}:(?![a-zA-Z\d])`;
