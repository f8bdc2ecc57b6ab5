/** Finds the parts of a typed text that mean exactly their characters: code, formulas and URLs. Pure. */
import { BLOCK_CANDIDATE, INLINE_CANDIDATE, isBlockFormula, isInlineFormula } from './formulas.ts';

const LITERAL = [
  // A code block, closed or not.
  String.raw`^(?:> ?)* {0,3}(?<fence>\x60{3,})[^\x60\n]*$[^]*?(?:^(?:> ?)* {0,3}\k<fence>\x60* *$|(?![^]))`,
  `(?<block>${BLOCK_CANDIDATE})`,
  `(?<inline>${INLINE_CANDIDATE})`,
  String.raw`(?<!\x60)(?<ticks>\x60+)(?!\x60)[^\n]*?(?<!\x60)\k<ticks>(?!\x60)`,
  String.raw`https?://\S+`,
].join('|');

/** Returns a function like `replaceAll` for this pattern, which skips the literal parts. The pattern has the flags `m` and `u`, and matches no empty text. */
export function replacerOutsideLiterals(
  pattern: string,
): (text: string, replace: (found: string, at: number) => string) => string {
  const tokens = new RegExp(`${LITERAL}|(?<found>${pattern})`, 'gmu');
  return (text, replace) => {
    let [replaced, at] = ['', 0];
    tokens.lastIndex = 0;
    for (let match; (match = tokens.exec(text)) !== null;) {
      const { block, found, inline } = match.groups ?? {};
      const isNoFormula =
        (block !== undefined && !isBlockFormula(block)) ||
        (inline !== undefined && !isInlineFormula(text, match.index, tokens.lastIndex));
      if (isNoFormula) tokens.lastIndex = match.index + 1;
      if (found === undefined) continue;
      replaced += text.slice(at, match.index) + replace(found, match.index);
      at = tokens.lastIndex;
    }
    return replaced + text.slice(at);
  };
}
