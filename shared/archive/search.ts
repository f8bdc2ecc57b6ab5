/** Searches an archive with the syntax of the conversation's search: words, `from:`, `before:` and `after:`. Pure. */
import { concealMarkedSpoilers } from '../markup/spoilers.ts';
import { matchSearchTerms, nameMatches, type ParsedSearch } from '../view/search-text.ts';
import type { ArchivedMessage } from './archive.ts';

/** UTF-16 units to search before yielding to the event loop. */
const STEP_LENGTH = 20_000;

/** The indexes of the matching messages, ascending. */
export async function searchArchive(
  messages: readonly ArchivedMessage[],
  search: ParsedSearch,
  pause: () => Promise<void>,
): Promise<readonly number[]> {
  const { after, before, from, has, words } = search;
  const authors = new Map<string, boolean>();
  const isFrom = (author: string): boolean => {
    const isMatch = authors.get(author) ?? from.some((part) => nameMatches(author, part));
    authors.set(author, isMatch);
    return isMatch;
  };
  const hits: number[] = [];
  let searched = 0;
  for (const [index, { author, hadAttachment, text, time }] of messages.entries()) {
    searched += text.length + author.length + 1;
    if (searched > STEP_LENGTH) {
      searched = 0;
      await pause();
    }
    if ((before !== null && time >= before) || (after !== null && time < after)) continue;
    if ((from.length > 0 && !isFrom(author)) || (has.length > 0 && !hadAttachment)) continue;
    if (words.length === 0 || matchSearchTerms(concealMarkedSpoilers(text), search).hasAll)
      hits.push(index);
  }
  return hits;
}
