/**
 * Converts Slack's messages to our markup. It has no escapes, so where the parser would hide or change characters that are plain in
 * Slack, their word or line is written as code. Pure.
 */
import { codeSpan, fenced } from './backticks.ts';
import { parseText } from './parse-text.ts';
import { withoutInvisibleEscapes } from './program-text.ts';
import { linesOfMessage, textOfLine } from './slack-blocks.ts';
import { parseMrkdwn, type SlackLine, type SlackNames, type SlackSpan } from './slack-mrkdwn.ts';
import { withSpoilerMarks } from './spoilers.ts';
import type { TextNode } from './text-node.ts';

/** Italics are dropped: our mark for them stays visible, and Slack shows none. */
const DELIMITERS = [
  ['*', '**'],
  ['~', '~~'],
] as const;

/** The parser hides or changes nothing within a line that has none of these. */
const MARKUP = /\*\*|~~|\|\||[`$]|\\[([]|\]\(|\[[ xX]\]/;

/** What could begin a quote, a heading, a code block or a formula of several lines. */
const BLOCK_START = /^ *(?:>+(?:\s|$)|#+\s|\$\$|\\\[|`{3,}[^`]*$)/;

const TABLE_RULE = /^[ \t]*[|:-][ \t|:-]+$/;

const noNames: SlackNames = () => undefined;

/** A mention becomes `@name` as text, and notifies nobody. An id that `names` lacks shows as its label, or as itself. */
export function markupOfMrkdwn(text: string, names = noNames): string {
  return markupOf(parseMrkdwn(text, names));
}

/**
 * Takes any JSON value, and reads its `text`, `blocks` and `attachments`. The markup is empty if they show nothing. It stops after
 * `lengthMax` shown characters, since writing markup costs far more than reading Slack's.
 */
export function markupOfSlackMessage(
  message: unknown,
  { lengthMax = Infinity, names = noNames } = {},
): { readonly markup: string; readonly isCut: boolean } {
  const kept: SlackLine[] = [];
  let left = lengthMax;
  for (const line of linesOfMessage(message, names)) {
    const { length } = textOfLine(line);
    if (length > left) return { markup: markupOf([...kept, cutLine(line, left)]), isCut: true };
    kept.push(line);
    left -= length + 1;
  }
  return { markup: markupOf(kept), isCut: false };
}

function cutLine(line: SlackLine, length: number): SlackLine {
  let left = Math.max(0, length);
  if (!('spans' in line)) return { ...line, text: line.text.slice(0, left) };
  const spans = line.spans.flatMap((span) => {
    const text = span.text.slice(0, left);
    left -= text.length;
    // Half a URL leads nowhere.
    return text === span.text || (text !== '' && span.url === undefined) ? { ...span, text } : [];
  });
  return { ...line, spans };
}

/** Like {@link markupOfSlackMessage}, for a place that shows no markup. Code, quotes and struck text keep Slack's signs. */
export function plainTextOfSlackMessage(message: unknown, names: SlackNames): string {
  const write = (span: SlackSpan): string =>
    span.isCode === true ? `\`${span.text}\`` : spelledOut(span);
  return joinLines(linesOfMessage(message, names), (spans) =>
    delimited(spans, [['~', '~']], write),
  );
}

function markupOf(lines: readonly SlackLine[]): string {
  return withoutInvisibleEscapes(joinLines(lines, lineMarkup));
}

/** `write` also gets the line above, as it was written. */
function joinLines(
  lines: readonly SlackLine[],
  write: (spans: readonly SlackSpan[], above: string) => string,
): string {
  const written: string[] = [];
  for (const line of lines) {
    if ('spans' in line)
      written.push((line.kind === 'quote' ? '> ' : '') + write(line.spans, written.at(-1) ?? ''));
    else if (line.kind === 'markdown') written.push(line.text);
    else written.push(fenced(line.text));
  }
  return written.join('\n').trimEnd().replace(/^\n+/, '');
}

/** The first spelling that shows the right characters. Later ones give up styles, as our markup has none inside a word. */
function lineMarkup(allSpans: readonly SlackSpan[], above: string): string {
  const spans = merged(allSpans.map(withLabelledLinkOnly));
  const expected = spans.map(({ text }) => text).join('');
  const tried = new Set<string>();
  for (const delimiters of [DELIMITERS, []])
    for (const write of [(text: string) => text, withMarkupAsCode]) {
      const spelled = delimited(spans, delimiters, (span) => spanMarkup(span, write));
      const startsBlock =
        BLOCK_START.test(spelled) || (TABLE_RULE.test(spelled) && above.includes('|'));
      const line = startsBlock ? spelled.replace(/\S+/, codeSpan) : spelled;
      if (!tried.has(line) && showsExactly(line, expected)) return line;
      tried.add(line);
    }
  return codeSpan(spans.map(spelledOut).join(''));
}

function showsExactly(line: string, expected: string): boolean {
  if (line === expected && !MARKUP.test(line)) return true;
  // A later line could close a spoiler that this one opens.
  const closed = `${line}\n||`;
  return withSpoilerMarks(closed) === closed && shownText(parseText(line)) === expected;
}

/** A label that could pose as a URL makes no link in our markup. Such a link becomes text with its URL. */
function withLabelledLinkOnly(span: SlackSpan): SlackSpan {
  const { url, ...rest } = span;
  const text = withoutInvisibleEscapes(span.text);
  const isLabelled =
    url !== undefined && text !== url && shownText(parseText(`[${text}](${url})`)) === text;
  return isLabelled
    ? { ...span, text }
    : { ...rest, text: withoutInvisibleEscapes(spelledOut(span)) };
}

/** Joins neighbouring plain spans, so that a word is written as a whole. */
function merged(spans: readonly SlackSpan[]): readonly SlackSpan[] {
  const styleOf = ({ isCode, marks, url }: SlackSpan): string | null =>
    isCode === true || url !== undefined ? null : marks.replaceAll('_', '');
  const result: SlackSpan[] = [];
  for (const span of spans.filter(({ text }) => text !== '')) {
    const last = result.at(-1);
    if (last !== undefined && styleOf(span) !== null && styleOf(last) === styleOf(span))
      result[result.length - 1] = { ...last, text: last.text + span.text };
    else result.push(span);
  }
  return result;
}

type Delimiters = readonly (readonly [mark: string, delimiter: string])[];

function delimited(
  spans: readonly SlackSpan[],
  [first, ...rest]: Delimiters,
  write: (span: SlackSpan) => string,
): string {
  if (first === undefined) return spans.map(write).join('');
  const [mark, delimiter] = first;
  const runs: SlackSpan[][] = [];
  for (const [at, span] of spans.entries()) {
    if (spans[at - 1]?.marks.includes(mark) !== span.marks.includes(mark)) runs.push([]);
    runs.at(-1)?.push(span);
  }
  const written = runs.map((run) => {
    const text = delimited(run, rest, write);
    const words = text.trim();
    if (run[0]?.marks.includes(mark) !== true || words === '') return text;
    return text.replace(words, () => delimiter + words + delimiter);
  });
  return written.join('');
}

function spanMarkup({ isCode, text, url }: SlackSpan, write: (text: string) => string): string {
  if (isCode === true) return codeSpan(text);
  return url === undefined ? write(text) : `[${text}](${url})`;
}

/** A word that is a URL stays a link. */
function withMarkupAsCode(text: string): string {
  return text.replaceAll(/\[ \]|\S+/g, (word) =>
    MARKUP.test(word) && !/^\(?https?:\/\//.test(word) ? codeSpan(word) : word,
  );
}

/** Slack labels a typed address with itself, without the scheme that it has added. */
function spelledOut({ text, url }: SlackSpan): string {
  if (url === undefined || url === `mailto:${text}` || url === `tel:${text}`) return text;
  return url === text || url.replace(/^https?:\/\//, '') === text ? url : `${text} (${url})`;
}

/** A formula does not show its source. */
function shownText(nodes: readonly TextNode[]): string {
  return nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      return node.tag === 'formula' ? '' : shownText(node.children);
    })
    .join('');
}
