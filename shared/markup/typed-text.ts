/**
 * Converts the text that a user typed into its stored form. Spoilers and bullet lists are detected here, once, and not by the
 * parser. So a stored message renders the same in every version, and one with a literal `||` or `- ` stays as it is. Pure.
 */
import {
  BLOCK_CANDIDATE,
  INLINE_CANDIDATE,
  isBlockFormula,
  isInlineFormula,
  keepsSingleMarks,
} from './formulas.ts';
import { asSpoiler, withoutSpoilerMarks } from './spoilers.ts';

/** A code block, closed or not. */
const FENCED = String.raw`^(?:> ?)* {0,3}(?<fence>\x60{3,})[^\x60\n]*$[^]*?(?:^(?:> ?)* {0,3}\k<fence>\x60* *$|(?![^]))`;

const BLOCK_FORMULA = `(?<block>${BLOCK_CANDIDATE})`;

/** Code, formulas and URLs, which the patterns below match in order to skip them. */
const LITERAL = [
  FENCED,
  BLOCK_FORMULA,
  `(?<inline>${INLINE_CANDIDATE})`,
  String.raw`(?<!\x60)(?<ticks>\x60{1,3})(?!\x60)[^\n]*?(?<!\x60)\k<ticks>(?!\x60)`,
  String.raw`https?://\S+`,
].join('|');

/** No whitespace may follow the opening `||`, so `a || b || c` has no spoiler. */
const TYPED_SPOILER = new RegExp(
  String.raw`${LITERAL}|\|\|(?<words>(?![\s|])(?:[^|]|\|(?!\|))+)\|\|`,
  'gmu',
);

/** Matches `*text*` and `~text~` within one line, at the boundaries at which markdown.ts accepts a delimiter. */
const SINGLE_MARKS = (['*', '~'] as const).map((mark) => {
  const other = mark === '*' ? '~' : '*';
  const opening = String.raw`(?<=^|[\s("'“‘«—–_${other}])[${mark}](?![\s.,;:!?)\]}>"'”’»…/\\])`;
  const closing = String.raw`(?<![\s([{<])[${mark}](?=[.,;:!?)\]}>"'”’»…_${other}]{0,9}(?:\s|$))`;
  const span = String.raw`${opening}[^\n\x60${mark}]+${closing}`;
  return { mark, pattern: new RegExp(`${LITERAL}|(?<span>${span})`, 'gmu') };
});

/** A single line with a dash is often a signature or a minus sign, so a list needs two. */
const TYPED_LIST = new RegExp(
  String.raw`${FENCED}|${BLOCK_FORMULA}|(?<items>(?:^[ \t]*[-*•] +\S.*(?:\r?\n|$))+)`,
  'gmu',
);

/** The quote and list markers of a line, and the rest of it. */
export const LINE_PARTS = /^((?:>+ )*[ \t]*(?:(?:[-*+•]|\d{1,9}[.)]) +)?)([^]*)$/u;

/** Marks the spoilers and bullet lists in a typed text. `before` is the stored text that an edit replaces. A literal `||` or list dash in it is not converted. */
export function storedText(typed: string, before = ''): string {
  const listed = replaceGroup(withoutSpoilerMarks(typed), TYPED_LIST, 'items', (items) =>
    withBullets(items, before),
  );
  return replaceGroup(listed, TYPED_SPOILER, 'words', (words) =>
    before.includes(`||${words}||`) ? `||${words}||` : asMultilineSpoiler(words),
  );
}

/**
 * Rewrites WhatsApp-style `*bold*` and `~struck~` to `**bold**` and `~~struck~~`, which every version renders that way. Spans that
 * already occur in `before`, the stored text that an edit replaces, are left unchanged.
 */
export function withDoubledMarks(typed: string, before = ''): string {
  return SINGLE_MARKS.reduce((text, { mark, pattern }) => {
    const unchangedSpans = new Set([...matchesIn(before, pattern)].map(([match]) => match));
    const isKeptAt = byLine(text, keepsSingleMarks);
    return replaceGroup(text, pattern, 'span', (span, index) =>
      unchangedSpans.has(span) || isKeptAt(index) ? span : mark + span + mark,
    );
  }, typed);
}

function withBullets(items: string, before: string): string {
  const lines = items.trimEnd().split('\n');
  const literalLines = new Set(before.split('\n').filter((line) => /^[ \t]*[-*]/.test(line)));
  if (lines.length < 2 || lines.some((line) => literalLines.has(line))) return items;
  return items.replaceAll(/^([ \t]*)[-*]/gm, '$1•');
}

/** Marks each line as a spoiler. The quote and list markers of continuation lines stay outside, so that the quote or list continues. */
function asMultilineSpoiler(words: string): string {
  return words
    .split('\n')
    .map((line, index) => {
      const [, markers = '', rest = ''] = LINE_PARTS.exec(line) ?? [];
      return index === 0 ? asSpoiler(line) : markers + asSpoiler(rest);
    })
    .join('\n');
}

/** Judges the line around an index, once for each line. The indexes must ascend. */
function byLine(text: string, judge: (line: string) => boolean): (index: number) => boolean {
  let [end, verdict] = [-1, false];
  return (index) => {
    if (index < end) return verdict;
    const lineFeed = text.indexOf('\n', index);
    end = lineFeed === -1 ? text.length : lineFeed;
    verdict = judge(text.slice(text.lastIndexOf('\n', index) + 1, end));
    return verdict;
  };
}

/** Like `matchAll`, but it searches on within a candidate that is no formula. */
function* matchesIn(text: string, pattern: RegExp): Generator<RegExpExecArray> {
  pattern.lastIndex = 0;
  for (let match; (match = pattern.exec(text)) !== null;) {
    const { block, inline } = match.groups ?? {};
    const isText =
      (block !== undefined && !isBlockFormula(block)) ||
      (inline !== undefined && !isInlineFormula(text, match.index, pattern.lastIndex));
    if (isText) pattern.lastIndex = match.index + 1;
    else yield match;
  }
}

/** Replaces the matches in which the group `name` took part. */
function replaceGroup(
  text: string,
  pattern: RegExp,
  name: string,
  replace: (group: string, index: number) => string,
): string {
  let [replaced, at] = ['', 0];
  for (const { 0: match, groups, index } of matchesIn(text, pattern)) {
    const group = groups?.[name];
    if (group === undefined) continue;
    replaced += text.slice(at, index) + replace(group, index);
    at = index + match.length;
  }
  return replaced + text.slice(at);
}
