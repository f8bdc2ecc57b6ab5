/** What somebody looks for, in the words of SQLite. */
import { type PersonKey, type Seq, TIME_MAX } from '../../../shared/model.ts';
import {
  isCalled,
  isEmptySearch,
  partOf,
  plainWords,
  type SearchText,
  type SearchWord,
} from '../../../shared/view/search-text.ts';

/** Which texts are meant. */
export interface SearchQuery {
  /** For the index of words (FTS5); empty if every text matches. */
  readonly match: string;
  /** Written from one time to before another, milliseconds since 1970. */
  readonly since: number;
  readonly until: number;
}

/**
 * Parts of words lead to this many words in one search at most. Each of them costs 40 µs, however many texts have it.
 */
const WORDS_MAX = 500;

/** Tells words that have a part, but don't begin with it; `limit` at most. */
type FindWords = (part: string, limit: number) => readonly string[];

/** Null where nothing can be found: nothing was asked for, or none of these people is called like that. */
export function queryFor(
  wanted: SearchText,
  people: ReadonlyMap<PersonKey, string>,
  findWords: FindWords,
): SearchQuery | null {
  const { after, before, from, has, words } = wanted;
  const authors = [...people].flatMap(([key, name]) =>
    from.some((beginning) => isCalled(name, beginning)) ? [key] : [],
  );
  if (from.length > 0 && authors.length === 0) return null;
  if (isEmptySearch(wanted)) return null;
  const limit = Math.ceil(WORDS_MAX / words.length);
  const phrases = words.map((word) => phraseFor(word, (part) => findWords(part, limit)));
  const match = [
    ...(phrases.length > 0 ? [`text : (${phrases.join(' AND ')})`] : []),
    ...(authors.length > 0 ? [`who : (${authors.map(quoted).join(' OR ')})`] : []),
    ...(has.length > 0 ? [`has : (${has.map(quoted).join(' OR ')})`] : []),
  ].join(' AND ');
  const since = after === null ? 0 : startOf(after);
  return { match, since, until: before === null ? TIME_MAX : startOf(before) };
}

function phraseFor(word: SearchWord, findWords: (part: string) => readonly string[]): string {
  const text = quoted(plainWords(word.text));
  if (word.isExact) return text;
  const part = partOf(word);
  const others = part === null ? [] : findWords(part);
  return `(${[`${text} *`, ...others.map(quoted)].join(' OR ')})`;
}

/** What leads to one place, instead of being looked for: a number, or the beginning of a day. */
export type Point =
  | { readonly kind: 'number'; readonly seq: Seq }
  | { readonly kind: 'day'; readonly time: number };

/** Reads `#1042` and `2026-12-01`; null for anything else, also for the same in quotation marks. */
export function pointIn(typed: string): Point | null {
  const [, number, day] = /^\s*(?:#(\d{1,15})|(\d{4}-\d\d-\d\d))\s*$/.exec(typed) ?? [];
  if (number !== undefined) return { kind: 'number', seq: Number(number) };
  const time = day === undefined ? Number.NaN : startOf(day);
  return Number.isNaN(time) ? null : { kind: 'day', time };
}

function quoted(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/** When a day began here, milliseconds since 1970. */
function startOf(day: string): number {
  return new Date(`${day}T00:00`).getTime();
}
