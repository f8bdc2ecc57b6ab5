/**
 * Searches the messages that the last full-text search could not cover: pending ones, and those that became final
 * since. Each is scanned once for a query. The view database (main/view/) searches older messages by
 * the same rules. Pure.
 */
import type { SearchHit } from '../../../shared/ipc/contract.ts';
import type { Seq } from '../../../shared/model.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { isErasedOrHidden, type Row } from '../../../shared/view/row.ts';
import { type AnyTextRow, searchFilterOf } from '../../../shared/view/search-filters.ts';
import {
  type HighlightRange,
  matchSearchTerms,
  parseSearch,
  searchableTextOf,
} from '../../../shared/view/search-text.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { authorName } from '../../store/selectors.ts';

/** A message and the ranges of its text that match. */
interface NewHit {
  readonly row: AnyTextRow;
  readonly marks: readonly HighlightRange[];
}

/** A hit from the view database or from this module. */
export type AnyHit = SearchHit | NewHit;

/** Limits on the final rows and characters scanned. The next full search finds the rest. */
const FINAL_MAX = 200;
const LETTERS_MAX = 256 * 1024;

/** Returns the newest `limit` hits. The last full search covered final rows up to sequence number `searched`. */
export function findNewHits(
  { conversation, status }: Pick<ChatState, 'conversation' | 'status'>,
  query: string,
  searched: Seq,
  limit = Infinity,
): readonly NewHit[] {
  const wanted = parseSearch(query);
  const passes = searchFilterOf(
    query,
    (author) => authorName(status, author),
    status?.topics ?? [],
    (day) => new Date(`${day}T00:00`).getTime(),
  );
  if (passes === null) return [];
  const rows = [
    ...conversation.foldedPending.rows.toReversed(),
    ...finalAfter(conversation, searched),
  ];
  const hits: NewHit[] = [];
  for (const row of rows) {
    if (hits.length === limit) break;
    if (row.kind !== 'text' || !passes(row)) continue;
    let match = matches.get(row);
    if (match?.query !== query)
      match = { query, ...matchSearchTerms(searchableTextOf(row), wanted) };
    matches.set(row, match);
    if (match.hasAll) hits.push({ row, marks: match.marks });
  }
  return hits;
}

/** Each row's result for the latest query: the search is repeated whenever the conversation or the status changes. */
const matches = new WeakMap<
  object,
  { readonly query: string } & ReturnType<typeof matchSearchTerms>
>();

/** Whether a hit's message was deleted or hidden after the search, including by a pending record. */
export function isGoneSince(conversation: ConversationState, { row }: AnyHit): boolean {
  if (row.kind !== 'text' || !('seq' in row)) return false;
  // In a topic view, this position holds a different row.
  const loaded = finalRowAt(conversation, row.rowIndex);
  const now = loaded?.id === row.id ? loaded : row;
  return isErasedOrHidden(rowAfter(now, conversation.foldedPending.changes.get(row.id) ?? []));
}

/** The final rows after `seq`, newest first. */
function finalAfter(conversation: ConversationState, seq: Seq): readonly Row[] {
  const rows: Row[] = [];
  let letters = 0;
  for (let { rowCount: rowIndex } = conversation; rows.length < FINAL_MAX; rowIndex -= 1) {
    const row = finalRowAt(conversation, rowIndex);
    if (row === undefined || row.seq <= seq || letters > LETTERS_MAX) break;
    rows.push(row);
    letters += row.kind === 'text' ? row.text.length : 0;
  }
  return rows;
}
