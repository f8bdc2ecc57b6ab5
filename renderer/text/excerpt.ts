/** Search result snippets: the text around the first match. Pure. */
import { truncateToLength } from '../../shared/markup/truncate.ts';
import type { HighlightRange } from '../../shared/view/search-text.ts';

export interface ExcerptSegment {
  readonly text: string;
  readonly isMarked: boolean;
}

/** Maximum context before the first match, UTF-16 units. */
const CONTEXT_BEFORE = 40;

/** Snippet length, more than any list displays, UTF-16 units. */
const LENGTH = 300;

/** The text around the first match, starting at a word boundary. */
export function excerptOf(
  text: string,
  marks: readonly HighlightRange[],
): readonly ExcerptSegment[] {
  const from = excerptStart(text, marks[0]?.[0] ?? 0);
  const to = from + truncateToLength(text.slice(from), LENGTH).length;
  const pieces: ExcerptSegment[] = from > 0 ? [{ text: '… ', isMarked: false }] : [];
  const add = (start: number, end: number, isMarked: boolean): void => {
    if (end > start) pieces.push({ text: text.slice(start, end), isMarked });
  };
  let at = from;
  for (const [start, end] of marks) {
    if (start >= to) break;
    add(at, start, false);
    add(start, end, true);
    at = end;
  }
  add(at, to, false);
  return pieces;
}

function excerptStart(text: string, mark: number): number {
  if (mark <= CONTEXT_BEFORE) return 0;
  const space = text.slice(mark - CONTEXT_BEFORE, mark).search(/\s/u);
  return space === -1 ? mark : mark - CONTEXT_BEFORE + space + 1;
}
