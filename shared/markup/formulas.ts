/**
 * Decides which spans of a message are TeX. A dollar sign also marks prices and shell variables, and `\(` a group in a regular expression,
 * so a span counts only if its neighbours and its content both fit. In doubt it is text. Pure.
 */

/** A longer formula is shown as typed. UTF-16 units. */
export const FORMULA_LENGTH_MAX = 2_000;

/** TeX up to the next delimiter, which keeps matching linear. It holds no code span and no spoiler. */
const TEX = String.raw`(?:\\[^\n\u2063\(\)\[\]]|[^\\$\x60\n\u2063])`;
const IN_LINE = `${TEX}{1,${FORMULA_LENGTH_MAX}}`;
const ON_LINES = String.raw`(?:${TEX}|\\?\n){1,${FORMULA_LENGTH_MAX}}`;

/** A fragment of a regular expression (flag `u`): `$x$`, `$$x$$`, `\(x\)` or `\[x\]` within a line. {@link isInlineFormula} judges a match. */
export const INLINE_CANDIDATE = String.raw`(?<![\\$])(?:(?<dollars>\$\$?)(?!\s)${IN_LINE}(?<!\s)\k<dollars>(?!\$)|\\\(${IN_LINE}\\\)|\\\[${IN_LINE}\\\])`;

/** Likewise `$$` … `$$` or `\[` … `\]` on lines of its own, with spaces and line breaks anywhere. {@link isBlockFormula} judges a match. */
export const BLOCK_CANDIDATE = String.raw`^ *(?:\$\$(?!\s*\$)${ON_LINES}\$\$|\\\[${ON_LINES}\\\]) *$`;

const CANDIDATE_AT = new RegExp(INLINE_CANDIDATE, 'uy');

/** One letter is no evidence: `\n` and `\t` are common in shell lines. */
const COMMAND = /\\[a-zA-Z]{2}/;
const RELATION_OR_SCRIPT = /[=<>≤≥≠≈^_]/;

/** `CO$_2$`, `$^{14}$C` */
const BARE_SCRIPTS = /^(?:[_^](?:[a-z\d+-]|\{[^{}]+\}))+$/i;
/** `$n$th`, and German `$n$te` */
const ORDINAL_SUFFIX = /^(?:th|te[mnrs]?)\b/;

const NUMBER = String.raw`\d+(?:[.,]\d+)*`;

/** In a span without a command, each of these is a sign of prose, a price or a shell line. */
const DOUBTS = [
  // It begins or ends in the middle of something: `($): 400 ($)`, `$a/$?`. A sign may end a superscript.
  /^[)\]},.;:!*/%'#&]|(?<!\^)[([{,;:/=+*<>^_#&–-]$/,
  // Signs of prose and shells, an escape like `\n`, and an apostrophe that is no prime.
  /["“”;?@€£¥]|\\(?![%{}|,])|(?<![\p{L}\d)}'])'/u,
  // Letters that are not Latin or Greek variables.
  /(?![a-zA-Z\p{sc=Greek}\p{sc=Common}])\p{L}/u,
  // Typesetting would drop the space in `10 for`, `kids, adults` or `5 a 10`.
  /\p{L}{2}[,.:]?\s+\p{L}{2}|[\p{L}\d]\s+(?:\d|\p{L}{2})|\p{L}{2}\s+\p{L}/u,
  // A shell's expansion, `${a} 5$` or `$(pwd) 5$`, and an underscore that starts no subscript.
  /^(?:\{\w+\}|\([a-z]{2,}\))\s|\s_|_\s/,
  // A sum of prices with a unit or a word: `$10/mo = 120$`, `$5 + tax = 6$`.
  new RegExp(String.raw`^(?=.*\d$)${NUMBER}(?:/\p{L}{2}|\s.*\s\p{L}{3,}\s)`, 'u'),
  // A range of thousands, or an exchange rate: `$5k-10k$`, `$1 = 1.35$`.
  new RegExp(String.raw`^${NUMBER}\s*(?:[=≈]|[=-]>)\s*${NUMBER}$`),
  new RegExp(String.raw`^${NUMBER}[kKM]?\s*[-–/]\s*${NUMBER}[kKM]$`),
];

/** These count unless the span has a relation or a script. */
const DOUBTS_IN_A_TERM = [
  // Only amounts: `$20-30$`, `$5 + 2$`.
  new RegExp(String.raw`^(?!${NUMBER}$)\d[^\p{L}]*\d$`, 'u'),
  // A list of them: `$5/h, 7$`.
  /^\d.*, \d/,
  // A word: `$name$`, `$10/day-15$`.
  /\p{L}{4}|^\d.*\p{L}{3}/u,
];

/** The TeX in a formula's source, and whether it is set on a line of its own. */
export function texOf(source: string): { readonly tex: string; readonly isDisplay: boolean } {
  const isDisplay = source.startsWith('$$') || source.startsWith('\\[');
  const width = isDisplay || source.startsWith('\\') ? 2 : 1;
  return { tex: source.slice(width, -width), isDisplay };
}

/** Judges the match of {@link INLINE_CANDIDATE} from `start` to `end`. */
export function isInlineFormula(text: string, start: number, end: number): boolean {
  const source = text.slice(start, end);
  const tex = texOf(source).tex.trim();
  if (COMMAND.test(tex)) return !hasProse(tex) && !/"\s|\s"/.test(withoutGroups(tex));
  const [before, after] = [text.charAt(start - 1), text.slice(end, end + 4)];
  // In a URL, a path or an assignment.
  if (/[/=?&]/.test(before)) return false;
  if (/\w/.test(before) || /^[\w{(]/.test(after)) {
    const isOrdinal = !/\w/.test(before) && /^[a-z]$/i.test(tex) && ORDINAL_SUFFIX.test(after);
    return isOrdinal || BARE_SCRIPTS.test(tex);
  }
  const isInPattern = /["'^.]/.test(before) || /^(?:[\\/+]|\*(?!\*))/.test(after);
  if (source.startsWith('\\') && isInPattern) return false;
  // Markdown's escaped `[1]`.
  if (source.startsWith('\\[') && !RELATION_OR_SCRIPT.test(tex)) return false;
  return isPlainMath(tex);
}

/** Judges a match of {@link BLOCK_CANDIDATE}. */
export function isBlockFormula(lines: string): boolean {
  const source = lines.trim();
  const tex = texOf(source).tex.trim();
  if (tex === '' || hasProse(tex)) return false;
  const isEscapedBracket = source.startsWith('\\') && /^\\\[[\w ]*\\\]$/.test(source);
  return !isEscapedBracket;
}

/** Where the inline formula ends that begins at `start`; null if none does. */
export function formulaEndAt(text: string, start: number): number | null {
  CANDIDATE_AT.lastIndex = start;
  if (!CANDIDATE_AT.test(text)) return null;
  const end = CANDIDATE_AT.lastIndex;
  return isInlineFormula(text, start, end) ? end : null;
}

/** Replaces each inline formula of a line. */
export function replaceFormulas(line: string, replace: (source: string) => string): string {
  let [replaced, at] = ['', 0];
  for (const { index } of line.matchAll(/\$|\\[([]/g)) {
    const end = index < at ? null : formulaEndAt(line, index);
    if (end === null) continue;
    replaced += line.slice(at, index) + replace(line.slice(index, end));
    at = end;
  }
  return replaced + line.slice(at);
}

function isPlainMath(tex: string): boolean {
  if (tex === '' || !isBalanced(tex) || DOUBTS.some((doubt) => doubt.test(tex))) return false;
  return RELATION_OR_SCRIPT.test(tex) || !DOUBTS_IN_A_TERM.some((doubt) => doubt.test(tex));
}

/** Any bracket closes any other, as in `[0, 1)`. A bar at either end needs a partner. */
function isBalanced(tex: string): boolean {
  let depth = 0;
  for (const [bracket] of tex.matchAll(/[()[\]{}]/g))
    if ((depth += '([{'.includes(bracket) ? 1 : -1) < 0) return false;
  return depth === 0 && (!/^\||\|$/.test(tex) || tex.split('|').length % 2 === 1);
}

/** Two words in a row outside of braces, which typesetting would run together. */
function hasProse(tex: string): boolean {
  return /\p{L}{3},? +\p{L}{3}/u.test(withoutGroups(tex).replaceAll(/\\[a-zA-Z]+/g, '\\'));
}

function withoutGroups(tex: string): string {
  let depth = 0;
  return tex.replaceAll(/\\[^]|[{}]|[^\\{}]+/g, (part) => {
    if (part === '}') depth -= 1;
    const kept = depth > 0 ? '' : part;
    if (part === '{') depth += 1;
    return kept;
  });
}
