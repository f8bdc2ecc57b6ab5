/**
 * Converts Slack's messages to the stored form of ours. Our markup has no escapes, so where the parser would format text that is
 * plain in Slack, an invisible character stops it. The result must not pass through `storedText`. Pure.
 */
import { parseText } from './parse-text.ts';
import { linesOfMessage } from './slack-blocks.ts';
import { parseMrkdwn, type SlackLine, type SlackNames, type SlackSpan } from './slack-mrkdwn.ts';
import type { TextNode } from './text-node.ts';

const WORD_JOINER = '\u2060';
/** No formula contains this character. After `||` it would open a spoiler. */
const SEPARATOR = '\u2063';
const GUARDS = /[\u2060\u2063]/g;

const DELIMITERS = [
  ['*', '**'],
  ['~', '~~'],
  ['_', '_'],
] as const;

const noNames: SlackNames = () => undefined;

/** A mention becomes `@name` as text, and notifies nobody. An id that `names` lacks shows as its label, or as itself. */
export function markupOfMrkdwn(text: string, names = noNames): string {
  return markupOf(parseMrkdwn(text, names));
}

/** Takes any JSON value, and reads its `text`, `blocks` and `attachments`. The result is empty if they show nothing. */
export function markupOfSlackMessage(message: unknown, names = noNames): string {
  return markupOf(linesOfMessage(message, names));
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
  return joinLines(lines, lineMarkup).replaceAll(`||${SEPARATOR}`, '||');
}

function joinLines(
  lines: readonly SlackLine[],
  write: (spans: readonly SlackSpan[]) => string,
): string {
  const written = lines.map((line) => {
    if ('spans' in line) return (line.kind === 'quote' ? '> ' : '') + write(line.spans);
    if (line.kind === 'markdown') return line.text;
    const fence = backticksAround(line.text, 3);
    return `${fence}\n${line.text}\n${fence}`;
  });
  return written.join('\n').trimEnd().replace(/^\n+/, '');
}

/** The first spelling that shows the right characters. The last one gives up styles, as our markup has none inside a word. */
function lineMarkup(allSpans: readonly SlackSpan[]): string {
  const spans = merged(allSpans);
  const expected = spans
    .map((span) => (isLabelledLink(span) ? span.text : spelledOut(span)))
    .join('');
  const spell = (delimiters: Delimiters, guard: (text: string) => string): string =>
    withGuardedStart(delimited(spans, delimiters, (span) => spanMarkup(span, guard)));
  const isFaithful = (line: string): boolean =>
    shownText(parseText(line)).replaceAll(GUARDS, '') === expected.replaceAll(GUARDS, '');
  const unguarded = spell(DELIMITERS, (text) => text);
  if (isFaithful(unguarded)) return unguarded;
  const styled = spell(DELIMITERS, guarded);
  return isFaithful(styled) ? styled : spell([], guarded);
}

/** Joins neighbouring plain spans, so that a guard sees the characters around a sign. */
function merged(spans: readonly SlackSpan[]): readonly SlackSpan[] {
  const isPlain = (span: SlackSpan): boolean => span.isCode !== true && span.url === undefined;
  const result: SlackSpan[] = [];
  for (const span of spans.filter(({ text }) => text !== '')) {
    const last = result.at(-1);
    if (last?.marks === span.marks && isPlain(last) && isPlain(span))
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

function spanMarkup(span: SlackSpan, guard: (text: string) => string): string {
  if (span.isCode === true) return codeSpan(span.text);
  if (isLabelledLink(span)) return `[${span.text}](${span.url})`;
  // `#12` would refer to a message of the group.
  const literal = (text: string): string =>
    text
      .split(/(https?:\/\/\S+)/)
      .map((part, at) =>
        at % 2 === 1 ? part : guard(part).replaceAll(/[#＃](?=[\d０-９])/g, `$&${WORD_JOINER}`),
      )
      .join('');
  return literal(spelledOut(span));
}

/** A label that could pose as a URL makes no link in our markup. */
function isLabelledLink({ text, url }: SlackSpan): boolean {
  return url !== undefined && text !== url && shownText(parseText(`[${text}](${url})`)) === text;
}

/** Slack labels a typed address with itself, without the scheme that it has added. */
function spelledOut({ text, url }: SlackSpan): string {
  if (url === undefined || url === `mailto:${text}` || url === `tel:${text}`) return text;
  return url === text || url.replace(/^https?:\/\//, '') === text ? url : `${text} (${url})`;
}

/** Nothing invisible stops a backtick, so it becomes code that shows a backtick. */
function guarded(text: string): string {
  return text
    .replaceAll(/(?<![a-zA-Z\d])[*_~]|[*_~](?![a-zA-Z\d])/g, `${WORD_JOINER}$&${WORD_JOINER}`)
    .replaceAll(/\$|\\[([]/g, `$&${SEPARATOR}`)
    .replaceAll('[', `[${WORD_JOINER}`)
    .replaceAll(/`+/g, codeSpan);
}

/** Guards a line that could begin a quote, a heading, a table's rule or a formula of several lines. */
function withGuardedStart(line: string): string {
  const isTableRule = /^[ \t|:-]+$/.test(line) && line.includes('|');
  return isTableRule || /^ *(?:>+(?:\s|$)|#+\s|\$\$|\\\[|`{3,}[^`]*$)/.test(line)
    ? WORD_JOINER + line
    : line;
}

function codeSpan(code: string): string {
  const ticks = backticksAround(code, 1);
  return ticks.length > 1 ? `${ticks} ${code} ${ticks}` : ticks + code + ticks;
}

function backticksAround(code: string, least: number): string {
  const runs = code.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((most, run) => Math.max(most, run.length + 1), least));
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
