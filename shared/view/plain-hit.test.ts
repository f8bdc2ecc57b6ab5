/** Tests of search hits without markup. */
import { expect, test } from 'vitest';
import { asSpoiler } from '../markup/spoilers.ts';
import { plainHitOf } from './plain-hit.ts';
import { matchSearchTerms, parseSearch, searchableTextOf } from './search-text.ts';

test.each([
  [{ text: 'The **staging** cluster' }, 'stag', 'The staging cluster', ['stag']],
  [{ text: '> `a`\n\n~~old~~ *lake*' }, 'lake old', 'a\n\nold *lake*', ['old', 'lake']],
  [{ text: '`a||lake||b`' }, 'lake', 'a||lake||b', ['lake']],
  [{ text: '2*3*4 by the lake' }, 'lake', '2*3*4 by the lake', ['lake']],
  [{ text: `**lake** ${asSpoiler('lake')}` }, 'lake', 'lake [Spoiler]', ['lake']],
  [{ text: '**See**', file: { name: '*lake*.txt' } }, 'lake', 'See\n*lake*.txt', ['lake']],
  [{ text: '**See**' }, 'from:ada', 'See', []],
])('%j, found by “%s”', (content, query, text, marked) => {
  const search = parseSearch(query);
  const { marks } = matchSearchTerms(searchableTextOf(content), search);
  const hit = plainHitOf(content, marks, search);
  expect([hit.text, hit.marks.map((mark) => hit.text.slice(...mark))]).toEqual([text, marked]);
});
