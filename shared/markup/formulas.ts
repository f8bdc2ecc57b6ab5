/**
 * Regular expression fragments (flag `u`) for TeX between dollar signs. They follow Pandoc: no space inside either sign, and no digit
 * after the closing one, so `$5 and $10` is text. Word boundaries also keep `US$5`, `$HOME/$USER` and URLs. Pure.
 */

/** A longer formula is shown as typed. UTF-16 units. */
export const FORMULA_LENGTH_MAX = 2_000;

/** TeX up to the next dollar sign, which keeps matching linear. It holds no code span and no spoiler. */
const TEX = String.raw`(?:\\[^\n\u2063]|[^\\$\x60\n\u2063])`;

/** `$x$` or `$$x$$` within a line. */
export const INLINE_FORMULA = String.raw`(?<![\w\\$/=?&])(?<dollars>\$\$?)(?!\s)${TEX}{1,${FORMULA_LENGTH_MAX}}(?<!\s)\k<dollars>(?![\w$\{\(])`;

/** `$$` … `$$` on lines of its own. It may hold spaces and line breaks anywhere. */
export const BLOCK_FORMULA = String.raw`^ *\$\$(?!\s*\$)(?:${TEX}|\\?\n){1,${FORMULA_LENGTH_MAX}}\$\$ *$`;

/** The TeX in a formula's source, and whether it is set on a line of its own. */
export function texOf(source: string): { readonly tex: string; readonly isDisplay: boolean } {
  const isDisplay = source.startsWith('$$');
  return { tex: isDisplay ? source.slice(2, -2) : source.slice(1, -1), isDisplay };
}
