/**
 * markdown-it, configured for chat messages. Its parsing of emphasis, quotes, code and URLs is well tested and bounded
 * on hostile input. Most rules are disabled because they drop typed characters. Paragraphs keep their whitespace,
 * delimiters count only at word boundaries, and a link's label cannot pose as a URL.
 */
import { TEXT_BYTES_MAX } from '../model.ts';
import { BLOCK_CANDIDATE, formulaEndAt, isBlockFormula } from './formulas.ts';
import { headingLevelAt, TASK } from './headings.ts';
import {
  cellCountOf,
  CELL_ESCAPE,
  TABLE_CELLS_MAX,
  TABLE_COLUMNS_MAX,
  TABLE_ROWS_MAX,
  withFormulaBarsEscaped,
} from './tables.ts';
import { SPACELESS_OR_HANGUL, CJK_PUNCTUATION } from './word-boundaries.ts';
import MarkdownIt from 'markdown-it';
import type { StateBlock } from 'markdown-it';

/** Deepest nesting of quotes; what goes deeper is shown as typed. */
const QUOTES_MAX = 6;

/** Formulas per message; further ones are shown as typed. */
const FORMULAS_MAX = 100;

const FORMULA_ON_LINES = new RegExp(BLOCK_CANDIDATE, 'u');

/** markdown-it's `env`, which all parts of one message share. */
export type ParseEnv = {
  /** What is left of the message's limits. */
  readonly budget: { cells: number; formulas: number };
  readonly isInCell?: true;
};

export function newParseEnv(): ParseEnv {
  return { budget: { cells: TABLE_CELLS_MAX, formulas: FORMULAS_MAX } };
}

/** A quote needs a space after its marker, so >:( is not one. */
const QUOTE = /^>+(?:\s|$)/;

/** Only backticks make a fence; a row of tildes is decoration. */
const FENCE = /^ {0,3}`{3,}[^`]*$/;

/** A list marker (bullet or number) followed by content. */
const ITEM = /^[ \t]*(?:[-*+•]|\d{1,9}[.)])[ \t]+(?=\S)/;

/** A delimiter may open after a space, quotation mark or bracket, but not before characters common in glob patterns. */
const OPENING = /(?<=^|[\s("'“‘«—–*_~])(?:\*+(?!\*)|_(?!_)|~+(?!~))(?![\s.,;:!?)\]}>"'”’»…/\\]|$)/y;

/** A delimiter may close before a space or some punctuation. The set is small so that parsing stays linear. */
const CLOSING =
  /(?<=[^\s([{<])(?:\*+(?!\*)|_(?!_)|~+(?!~))(?=[.,;:!?)\]}>"'”’»…*_~]{0,9}(?:\s|$))/y;

/** Delimiter rules for scripts without spaces. Only double delimiters count there: 宽*高*深 is a multiplication. */
const SPACELESS_PUNCTUATION = `${CJK_PUNCTUATION}・…`;
const DOUBLE = String.raw`(?:\*{2}(?!\*)|~~(?!~))`;
const OPENING_INSIDE = new RegExp(
  String.raw`(?<=[${SPACELESS_OR_HANGUL}${SPACELESS_PUNCTUATION}])${DOUBLE}(?![\s.,;:!?)\]}>"'”’»]|$)`,
  'uy',
);
const CLOSING_INSIDE = new RegExp(
  String.raw`(?<=[^\s([{<])${DOUBLE}(?=[${SPACELESS_OR_HANGUL}${SPACELESS_PUNCTUATION}])`,
  'uy',
);

/**
 * `[label](url)`. The label may not contain a dot, colon, slash or at sign, so it cannot pose as a URL. The URL is
 * literal: no title, escapes or entities.
 */
const LABELLED_LINK =
  /\[(?=[^[\]]*[\p{L}\p{Nd}])[\p{L}\p{M}\p{Nd} ,!?'’"“”&+–-]+\]\((?:[^\s()<>"\\&]|&(?!#?\w+;)|\([^\s()<>"\\&]*\))+\)/uy;

/** The prefix of a URL without a scheme. */
const BARE_URL_PREFIX = 'www.';

/** An invite link after its scheme: any URL characters, ending in a letter, digit or dash. */
const INVITATION = /\/\/join\/?\?[\w.~!*'()%:&=+,;$@/?-]*[\w-]/iy;

export const markdown = new MarkdownIt();
const { block, core, inline, linkify } = markdown;

// Only text with a URL prefix is linkified, at any length. It is shown and opened as typed.
linkify.set({ fuzzyEmail: false, fuzzyLink: false, urlAuth: true, maxLength: TEXT_BYTES_MAX });
linkify.add(BARE_URL_PREFIX, {
  validate: (text, at, { re }) => {
    const rest = re.get_relative_proto_validator();
    rest.lastIndex = at;
    const [found = ''] = rest.exec(text) ?? [];
    // In `www.bank.example@a.example` the part before the @ is userinfo, which misleads readers.
    return /^[^/?#]*@/.test(found) ? 0 : found.length;
  },
});
linkify.add('lockstep:', {
  validate: (text, at) => {
    INVITATION.lastIndex = at;
    return INVITATION.exec(text)?.[0].length ?? 0;
  },
});
markdown.normalizeLink = (url) => url;
markdown.validateLink = isOpenable;

// Not `normalize`, which replaces a character; not `linkify`, which misses an address after ~~ or _.
core.ruler.enableOnly(['block', 'inline']);

// Not `escape`, `entity`, `newline`: they drop backslashes, characters and spaces. Not `linkify`: it includes trailing
// delimiters in the URL. Not `html_inline`, `image`, `autolink`: they hide what was typed.
inline.ruler.enableOnly(['text', 'backticks', 'strikethrough', 'emphasis', 'link']);

/** The href for a typed URL. */
export function hrefOf(typed: string): string {
  return typed.toLowerCase().startsWith(BARE_URL_PREFIX) ? `https://${typed}` : typed;
}

/** Whether a URL may be rendered as a link. The main process checks again before opening it. */
export function isOpenable(url: string): boolean {
  // Invisible and bidi control characters could disguise the URL.
  return (
    /^(?:https?:\/\/[^\s/]|mailto:[^\s]|lockstep:\/\/join\/?\?)/i.test(url) &&
    !/[\p{Cc}\p{Cf}]/u.test(url)
  );
}

/** Treats a `[` as plain text unless it begins a `LABELLED_LINK`. */
inline.ruler.before('link', 'bracket', (state, silent) => {
  if (state.src.charAt(state.pos) !== '[' || matchesAt(LABELLED_LINK, state.src, state.pos))
    return false;
  if (!silent) state.pending += '[';
  state.pos += 1;
  return true;
});

inline.ruler.before('backticks', 'cell-escape', (state, silent) => {
  const { pos, src } = state;
  if (src[pos] !== '\\' || (state.env as ParseEnv).isInCell !== true) return false;
  if (!matchesAt(CELL_ESCAPE, src, pos)) return false;
  if (!silent) state.pending += src.charAt(pos + 1);
  state.pos += 2;
  return true;
});

inline.ruler.before('backticks', 'formula', (state, silent) => {
  const { budget } = state.env as ParseEnv;
  const { pos, src } = state;
  const end = src[pos] === '$' || src[pos] === '\\' ? formulaEndAt(src, pos) : null;
  if (end === null) return false;
  state.pos = end;
  if (silent) return true;
  state.push(budget.formulas > 0 ? 'formula' : 'text', '', 0).content = src.slice(pos, end);
  budget.formulas = Math.max(0, budget.formulas - 1);
  return true;
});

/** The delimiter code of a single `~`, which must not pair with `~~`. */
const SINGLE_TILDE = -1;

inline.ruler.after('strikethrough', 'single-tilde', (state, silent) => {
  if (silent || state.src[state.pos] !== '~') return false;
  const { can_close: close, can_open: open } = state.scanDelims(state.pos, true);
  state.push('text', '', 0).content = '~';
  const token = state.tokens.length - 1;
  state.delimiters.push({ marker: SINGLE_TILDE, length: 0, token, end: -1, open, close });
  state.pos += 1;
  return true;
});

// A link's label has no tilde, so only the outermost delimiters count.
inline.ruler2.after('strikethrough', 'single-tilde', ({ delimiters, tokens }) => {
  const strike = (at: number, nesting: 1 | -1): void => {
    const token = tokens[delimiters[at]?.token ?? -1];
    if (token) Object.assign(token, { type: 's', tag: 's', nesting, markup: '~', content: '' });
  };
  for (const [at, { end, marker }] of delimiters.entries()) {
    if (marker !== SINGLE_TILDE || end === -1) continue;
    strike(at, 1);
    strike(end, -1);
  }
});

inline.State = class extends inline.State {
  /** 2*3*4, __init__.py and *.ts stay as typed. */
  override scanDelims(start: number) {
    const { length } = super.scanDelims(start, false);
    return {
      can_open: [OPENING, OPENING_INSIDE].some((pattern) => matchesAt(pattern, this.src, start)),
      can_close: [CLOSING, CLOSING_INSIDE].some((pattern) => matchesAt(pattern, this.src, start)),
      length,
    };
  }
};

block.State = class extends block.State {
  /** Empty lines are preserved. */
  override isEmpty(): boolean {
    return false;
  }
  override skipEmptyLines(from: number): number {
    return from;
  }
};

// Not `heading`: it takes comments too. Not `lheading`, `hr`, `reference`, `html_block`: their markers would be lost. Not `code` and
// `list`: they drop spaces and renumber. `table`, `fence` and `blockquote` are offered only the lines that qualify.
block.ruler.enableOnly(['table', 'fence', 'blockquote']);
const [table, fence, blockquote] = block.ruler.getRules('');
block.ruler.enableOnly(['paragraph']);
block.ruler.at('paragraph', (state, start, end) => {
  const kind = kindOf(state, start, end);
  if (kind === 'table') return pushTable(state, start, end);
  if (kind === 'formula') return pushFormula(state, start, end);
  if (kind === 'heading') return pushHeading(state, start);
  if (kind === 'task') return pushTask(state, start);
  if (kind === 'fence') return fence?.(state, start, end, false) === true;
  let until = start + 1;
  while (kind !== 'item' && until < end && kindOf(state, until, end) === kind) until += 1;
  // No lazy continuation: text directly below a quote is the reply.
  if (kind === 'blockquote') return blockquote?.(state, start, until, false) === true;
  const indent = ITEM.exec(lineOf(state, start))?.[0].length;
  state.push('paragraph_open', kind, 1).meta = { indent };
  for (; state.line < until; state.line += 1) {
    if (state.line > start) state.push('text', '', 0).content = '\n';
    pushInline(state, lineOf(state, state.line));
  }
  // Browsers render no empty line for a block's trailing newline.
  if (lineOf(state, until - 1) === '') state.push('text', '', 0).content = '\n';
  state.push('paragraph_close', kind, -1);
  return true;
});

type BlockKind = 'fence' | 'blockquote' | 'table' | 'formula' | 'heading' | 'task' | 'item' | 'p';

function kindOf(state: StateBlock, line: number, end: number): BlockKind {
  const text = lineOf(state, line);
  if (FENCE.test(text)) return 'fence';
  if (QUOTE.test(text) && state.level < QUOTES_MAX) return 'blockquote';
  if (text.includes('|') && startsTable(state, line, end)) return 'table';
  if (formulaLinesAt(state, line, end) !== null) return 'formula';
  if (text.startsWith('#') && levelAt(state, line) > 0) return 'heading';
  return TASK.test(text) ? 'task' : ITEM.test(text) ? 'item' : 'p';
}

function pushInline(state: StateBlock, content: string): void {
  Object.assign(state.push('inline', '', 0), { content, children: [] });
}

function levelAt(state: StateBlock, line: number): number {
  const lineAt = (at: number): string | undefined =>
    at >= 0 && at < state.lineMax ? lineOf(state, at) : undefined;
  return headingLevelAt(line, lineAt, state.src);
}

function pushHeading(state: StateBlock, line: number): true {
  const level = levelAt(state, line);
  state.push('paragraph_open', 'heading', 1).meta = { level };
  pushInline(state, lineOf(state, line).slice(level + 1));
  state.push('paragraph_close', 'heading', -1);
  state.line = line + 1;
  return true;
}

/** The box replaces a bullet, and follows a number. */
function pushTask(state: StateBlock, line: number): true {
  const text = lineOf(state, line);
  const [marker = '', indent = '', number = ''] = TASK.exec(text) ?? [];
  const kept = indent + number;
  state.push('paragraph_open', 'item', 1).meta = { indent: kept.length + 3 };
  state.push('text', '', 0).content = kept;
  state.push('checkbox', '', 0).content = marker.slice(kept.length);
  pushInline(state, text.slice(marker.length));
  state.push('paragraph_close', 'item', -1);
  state.line = line + 1;
  return true;
}

/** A table needs a header and a row, and room for both. */
function startsTable(state: StateBlock, start: number, end: number): boolean {
  if (start + 2 >= end || !/^[ \t]*[|:-][ \t|:-]+$/.test(lineOf(state, start + 1))) return false;
  if (table?.(tableStateOf(state, start, start + 2), 0, 2, true) !== true) return false;
  const columns = cellCountOf(lineOf(state, start + 1));
  const fits = columns <= TABLE_COLUMNS_MAX && 2 * columns <= (state.env as ParseEnv).budget.cells;
  return fits && isRow(lineOf(state, start + 2), columns);
}

/** markdown-it would take any line for a row, and drop its surplus cells. */
function isRow(line: string, columns: number): boolean {
  return line.includes('|') && cellCountOf(withFormulaBarsEscaped(line, columns)) <= columns;
}

/** A state with only a table's lines, in the form that markdown-it splits rightly. It writes to the same tokens. */
function tableStateOf(state: StateBlock, start: number, end: number): StateBlock {
  const columns = cellCountOf(lineOf(state, start + 1));
  const lines = Array.from({ length: end - start }, (_, at) =>
    withFormulaBarsEscaped(lineOf(state, start + at), columns),
  );
  return new block.State(lines.join('\n'), markdown, state.env, state.tokens);
}

function pushTable(state: StateBlock, start: number, end: number): true {
  const { budget } = state.env as ParseEnv;
  const columns = cellCountOf(lineOf(state, start + 1));
  let until = start + 2;
  while (until < end && isRow(lineOf(state, until), columns)) until += 1;
  const limit = start + 2 + Math.min(TABLE_ROWS_MAX, Math.floor(budget.cells / columns) - 1);
  const first = state.tokens.length;
  const rows = tableStateOf(state, start, Math.min(until, limit));
  table?.(rows, 0, Math.min(until, limit) - start, false);
  state.line = start + rows.line;
  budget.cells -= (state.line - start - 1) * columns;
  const isCutOff = state.line === limit && limit < until;
  if (isCutOff) {
    state.push('omitted', '', 0).content = state.getLines(limit, until, 0, false);
    state.line = until;
  }
  for (const token of state.tokens.slice(first)) {
    if (token.type === 'table_open')
      token.meta = { source: state.getLines(start, state.line, 0, false) };
    if (token.type !== 'inline') continue;
    token.type = 'cell';
    token.children = markdown.parseInline(token.content, { budget, isInCell: true });
  }
  return true;
}

/** The lines of the block formula that starts here; null if none does. */
function formulaLinesAt(state: StateBlock, start: number, end: number): readonly string[] | null {
  const first = lineOf(state, start);
  const opening = /^ *(\$\$|\\\[)/.exec(first)?.[1];
  if (opening === undefined || (state.env as ParseEnv).budget.formulas === 0) return null;
  // A further opening ends the search too, which keeps it linear.
  const delimiter = opening === '$$' ? /\$\$/ : /(?<!\\)\\[[\]]/;
  const lines = [first];
  let isClosed = delimiter.test(first.trim().slice(2));
  while (!isClosed && start + lines.length < end) {
    const line = lineOf(state, start + lines.length);
    lines.push(line);
    isClosed = delimiter.test(line);
  }
  const source = lines.join('\n');
  return FORMULA_ON_LINES.test(source) && isBlockFormula(source) ? lines : null;
}

function pushFormula(state: StateBlock, start: number, end: number): true {
  const lines = formulaLinesAt(state, start, end) ?? [];
  (state.env as ParseEnv).budget.formulas -= 1;
  state.push('paragraph_open', 'p', 1);
  state.push('formula', '', 0).content = lines.join('\n').trim();
  state.push('paragraph_close', 'p', -1);
  state.line = start + lines.length;
  return true;
}

/** A line without its enclosing quote markers. */
function lineOf(state: StateBlock, line: number): string {
  return state.getLines(line, line + 1, 0, false);
}

function matchesAt(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}
