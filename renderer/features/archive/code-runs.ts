/** Finds the code in an archived text, which has it between backticks. Pure. */

export interface TextRun {
  readonly kind: 'plain' | 'code' | 'code-block';
  readonly text: string;
}

/**
 * A block between two fence lines, which a folded text may leave unclosed; or code within a line. A backtick that touches a word is
 * an apostrophe.
 */
const CODE =
  /(?:\n|(?<![^\n]))(?<fence>`{3,})\n(?<block>[^]*?)(?:\n\k<fence>(?:\n|$)|$)|(?<![\p{L}\p{N}`])(?<ticks>```|`)(?<code>[^`\n]+)\k<ticks>(?![\p{L}\p{N}`])/gu;

/** A block takes the line breaks around it. */
export function splitAtCode(text: string): readonly TextRun[] {
  const runs: TextRun[] = [];
  let at = 0;
  for (const { 0: found, groups, index } of text.matchAll(CODE)) {
    const { block, code = '' } = groups ?? {};
    runs.push(
      { kind: 'plain', text: text.slice(at, index) },
      block === undefined ? { kind: 'code', text: code } : { kind: 'code-block', text: block },
    );
    at = index + found.length;
  }
  return [...runs, { kind: 'plain', text: text.slice(at) } as const].filter(
    (run) => run.text !== '',
  );
}
