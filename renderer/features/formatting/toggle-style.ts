/** Computes the edit that switches a style on or off for the selected part of a typed text. Pure. */
import { parseText } from '../../../shared/markup/parse-text.ts';
import type { TextNode } from '../../../shared/markup/text-node.ts';
import { LINE_PARTS } from '../../../shared/markup/spoilers.ts';

/** The inline styles, from the outermost to the innermost. */
const DELIMITERS = { spoiler: '||', strike: '~~', bold: '**', italic: '_', code: '`' } as const;
const NESTING: readonly string[] = Object.values(DELIMITERS);

export type TextStyle = keyof typeof DELIMITERS | 'list';

/** A half-open range of a text, UTF-16 units. */
interface Range {
  readonly from: number;
  readonly to: number;
}

/** `text` replaces the range; `selection` refers to the result. */
export interface StyleEdit extends Range {
  readonly text: string;
  readonly selection: Range;
}

/** A part of one line: its words, and the delimiters around them. The range includes the delimiters. */
interface Span extends Range {
  readonly words: string;
  readonly delimiters: readonly string[];
}

export function toggleStyle(text: string, selection: Range, style: TextStyle): StyleEdit {
  if (style === 'list') return toggleList(text, selection);
  const delimiter = DELIMITERS[style];
  const ranges = lineRanges(text, selection);
  if (ranges.length === 0) return toggleAtCaret(text, selection.to, style);
  const spans = ranges.map((range) => spanFor(text, range, delimiter));
  const isOn = spans.every(({ delimiters }) => delimiters.includes(delimiter));
  const from = spans[0]?.from ?? 0;
  let result = '';
  let at = from;
  let start = -1;
  let end = -1;
  for (const span of spans) {
    const wanted = NESTING.filter((candidate) =>
      candidate === delimiter ? !isOn : span.delimiters.includes(candidate),
    );
    result += text.slice(at, span.from) + wanted.join('');
    if (start === -1) start = from + result.length;
    result += span.words;
    end = from + result.length;
    result += wanted.toReversed().join('');
    at = span.to;
  }
  return { from, to: at, text: result, selection: { from: start, to: end } };
}

/** The selected part of each line, without blanks at its ends and without the markers of quotes, lists, tasks and headings. */
function lineRanges(text: string, selection: Range): readonly Range[] {
  const lines = wholeLines(text, selection);
  let at = lines.from;
  return text
    .slice(lines.from, lines.to)
    .split('\n')
    .flatMap((line) => {
      const rest = (LINE_PARTS.exec(line)?.[2] ?? '').replace(/^(?:#{1,6}|\[[ xX]\]) /, '');
      const from = Math.max(selection.from, at + line.length - rest.length);
      const part = text.slice(from, Math.min(selection.to, at + line.length));
      at += line.length + 1;
      if (part.trim() === '') return [];
      return [{ from: from + part.search(/\S/), to: from + part.trimEnd().length }];
    });
}

function wholeLines(text: string, { from, to }: Range): Range {
  const end = text.indexOf('\n', to > from && text[to - 1] === '\n' ? to - 1 : to);
  return { from: text.slice(0, from).lastIndexOf('\n') + 1, to: end === -1 ? text.length : end };
}

/**
 * The span to style. Emphasis delimiters work only at word boundaries, so if necessary the range is extended to whole words, and
 * failing that to the surrounding whitespace.
 */
function spanFor(text: string, range: Range, delimiter: string): Span {
  const exact = spanAt(text, range);
  if (delimiter === '||' || delimiter === '`' || exact.delimiters.includes(delimiter)) return exact;
  const fitting = [exact, spanAt(text, extendOver(text, range, /[\p{L}\p{N}\p{M}]/u))].find(
    ({ from, to }) => {
      const [before, after] = [text[from - 1] ?? '', text[to] ?? ''].map((character) =>
        character.replace(/[\n|]/, ' '),
      );
      return parseText(`x${before || ' '}${delimiter}x${delimiter}${after}`).some(isStyled);
    },
  );
  return fitting ?? spanAt(text, extendOver(text, range, /\S/));
}

function isStyled(node: TextNode): boolean {
  return typeof node !== 'string' && node.children.some((child) => typeof child !== 'string');
}

function extendOver(text: string, range: Range, pattern: RegExp): Range {
  let { from, to } = range;
  while (pattern.test(text[from - 1] ?? '')) from -= 1;
  while (pattern.test(text[to] ?? '')) to += 1;
  return { from, to };
}

/** Finds the delimiters around a range, whether they are selected too or not. */
function spanAt(text: string, range: Range): Span {
  const wide = stripDelimiters(text, extendOver(text, range, /[|~*_`]/));
  if (wide.delimiters.length > 0) return wide;
  let { from, to } = range;
  for (;;) {
    const outer = NESTING.find(
      (candidate) => text.endsWith(candidate, from) && text.startsWith(candidate, to),
    );
    if (outer === undefined) break;
    [from, to] = [from - outer.length, to + outer.length];
  }
  return stripDelimiters(text, { from, to });
}

function stripDelimiters(text: string, { from, to }: Range): Span {
  let words = text.slice(from, to);
  const delimiters: string[] = [];
  for (;;) {
    const inner = NESTING.find((candidate) => isEnclosed(words, candidate));
    if (inner === undefined) return { from, to, words, delimiters };
    delimiters.push(inner);
    words = words.slice(inner.length, -inner.length);
  }
}

function isEnclosed(words: string, delimiter: string): boolean {
  const { length } = delimiter;
  const closing = words.indexOf(delimiter, length);
  return words.startsWith(delimiter) && closing > length && closing === words.length - length;
}

/** Without a selection: begins a style for what is typed next, ends it, or styles the word around the caret. */
function toggleAtCaret(text: string, at: number, style: keyof typeof DELIMITERS): StyleEdit {
  const delimiter = DELIMITERS[style];
  const { length } = delimiter;
  const edit = (from: number, to: number, words: string, caret: number): StyleEdit => ({
    from,
    to,
    text: words,
    selection: { from: caret, to: caret },
  });
  if (text.startsWith(delimiter, at)) {
    if (text.endsWith(delimiter, at)) return edit(at - length, at + length, '', at - length);
    const end = text.slice(0, at).trimEnd().length;
    const runs = text.slice(wholeLines(text, { from: at, to: at }).from, at).split(delimiter);
    // A closing delimiter must directly follow its word, so move it before any trailing whitespace.
    if (runs.length % 2 === 0)
      return edit(end, at + length, delimiter + text.slice(end, at), at + length);
  }
  const word = extendOver(text, { from: at, to: at }, /[\p{L}\p{N}\p{M}]/u);
  if (word.from === word.to) return edit(at, at, delimiter + delimiter, at + length);
  const styled = toggleStyle(text, word, style);
  // Keep the selection collapsed, so that the next key does not replace the word.
  const caret = Math.min(styled.selection.from + at - word.from, styled.selection.to);
  return { ...styled, selection: { from: caret, to: caret } };
}

const BULLET = /^([ \t]*)[-*•] +/;

function toggleList(text: string, selection: Range): StyleEdit {
  const { from, to } = wholeLines(text, selection);
  const lines = text.slice(from, to).split('\n');
  const isItem = (line: string): boolean => line.trim() !== '' || lines.length === 1;
  const isOn = lines.filter(isItem).every((line) => BULLET.test(line));
  const result = lines
    .map((line) => line.replace(BULLET, '$1'))
    .map((line) => (isOn || !isItem(line) ? line : line.replace(/^[ \t]*/, '$&• ')))
    .join('\n');
  const end = from + result.length;
  const start = selection.from === selection.to ? end : from;
  return { from, to, text: result, selection: { from: start, to: end } };
}
