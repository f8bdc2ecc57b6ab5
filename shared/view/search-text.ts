/**
 * The search syntax: terms and filters (`from:ada`, `in:trip`, `has:picture`, `before:2026-12-01`, `after:2026-12-01`),
 * in every language of the app. Also tokenises texts and finds the ranges to highlight. Letters are compared after case
 * folding (shared/markup/fold-case.ts). Pure.
 */

import type { Media } from '../files/attachment.ts';
import { foldCaseAndDiacritics } from '../markup/fold-case.ts';
import { concealSpoilers } from '../markup/spoilers.ts';
import { SPACELESS_SCRIPTS } from '../markup/word-boundaries.ts';
import type { TopicId, TopicView } from '../model.ts';
import type { Text } from '../record/contents.ts';
import { asciiDigits } from '../util/digits.ts';
import type { LinkPreview } from '../record/link-preview.ts';

/** The kind of a message's attachment. */
export type AttachmentKind = Media | 'list';

export interface ParsedSearch {
  /** All terms must match. */
  readonly words: readonly SearchTerm[];
  /** Parts of the names of authors and programs; any may match. */
  readonly from: readonly string[];
  /** Parts of topic names; any may match. */
  readonly topics: readonly string[];
  /** Attachment kinds; any may match. Empty for no filter. */
  readonly has: readonly AttachmentKind[];
  /** `has:link`: the text must contain one of {@link LINK_PARTS}. Absent for no filter. */
  readonly hasLink?: true;
  /** Written before this day, `YYYY-MM-DD`; null for any. */
  readonly before: string | null;
  /** Written on this day or later. */
  readonly after: string | null;
}

/** A search term: one word or a phrase. */
export interface SearchTerm {
  readonly text: string;
  /** The term was quoted, or is a number like `#417`. Otherwise a part of a word is enough, see {@link substringOfTerm}. */
  readonly isExact: boolean;
}

/** `name:"several words"`, `name:word`, `"several words"` or `word`; the closing quote may still be missing. */
const QUERY_TOKEN = /(?:(from|von|in|has|hat|before|vor|after|ab):)?(?:"([^"]*)("?)|(\S+))/giu;
/** Filter names in English and German. */
const FILTER_NAMES: Readonly<Record<string, 'from' | 'in' | 'has' | 'before' | 'after'>> = {
  from: 'from',
  in: 'in',
  has: 'has',
  before: 'before',
  after: 'after',
  von: 'from',
  hat: 'has',
  vor: 'before',
  ab: 'after',
};
/** Values of `has:` in English and German. */
const KINDS: Readonly<Record<string, AttachmentKind>> = {
  list: 'list',
  poll: 'list',
  liste: 'list',
  umfrage: 'list',
  file: 'file',
  picture: 'picture',
  photo: 'picture',
  video: 'video',
  sound: 'sound',
  datei: 'file',
  bild: 'picture',
  foto: 'picture',
  ton: 'sound',
};
/** Every web address contains one of these, so the index finds links without a column for them. */
export const LINK_PARTS = ['http', 'www'] as const;
const DAY = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;

/**
 * Queries are truncated to this length, UTF-16 units, because every term is matched against every text. The beginning
 * of a long pasted text is enough to find it.
 */
const QUERY_LENGTH_MAX = 300;

/** The searchable text of a message: its text without spoilers, option labels, event's place, file name and link preview title. */
export function searchableTextOf(
  content: Pick<Text, 'file' | 'list' | 'text'> & { readonly linkPreview?: LinkPreview },
): string {
  const { file, linkPreview, list, text } = content;
  const labels = list?.options.map(({ label }) => label) ?? [];
  const names = [list?.event?.place ?? '', file?.name ?? '', linkPreview?.title ?? ''];
  return [concealSpoilers(text), ...labels, ...names].filter((words) => words !== '').join('\n');
}

/** Null for a message without an attachment. */
export function attachmentKindOf({
  file,
  list,
}: Pick<Text, 'file' | 'list'>): AttachmentKind | null {
  return list === undefined ? (file?.media ?? null) : 'list';
}

/** Whether a search has neither terms nor filters. */
export function isEmptySearch(search: ParsedSearch): boolean {
  const { after, before, from, has, hasLink, topics, words } = search;
  const parts = words.length + from.length + has.length + topics.length;
  return parts === 0 && hasLink !== true && after === null && before === null;
}

/** The ids of the topics that a search is limited to; null if it names none. */
export function matchingTopicIds(
  { topics }: ParsedSearch,
  allTopics: readonly TopicView[],
): readonly TopicId[] | null {
  if (topics.length === 0) return null;
  return allTopics
    .filter(({ name }) => topics.some((part) => nameMatches(name, part)))
    .map(({ id }) => id);
}

/** Parses a query. Incomplete filters, such as half a date, are ignored. */
export function parseSearch(query: string): ParsedSearch {
  const words: SearchTerm[] = [];
  const from: string[] = [];
  const topics: string[] = [];
  const has: AttachmentKind[] = [];
  const days = new Map<string, string>();
  let hasLink = false;
  for (const [, prefix = '', quoted, closed, word = ''] of query
    .slice(0, QUERY_LENGTH_MAX)
    .matchAll(QUERY_TOKEN)) {
    const text = (quoted ?? word).trim();
    const filterName = FILTER_NAMES[prefix.toLowerCase()];
    if (tokenize(text).length === 0) continue;
    const isExact = closed === '"' || /^#\p{Nd}+$/u.test(text);
    if (filterName === undefined) words.push({ text, isExact });
    else if (filterName === 'from') from.push(text);
    else if (filterName === 'in') topics.push(text);
    else if (filterName === 'has' && text.toLowerCase() === 'link') hasLink = true;
    else if (filterName === 'has') has.push(...kindsNamed(text));
    else if (DAY.test(asciiDigits(text))) days.set(filterName, asciiDigits(text));
  }
  return {
    words,
    from,
    topics,
    has,
    ...(hasLink && { hasLink }),
    before: days.get('before') ?? null,
    after: days.get('after') ?? null,
  };
}

function kindsNamed(name: string): readonly AttachmentKind[] {
  return Object.entries(KINDS).flatMap(([word, kind]) => (word === name.toLowerCase() ? kind : []));
}

/** A half-open range of a text, UTF-16 units. */
export type HighlightRange = readonly [from: number, to: number];

/** A normalised token and its range in the text. */
interface Token {
  readonly plain: string;
  readonly at: HighlightRange;
}

const LETTER = String.raw`\p{L}\p{N}\p{M}`;
const WORD = new RegExp(
  [
    // A flag, or an emoji with its modifiers and ZWJ sequence.
    String.raw`\p{RI}{2}|\p{ExtPict}(?:[\p{EMod}\ufe0f\u{e0020}-\u{e007f}]|\u200d\p{ExtPict})*`,
    // In scripts without spaces, each letter is a token. Japanese has half-width voicing marks.
    String.raw`[[${LETTER}]&&[${SPACELESS_SCRIPTS}]][\p{M}\uff9e\uff9f]*`,
    // Words may contain soft hyphens and other invisible format characters.
    String.raw`[[${LETTER}]--[${SPACELESS_SCRIPTS}]][[${LETTER}\p{Cf}]--[${SPACELESS_SCRIPTS}]]*`,
  ].join('|'),
  'gv',
);

const ASCII_WORD = /[a-z0-9]+/g;

/**
 * Normalises a text for the index: case-folded tokens, separated only by spaces or ASCII punctuation, so that FTS5's
 * `ascii` tokenizer sees the same tokens.
 */
export function normalizeForSearch(text: string): string {
  if (isAscii(text)) return text.toLowerCase();
  return tokenize(text)
    .map(({ plain }) => plain)
    .join(' ');
}

/** Minimum length for a substring match; shorter terms match only as prefixes. */
const SUBSTRING_LETTERS_MIN = 3;

/** The substring that a term may match anywhere in a word; null if it gets no substring match. */
export function substringOfTerm({ isExact, text }: SearchTerm): string | null {
  const [word, ...others] = tokenize(text);
  if (isExact || word === undefined || others.length > 0) return null;
  return Array.from(word.plain).length < SUBSTRING_LETTERS_MIN ? null : word.plain;
}

interface Matches {
  /** The matched ranges, ascending. */
  readonly marks: readonly HighlightRange[];
  /** Every term matched. */
  readonly hasAll: boolean;
}

/** A normalised search term. */
interface Phrase {
  readonly words: readonly string[];
  readonly isExact: boolean;
  readonly part: string | null;
}

/** Matches all terms in one pass, since the text may be long and the terms many. */
export function matchSearchTerms(text: string, { words }: Pick<ParsedSearch, 'words'>): Matches {
  const tokens = tokenize(text);
  const wanted = words.map(phraseOf);
  const missing = new Set(wanted);
  const marks: HighlightRange[] = [];
  for (let first = 0; first < tokens.length; first++) {
    for (const phrase of wanted) {
      const mark = matchAt(text, tokens, first, phrase);
      if (mark === null) continue;
      missing.delete(phrase);
      marks.push(mark);
    }
  }
  return { marks: withoutOverlaps(marks), hasAll: missing.size === 0 };
}

function phraseOf(word: SearchTerm): Phrase {
  const words = tokenize(word.text).map(({ plain }) => plain);
  return { words, isExact: word.isExact, part: substringOfTerm(word) };
}

/** Of overlapping ranges the first is kept, and of those with the same start the longest. */
function withoutOverlaps(marks: readonly HighlightRange[]): readonly HighlightRange[] {
  let end = 0;
  return marks
    .toSorted(([from, to], [otherFrom, otherTo]) => from - otherFrom || otherTo - to)
    .filter(([from, to]) => {
      if (from < end) return false;
      end = to;
      return true;
    });
}

/** The range of a phrase that starts in token `first`; null if it does not match there. */
function matchAt(
  text: string,
  tokens: readonly Token[],
  first: number,
  { isExact, part, words }: Phrase,
): HighlightRange | null {
  const word = tokens[first] as Token;
  if (part !== null) {
    const from = word.plain.indexOf(part);
    return from === -1 ? null : rangeIn(text, word, from, from + part.length);
  }
  const last = words.length - 1;
  for (let i = 0; i <= last; i++) {
    const plain = tokens[first + i]?.plain ?? '';
    const wanted = words[i] as string;
    if (isExact || i < last ? plain !== wanted : !plain.startsWith(wanted)) return null;
  }
  const end = tokens[first + last];
  if (end === undefined) return null;
  return [word.at[0], rangeIn(text, end, 0, (words[last] as string).length)[1]];
}

/** One letter with its combining marks. */
const WITH_MARKS = /\P{M}[\p{M}\p{Cf}]*/gu;

/** Maps a range of a normalised token back to the text. A letter that was folded to two is included whole. */
function rangeIn(
  text: string,
  { at: [start, end], plain }: Token,
  from: number,
  to: number,
): HighlightRange {
  if (from === 0 && to === plain.length) return [start, end];
  const word = text.slice(start, end);
  if (isAscii(word)) return [start + from, start + to];
  let letters = 0;
  let markStart = start;
  let markEnd = start;
  for (const [letter] of word.matchAll(WITH_MARKS)) {
    if (letters >= to) break;
    if (letters <= from) markStart = markEnd;
    letters += normalizeToken(letter).length;
    markEnd += letter.length;
  }
  return [markStart, markEnd];
}

/**
 * How well a name matches a query, the best first: the query is the `whole` name or its `start`, each of its words begins one of the
 * name's `words`, or one of them is only a `part` of a word.
 */
export const NAME_MATCHES = ['whole', 'start', 'words', 'part'] as const;

/**
 * The one matcher for the names of people, groups, topics and commands. Each word of the query must match another part of the name, in
 * any order, by the same rules as in a message. Null if one does not.
 */
export function nameMatchOf(name: string, query: string): (typeof NAME_MATCHES)[number] | null {
  const [plainName, plainQuery] = [foldCaseAndDiacritics(name), foldCaseAndDiacritics(query)];
  if (plainName.startsWith(plainQuery)) return plainName === plainQuery ? 'whole' : 'start';
  const tokens = tokenize(name);
  const taken: HighlightRange[] = [];
  const isFree = (mark: HighlightRange | null): mark is HighlightRange =>
    mark !== null && taken.every(([from, to]) => to <= mark[0] || mark[1] <= from);
  // The longest word chooses first, since it fits the fewest places.
  for (const text of query.split(/\s+/u).sort((a, b) => b.length - a.length)) {
    const phrase = phraseOf({ text, isExact: false });
    if (phrase.words.length === 0) continue;
    const mark = tokens.map((_, first) => matchAt(name, tokens, first, phrase)).find(isFree);
    if (mark === undefined) return null;
    taken.push(mark);
  }
  return taken.every(([from]) => tokens.some(({ at }) => at[0] === from)) ? 'words' : 'part';
}

export function nameMatches(name: string, query: string): boolean {
  return nameMatchOf(name, query) !== null;
}

function tokenize(text: string): readonly Token[] {
  const isAsciiText = isAscii(text);
  const found = (isAsciiText ? text.toLowerCase() : text).matchAll(isAsciiText ? ASCII_WORD : WORD);
  const words = Array.from(found, (match): Token => {
    const [word] = match;
    return {
      plain: isAsciiText ? word : normalizeToken(word),
      at: [match.index, match.index + word.length],
    };
  });
  // A lone combining mark may normalise to the empty string.
  return isAsciiText ? words : words.filter(({ plain }) => plain !== '');
}

/** Selects the fast path, which most texts take. */
function isAscii(text: string): boolean {
  return /^[\t-\r -~]*$/.test(text);
}

/** Skin tone modifiers, and the ASCII punctuation that characters like ⑴ decompose to. */
const NON_WORD_CHARACTERS = /[\p{EMod}\t-\r -/:-@[-`{-~]/gu;

/** Characters that need no folding. Chinese texts have thousands of them, each a token. */
const NEEDS_NO_FOLDING = /^[a-z0-9\u4e00-\u9fff]*$/;

function normalizeToken(word: string): string {
  if (NEEDS_NO_FOLDING.test(word)) return word;
  const plain = foldCaseAndDiacritics(word);
  if (NEEDS_NO_FOLDING.test(plain)) return plain;
  // Korean is typed jamo by jamo, so syllables are decomposed: 하 is a prefix of 학교.
  return plain
    .replaceAll(/[가-힣]+/gu, (syllables) => syllables.normalize('NFD'))
    .replaceAll(NON_WORD_CHARACTERS, '');
}
