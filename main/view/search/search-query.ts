/** Translates a parsed search into an FTS5 query and a time range. */
import { type Seq, TIME_MAX } from '../../../shared/model.ts';
import { asciiDigits } from '../../../shared/util/digits.ts';
import {
  isEmptySearch,
  LINK_PARTS,
  substringOfTerm,
  normalizeForSearch,
  type ParsedSearch,
  type SearchTerm,
} from '../../../shared/view/search-text.ts';

export interface SearchQuery {
  /** FTS5 MATCH expression; empty if every text matches. */
  readonly match: string;
  /** Half-open time range, milliseconds since 1970. */
  readonly since: number;
  readonly until: number;
}

/** Substrings expand to at most this many words per search. Each word costs 40 µs, however many texts contain it. */
const WORDS_MAX = 500;

/** Returns up to `limit` words that contain `part` but don't begin with it. */
type FindWords = (part: string, limit: number) => readonly string[];

/** Null if nothing can match: the search is empty, or its `from:` filter has no `authors`, which are tokens of the column `who`. */
export function ftsQueryFor(
  wanted: ParsedSearch,
  authors: readonly string[],
  findWords: FindWords,
): SearchQuery | null {
  const { after, before, from, has, words } = wanted;
  if (from.length > 0 && authors.length === 0) return null;
  if (isEmptySearch(wanted)) return null;
  const limit = Math.ceil(WORDS_MAX / words.length);
  const phrases = words.map((word) => phraseFor(word, (part) => findWords(part, limit)));
  if (wanted.hasLink === true) {
    const parts = LINK_PARTS.map((text) =>
      phraseFor({ text, isExact: false }, (part) => findWords(part, WORDS_MAX)),
    );
    phrases.push(`(${parts.join(' OR ')})`);
  }
  const match = [
    ...(phrases.length > 0 ? [`text : (${phrases.join(' AND ')})`] : []),
    ...(authors.length > 0 ? [`who : (${authors.map(quoted).join(' OR ')})`] : []),
    ...(has.length > 0 ? [`has : (${has.map(quoted).join(' OR ')})`] : []),
  ].join(' AND ');
  const since = after === null ? 0 : startOf(after);
  return { match, since, until: before === null ? TIME_MAX : startOf(before) };
}

function phraseFor(word: SearchTerm, findWords: (part: string) => readonly string[]): string {
  const text = quoted(normalizeForSearch(word.text));
  if (word.isExact) return text;
  const part = substringOfTerm(word);
  const others = part === null ? [] : findWords(part);
  return `(${[`${text} *`, ...others.map(quoted)].join(' OR ')})`;
}

/** A search that jumps to one row: a seq, or the start of a day. */
export type JumpTarget =
  | { readonly kind: 'number'; readonly seq: Seq }
  | { readonly kind: 'day'; readonly time: number };

/** Parses `#1042` and `2026-12-01`; null for anything else, including the same in quotation marks. */
export function parseJumpTarget(query: string): JumpTarget | null {
  const [, number, day] =
    /^\s*(?:#(\d{1,15})|(\d{4}-\d\d-\d\d))\s*$/.exec(asciiDigits(query)) ?? [];
  if (number !== undefined) return { kind: 'number', seq: Number(number) };
  const time = day === undefined ? Number.NaN : startOf(day);
  return Number.isNaN(time) ? null : { kind: 'day', time };
}

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/** Local midnight of a day, milliseconds since 1970. */
export function startOf(day: string): number {
  return new Date(`${day}T00:00`).getTime();
}
