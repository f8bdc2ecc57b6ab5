/** Parsing of search queries, and matching them in a text. */
import {
  matchSearchTerms,
  nameMatches,
  nameMatchOf,
  normalizeForSearch,
  parseSearch,
} from './search-text.ts';
import { FINDS, partsOf } from './testing/search-cases.ts';
import { expect, test } from 'vitest';

test('words, names and dates are parsed, and an incomplete filter is ignored', () => {
  expect(
    parseSearch('from:ada "see you" soo before:2026-12-01 after:2026-1 !! from:"Émile Z'),
  ).toEqual({
    words: [
      { text: 'see you', isExact: true },
      { text: 'soo', isExact: false },
    ],
    from: ['ada', 'Émile Z'],
    topics: [],
    has: [],
    before: '2026-12-01',
    after: null,
  });
});

test('filters have German names too', () => {
  const english = parseSearch('from:ada has:picture before:2026-12-01 after:2026-11-01');
  expect(english.has).toEqual(['picture']);
  expect(parseSearch('von:ada hat:foto vor:2026-12-01 ab:2026-11-01')).toEqual(english);
});

test.each([
  ['GRO', ['Grö']],
  ['oss', ['öß']],
  ['e-mai', ['e-mai']],
  ['elan', ['Élan']],
  ['"ela"', []],
  ['"elan vital"', ['Élan vital']],
  ['世界', ['世界']],
  ['mail gro', ['Grö', 'mail']],
  ['öße grö', ['Grö']],
])('%s is found', (query, marked) => {
  const text = 'Größe: 你好世界, e-mail. Élan vital';
  const { marks } = matchSearchTerms(text, parseSearch(query));
  expect(marks.map(([from, to]) => text.slice(from, to))).toEqual(marked);
});

test.each(FINDS)('texts are found in every language: $language', ({ found, other, text }) => {
  const isFound = (query: string): boolean => matchSearchTerms(text, parseSearch(query)).hasAll;
  expect(found.filter((query) => !isFound(query))).toEqual([]);
  expect(other.filter(isFound)).toEqual([]);
  expect(partsOf(text).filter((part) => !isFound(part))).toEqual([]);
});

test.each([
  ['maschine', 'Spülmaschinen', 'maschine'],
  ['dampf', 'Donau\u00addampf\u00adschiff', 'dampf\u00ad'],
  ['학교', '고등학교에서', '학교'],
  ['ana', 'Banana', 'ana'],
])('%s is marked in %s', (query, text, marked) => {
  const { marks } = matchSearchTerms(text, parseSearch(query));
  expect(marks.map(([from, to]) => text.slice(from, to))).toEqual([marked]);
});

test('all terms must match, including those with a common prefix', () => {
  const hasAll = (query: string): boolean =>
    matchSearchTerms('See you soon', parseSearch(query)).hasAll;
  expect(['soon see', 's so soo', '"see you" you'].map(hasAll)).toEqual([true, true, true]);
  expect(['soon later', '"you see"', '"soon you"'].map(hasAll)).toEqual([false, false, false]);
});

test('a long pasted query is truncated, and still matches its text', () => {
  const text = 'It was the best of times, it was the worst of times, it was the age of wisdom. ';
  const { words } = parseSearch(text.repeat(50));
  expect(words.length).toBeLessThan(100);
  expect(matchSearchTerms(text, { ...parseSearch(text), words }).hasAll).toBe(true);
  expect(parseSearch(`"${text.repeat(50)}`).words[0]?.text.length).toBeLessThan(400);
});

test('normalisation ignores case, accents and Unicode composition', () => {
  expect(normalizeForSearch('Élan Vital')).toBe(normalizeForSearch('e\u0301lan vital'));
  expect(nameMatches('Ada Lovelace', 'love')).toBe(true);
  expect(nameMatches('Ada Lovelace', 'lace')).toBe(true);
  expect(nameMatches('Ada Lovelace', 'ce')).toBe(false);
  expect(nameMatches('Łukasz İnan', 'lukasz in')).toBe(true);
});

test.each([
  ['Nora Marie Lindqvist', 'nora marie lindqvist', 'whole'],
  ['Nora Marie Lindqvist', 'Nora M', 'start'],
  ['Nora Marie Lindqvist', 'Nora Lindqvist', 'words'],
  ['Nora Marie Lindqvist', 'Lindqvist, Nora', 'words'],
  ['Nora Marie Lindqvist', 'no li', 'words'],
  ['Nora Marie Lindqvist', 'qvist nora', 'part'],
  ['Nora Marie Lindqvist', 'Nora Berg', null],
  ['Nora Marie Lindqvist', 'Nora n', null],
  ['Anna Adler', 'a an', 'words'],
  ['山田太郎', '太郎', 'words'],
  ['山田太郎', '太郎　山田', 'words'],
  ['山田太郎', '郎太', null],
  ['김철수', '철수', 'part'],
])('the name %s matches “%s”: %s', (name, query, match) => {
  expect(nameMatchOf(name, query)).toBe(match);
});

test('a kind that is a property of every object is no kind', () => {
  expect(parseSearch('has:constructor has:__proto__').has).toEqual([]);
});
