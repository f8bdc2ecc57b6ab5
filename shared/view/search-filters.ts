/** A search's filters as a predicate on rows, for the messages that the full-text index does not cover. Pure. */
import type { PersonKey, TopicView } from '../model.ts';
import { asciiDigits } from '../util/digits.ts';
import type { PendingMessageRow } from './fold-pending.ts';
import type { Row } from './row.ts';
import {
  attachmentKindOf,
  isEmptySearch,
  LINK_PARTS,
  matchingTopicIds,
  nameMatches,
  parseSearch,
  searchableTextOf,
} from './search-text.ts';

/** A message with its content, final or pending. */
export type TextRow = (Row | PendingMessageRow) & { readonly kind: 'text' };

/** A date jumps to a single final row. */
const JUMP_QUERY = /^\s*\d{4}-\d\d-\d\d\s*$/;

/**
 * Builds a predicate for the query's filters, ignoring its terms. Null if the query is empty, or is only a date. `startOf`
 * returns a day's local midnight.
 */
export function searchFilterOf(
  query: string,
  nameOf: (author: PersonKey) => string,
  allTopics: readonly TopicView[],
  startOf: (day: string) => number,
): ((row: TextRow) => boolean) | null {
  const wanted = parseSearch(query);
  if (isEmptySearch(wanted) || JUMP_QUERY.test(asciiDigits(query))) return null;
  const { after, before, from, has, hasLink } = wanted;
  const topics = matchingTopicIds(wanted, allTopics);
  const isFrom = ({ author, program }: TextRow, part: string): boolean =>
    nameMatches(nameOf(author), part) || (program !== undefined && nameMatches(program, part));
  return (row) =>
    (from.length === 0 || from.some((part) => isFrom(row, part))) &&
    (after === null || row.writtenAt >= startOf(after)) &&
    (before === null || row.writtenAt < startOf(before)) &&
    (has.length === 0 || has.some((kind) => kind === attachmentKindOf(row))) &&
    (hasLink !== true ||
      LINK_PARTS.some((part) => searchableTextOf(row).toLowerCase().includes(part))) &&
    (topics === null || topics.includes(row.topic ?? ''));
}
