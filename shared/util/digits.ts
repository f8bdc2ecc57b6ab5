/** Decimal digits of other scripts, which Unicode's normalisation leaves as they are. */

const DIGIT = /\p{Nd}/u;
const OTHER_DIGITS = /[^\P{Nd}0-9]/gu;

/** Writes every decimal digit as an ASCII digit. */
export function asciiDigits(text: string): string {
  return text.replaceAll(OTHER_DIGITS, (digit) => {
    // Unicode encodes digits in runs of ten that begin with zero. Some runs adjoin.
    const code = digit.codePointAt(0) ?? 0;
    let first = code;
    while (DIGIT.test(String.fromCodePoint(first - 1))) first -= 1;
    return String((code - first) % 10);
  });
}
