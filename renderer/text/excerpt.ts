/** What a list has room for of a text in which something was found: the words around the first mark. Pure. */
import { fitLength } from '../../shared/markup/truncate.ts';
import type { Mark } from '../../shared/view/search-text.ts';

/** Part of a text, which was looked for or not. */
export interface Piece {
  readonly text: string;
  readonly isMarked: boolean;
}

/** So much stands before the first mark at most, UTF-16 units. */
const BEFORE = 40;

/** More than any list shows, UTF-16 units. */
const LENGTH = 300;

/** The part of a text around its first mark, which begins with a whole word. */
export function excerptOf(text: string, marks: readonly Mark[]): readonly Piece[] {
  const from = beginning(text, marks[0]?.[0] ?? 0);
  const to = from + fitLength(text.slice(from), LENGTH).length;
  const pieces: Piece[] = from > 0 ? [{ text: '… ', isMarked: false }] : [];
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

function beginning(text: string, mark: number): number {
  if (mark <= BEFORE) return 0;
  const gap = text.slice(mark - BEFORE, mark).search(/\s/u);
  return gap === -1 ? mark : mark - BEFORE + gap + 1;
}
