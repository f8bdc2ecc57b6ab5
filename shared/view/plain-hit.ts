/** A search hit as lists show it. Pure. */
import { plainText } from '../markup/plain-text.ts';
import { beginningOf } from '../markup/spoilers.ts';
import {
  type HighlightRange,
  matchSearchTerms,
  type ParsedSearch,
  searchableTextOf,
} from './search-text.ts';

/** This much is kept after the first match, UTF-16 units: more than a list displays, also once the markup is gone. */
const AFTER_MATCH = 1_000;

/** The searchable text without its markup, and the matches in it. `marks` are those in the indexed text, which has the markup. `shown` is the message's text as its reader gets it. */
export function plainHitOf(
  content: Parameters<typeof searchableTextOf>[0],
  marks: readonly HighlightRange[],
  search: Pick<ParsedSearch, 'words'>,
  shown = content.text,
): { readonly text: string; readonly marks: readonly HighlightRange[] } {
  const length = (marks[0]?.[1] ?? 0) + AFTER_MATCH;
  const plain = plainText(beginningOf(shown, length));
  const beside = searchableTextOf({ ...content, text: '' });
  const text = [plain, beside].filter((words) => words !== '').join('\n');
  const isChanged = plain !== content.text && marks.length > 0;
  return { text, marks: isChanged ? matchSearchTerms(text, search).marks : marks };
}
