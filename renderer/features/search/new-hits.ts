/**
 * Searches the messages that the last full-text search could not cover: pending ones, those with a pending edit, and
 * those that became final since. Each is scanned once for a query. The view database (main/view/) searches older messages by
 * the same rules. Pure.
 */
import type { SearchHit } from '../../../shared/ipc/contract.ts';
import type { MessageId, Seq } from '../../../shared/model.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { type Blocks, isShown } from '../../../shared/view/concealment.ts';
import type { Row } from '../../../shared/view/row.ts';
import { type TextRow, searchFilterOf } from '../../../shared/view/search-filters.ts';
import {
  type HighlightRange,
  matchSearchTerms,
  parseSearch,
  searchableTextOf,
} from '../../../shared/view/search-text.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { authorName } from '../../store/selectors.ts';
import { loadedRow } from '../../store/conversation/references.ts';

/** A message and the ranges of its text that match. */
interface NewHit {
  readonly row: TextRow;
  readonly marks: readonly HighlightRange[];
}

/** A hit from the view database or from this module. */
export type AnyHit = SearchHit | NewHit;

/** Limits on the final rows and characters scanned. The next full search finds the rest. */
const FINAL_MAX = 200;
const CHARACTERS_MAX = 256 * 1024;

/** Returns the newest `limit` hits. The last full search covered final rows up to sequence number `searched`. */
export function findNewHits(
  {
    blocks = {},
    conversation,
    referencedRows,
    status,
  }: Pick<ChatState, 'conversation' | 'referencedRows' | 'status'> & { readonly blocks?: Blocks },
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
  const edited = idsWithPendingEdits(conversation).flatMap((id) => {
    const row = loadedRow(conversation, id) ?? referencedRows.get(id);
    return row && row.seq <= searched ? row : [];
  });
  const { changes, rows: pending } = conversation.foldedPending;
  const final = [
    ...finalAfter(conversation, searched),
    ...edited.toSorted((a, b) => b.seq - a.seq),
  ];
  const rows = [
    ...pending.toReversed(),
    ...final.map((row) => rowAfter(row, changes.get(row.id) ?? [])),
  ];
  const hits: NewHit[] = [];
  for (const row of rows) {
    if (hits.length === limit) break;
    if (row.kind !== 'text' || !isShown(row, blocks) || !passes(row)) continue;
    let match = matches.get(row);
    if (match?.query !== query)
      match = { query, ...matchSearchTerms(searchableTextOf(row), wanted) };
    matches.set(row, match);
    if (match.hasAll) hits.push({ row, marks: match.marks });
  }
  return hits;
}

/** The messages with a pending edit. The search index still has their old text. */
export function idsWithPendingEdits({ foldedPending }: ConversationState): readonly MessageId[] {
  return [...foldedPending.changes].flatMap(([id, changes]) =>
    changes.some(({ kind }) => kind === 'edit') ? id : [],
  );
}

/** Caches each row's result for the latest query, because the search is repeated whenever the conversation or the status changes. */
const matches = new WeakMap<
  object,
  { readonly query: string } & ReturnType<typeof matchSearchTerms>
>();

/** Whether a hit's message was deleted, hidden or blocked after the search, including by a pending record. */
export function isGoneSince(
  conversation: ConversationState,
  { row }: AnyHit,
  blocks: Blocks,
): boolean {
  if (row.kind !== 'text' || !('seq' in row)) return false;
  // In a topic view, this index holds a different row.
  const loaded = finalRowAt(conversation, row.rowIndex);
  const current = loaded?.id === row.id ? loaded : row;
  return !isShown(rowAfter(current, conversation.foldedPending.changes.get(row.id) ?? []), blocks);
}

/** The final rows after `seq`, newest first. */
function finalAfter(conversation: ConversationState, seq: Seq): readonly Row[] {
  const rows: Row[] = [];
  let characters = 0;
  for (let { rowCount: rowIndex } = conversation; rows.length < FINAL_MAX; rowIndex -= 1) {
    const row = finalRowAt(conversation, rowIndex);
    if (row === undefined || row.seq <= seq || characters > CHARACTERS_MAX) break;
    rows.push(row);
    characters += row.kind === 'text' ? row.text.length : 0;
  }
  return rows;
}
