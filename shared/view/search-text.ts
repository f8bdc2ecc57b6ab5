/**
 * What somebody types to find something: words, and what narrows them down (`from:ada`, `in:trip`, `has:picture`, `before:2026-12-01`,
 * `after:2026-12-01`), in every language of the app. Also where those words stand in a text. Letters are compared as
 * shared/markup/fold-case.ts writes them. Pure.
 */

import type { TopicId, TopicView } from '../model.ts';
import type { Media } from '../record/attachment.ts';
import type { Text } from '../record/contents.ts';
import type { LinkPreview } from '../record/link-preview.ts';
import { plainLetters } from '../markup/fold-case.ts';
import { SPACELESS } from '../markup/word-boundaries.ts';

/** What can come with a text. */
export type Thing = Media | 'list';

/** A search as it was typed. */
export interface SearchText {
  /** All of them have to be in the text. */
  readonly words: readonly SearchWord[];
  /** Parts of names; any of them is enough. */
  readonly from: readonly string[];
  /** Parts of the names of topics; any of them is enough. */
  readonly topics: readonly string[];
  /** Any of these came with it; none if that does not matter. */
  readonly has: readonly Thing[];
  /** Written before this day, `YYYY-MM-DD`; null for any. */
  readonly before: string | null;
  /** Written on this day or later. */
  readonly after: string | null;
}

/** One or more words in a row. */
export interface SearchWord {
  readonly text: string;
  /** It stood in quotation marks. Otherwise a part of a word is enough, see {@link partOf}. */
  readonly isExact: boolean;
}

/** `name:"several words"`, `name:word`, `"several words"` or `word`; the closing mark may still be missing. */
const PART = /(?:(from|von|in|has|hat|before|vor|after|ab):)?(?:"([^"]*)("?)|(\S+))/giu;
/** What each name means. */
const MEANINGS: Readonly<Record<string, 'from' | 'in' | 'has' | 'before' | 'after'>> = {
  ...{ from: 'from', in: 'in', has: 'has', before: 'before', after: 'after' },
  ...{ von: 'from', hat: 'has', vor: 'before', ab: 'after' },
};
/** What people call these things. */
const KINDS: Readonly<Record<string, Thing>> = {
  ...{ list: 'list', poll: 'list', liste: 'list', umfrage: 'list' },
  ...{ file: 'file', picture: 'picture', photo: 'picture', video: 'video', sound: 'sound' },
  ...{ datei: 'file', bild: 'picture', foto: 'picture', ton: 'sound' },
};
const DAY = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;

/**
 * More than this of what was typed does not count, UTF-16 units: somebody has pasted a long text, and its beginning finds
 * it. Every word is looked for in every text.
 */
const TYPED_MAX = 300;

/** All words by which a message is found: its text, its options, the name of its file, and the title behind its link. */
export function findableIn(
  said: Pick<Text, 'file' | 'list' | 'text'> & { readonly linkPreview?: LinkPreview },
): string {
  const { file, linkPreview, list, text } = said;
  const labels = list?.options.map(({ label }) => label) ?? [];
  const names = [file?.name ?? '', linkPreview?.title ?? ''];
  return [text, ...labels, ...names].filter((words) => words !== '').join('\n');
}

/** What came with a text; null if nothing did. */
export function thingIn({ file, list }: Pick<Text, 'file' | 'list'>): Thing | null {
  return list === undefined ? (file?.media ?? null) : 'list';
}

/** Whether a search asks for nothing yet. */
export function isEmptySearch({ after, before, from, has, topics, words }: SearchText): boolean {
  const parts = words.length + from.length + has.length + topics.length;
  return parts === 0 && after === null && before === null;
}

/** The ids of the topics that a search is limited to; null if it names none. */
export function topicsMeant(
  { topics }: SearchText,
  known: readonly TopicView[],
): readonly TopicId[] | null {
  if (topics.length === 0) return null;
  return known
    .filter(({ name }) => topics.some((part) => isCalled(name, part)))
    .map(({ id }) => id);
}

/** Reads what was typed. What narrows nothing down yet, like half a date, is left out. */
export function parseSearch(typed: string): SearchText {
  const words: SearchWord[] = [];
  const from: string[] = [];
  const topics: string[] = [];
  const has: Thing[] = [];
  const days = new Map<string, string>();
  for (const [, by = '', quoted, closed, word = ''] of typed.slice(0, TYPED_MAX).matchAll(PART)) {
    const text = (quoted ?? word).trim();
    const meaning = MEANINGS[by.toLowerCase()];
    if (wordsIn(text).length === 0) continue;
    if (meaning === undefined) words.push({ text, isExact: closed === '"' });
    else if (meaning === 'from') from.push(text);
    else if (meaning === 'in') topics.push(text);
    else if (meaning === 'has') has.push(...kindCalled(text));
    else if (DAY.test(text)) days.set(meaning, text);
  }
  return {
    words,
    from,
    topics,
    has,
    before: days.get('before') ?? null,
    after: days.get('after') ?? null,
  };
}

function kindCalled(name: string): readonly Thing[] {
  const kind = KINDS[name.toLowerCase()];
  return kind === undefined ? [] : [kind];
}

/** Part of a text: from one index to before another, UTF-16 units. */
export type Mark = readonly [from: number, to: number];

/** A word as it is compared. */
interface Word {
  readonly plain: string;
  readonly at: Mark;
}

const LETTER = String.raw`\p{L}\p{N}\p{M}`;
const WORD = new RegExp(
  [
    // A flag, or an emoji with all that joins it.
    String.raw`\p{RI}{2}|\p{ExtPict}(?:[\p{EMod}\ufe0f\u{e0020}-\u{e007f}]|\u200d\p{ExtPict})*`,
    // Without spaces each letter counts as a word. Japanese has marks of half width.
    String.raw`[[${LETTER}]&&[${SPACELESS}]][\p{M}\uff9e\uff9f]*`,
    // Words may have soft hyphens in them, and other signs that nobody sees.
    String.raw`[[${LETTER}]--[${SPACELESS}]][[${LETTER}\p{Cf}]--[${SPACELESS}]]*`,
  ].join('|'),
  'gv',
);

const ASCII_WORD = /[a-z0-9]+/g;

/**
 * A text with its words as they are compared, and nothing but spaces or ASCII signs between them. Its words are those that
 * FTS5's tokenizer `ascii` sees.
 */
export function plainWords(text: string): string {
  if (isAscii(text)) return text.toLowerCase();
  return wordsIn(text)
    .map(({ plain }) => plain)
    .join(' ');
}

/** A part of a word finds it from so many letters on; fewer only find words that begin with them. */
const PART_LETTERS = 3;

/** What may stand anywhere in a word to find it; null if only the beginning of a word counts. */
export function partOf({ isExact, text }: SearchWord): string | null {
  const [word, ...others] = wordsIn(text);
  if (isExact || word === undefined || others.length > 0) return null;
  return Array.from(word.plain).length < PART_LETTERS ? null : word.plain;
}

/** What was found in a text. */
interface FoundIn {
  /** Where something stands that is looked for, ascending. */
  readonly marks: readonly Mark[];
  /** Everything that is looked for is there. */
  readonly hasAll: boolean;
}

/** Words in a row that are looked for, as they are compared. */
interface Phrase {
  readonly words: readonly string[];
  readonly isExact: boolean;
  readonly part: string | null;
}

/** Looks for words in a text, in one go: it may be long, and there may be many. */
export function findIn(text: string, { words }: Pick<SearchText, 'words'>): FoundIn {
  const there = wordsIn(text);
  const wanted = words.map(phraseOf);
  const missing = new Set(wanted);
  const marks: Mark[] = [];
  for (let first = 0; first < there.length; first++) {
    for (const phrase of wanted) {
      const mark = markOf(text, there, first, phrase);
      if (mark === null) continue;
      missing.delete(phrase);
      marks.push(mark);
    }
  }
  return { marks: withoutOverlaps(marks), hasAll: missing.size === 0 };
}

function phraseOf(word: SearchWord): Phrase {
  const words = wordsIn(word.text).map(({ plain }) => plain);
  return { words, isExact: word.isExact, part: partOf(word) };
}

/** Of marks that overlap, the first one stays, and the longest of those that begin at one place. */
function withoutOverlaps(marks: readonly Mark[]): readonly Mark[] {
  let end = 0;
  return marks
    .toSorted(([from, to], [otherFrom, otherTo]) => from - otherFrom || otherTo - to)
    .filter(([from, to]) => {
      if (from < end) return false;
      end = to;
      return true;
    });
}

/** Where a phrase stands that begins in this word; null if it does not. */
function markOf(
  text: string,
  there: readonly Word[],
  first: number,
  { isExact, part, words }: Phrase,
): Mark | null {
  const word = there[first] as Word;
  if (part !== null) {
    const from = word.plain.indexOf(part);
    return from === -1 ? null : markIn(text, word, from, from + part.length);
  }
  const last = words.length - 1;
  for (let i = 0; i <= last; i++) {
    const plain = there[first + i]?.plain ?? '';
    const wanted = words[i] as string;
    if (isExact || i < last ? plain !== wanted : !plain.startsWith(wanted)) return null;
  }
  const end = there[first + last];
  if (end === undefined) return null;
  return [word.at[0], markIn(text, end, 0, (words[last] as string).length)[1]];
}

/** One letter with its marks. */
const WITH_MARKS = /\P{M}[\p{M}\p{Cf}]*/gu;

/** Where a part of a plain word stands in the text. A letter may have become two: then all of it is marked. */
function markIn(text: string, { at: [start, end], plain }: Word, from: number, to: number): Mark {
  if (from === 0 && to === plain.length) return [start, end];
  const word = text.slice(start, end);
  if (isAscii(word)) return [start + from, start + to];
  let [letters, markStart, markEnd] = [0, start, start];
  for (const [letter] of word.matchAll(WITH_MARKS)) {
    if (letters >= to) break;
    if (letters <= from) markStart = markEnd;
    letters += plainWord(letter).length;
    markEnd += letter.length;
  }
  return [markStart, markEnd];
}

/** Whether a name has what was typed, by the same rules as a text. */
export function isCalled(name: string, typed: string): boolean {
  const phrase = phraseOf({ text: typed, isExact: false });
  const there = wordsIn(name);
  return phrase.words.length === 0 || there.some((_, i) => markOf(name, there, i, phrase) !== null);
}

function wordsIn(text: string): readonly Word[] {
  const isPlain = isAscii(text);
  const found = (isPlain ? text.toLowerCase() : text).matchAll(isPlain ? ASCII_WORD : WORD);
  const words = Array.from(found, (match): Word => {
    const [word] = match;
    return {
      plain: isPlain ? word : plainWord(word),
      at: [match.index, match.index + word.length],
    };
  });
  // Of a mark that belongs to no letter nothing may be left.
  return isPlain ? words : words.filter(({ plain }) => plain !== '');
}

/** Most texts are, and take a part of the time: other letters need a closer look. */
function isAscii(text: string): boolean {
  return /^[\t-\r -~]*$/.test(text);
}

/** Colours of skin, and signs that letters like ⑴ are made of. */
const NO_PART_OF_WORDS = /[\p{EMod}\t-\r -/:-@[-`{-~]/gu;

/** Letters that stay as they are. Chinese texts have thousands of them, each a word. */
const IS_PLAIN = /^[a-z0-9\u4e00-\u9fff]*$/;

function plainWord(word: string): string {
  if (IS_PLAIN.test(word)) return word;
  const plain = plainLetters(word);
  if (IS_PLAIN.test(plain)) return plain;
  // Korean is typed letter by letter: 하 is on the way to 학교.
  return plain
    .replaceAll(/[가-힣]+/gu, (syllables) => syllables.normalize('NFD'))
    .replaceAll(NO_PART_OF_WORDS, '');
}
