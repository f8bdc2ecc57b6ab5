/** Display rules for “joined” rows: collapses consecutive joins, and dates a join no later than the new member's greeting. */
import type { PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { dayOf } from '../../text/dates.ts';
import { type ConversationState, finalRowAt } from './conversation.ts';

/**
 * Collapses three or more consecutive join rows of one day. Returns all new members for the last row, an empty array for the earlier
 * rows, and null for a row that is not collapsed.
 */
export function collapsedJoinsAt(
  conversation: ConversationState,
  rowIndex: RowIndex,
): readonly PersonKey[] | null {
  const row = finalRowAt(conversation, rowIndex);
  if (row?.kind !== 'joined') return null;
  const peopleAt = (at: RowIndex): readonly PersonKey[] | null => {
    const other = at < 1 ? undefined : finalRowAt(conversation, at);
    return other?.kind === 'joined' && dayOf(other.writtenAt) === dayOf(row.writtenAt)
      ? other.people
      : null;
  };
  if (peopleAt(rowIndex + 1) !== null)
    return peopleAt(rowIndex + 2) !== null || peopleAt(rowIndex - 1) !== null ? [] : null;
  const run: (readonly PersonKey[])[] = [];
  for (let people = peopleAt(rowIndex); people !== null; people = peopleAt(rowIndex - run.length))
    run.unshift(people);
  return run.length < 3 ? null : run.flat();
}

/**
 * The timestamp that decides a row's day; 0 if the row is not loaded. A join's time is capped at that of the next row that is not a join,
 * because a guest writes a greeting before being admitted.
 */
export function calendarTimeAt(conversation: ConversationState, rowIndex: RowIndex): number {
  const { foldedPending, rowCount } = conversation;
  const rowAt = (at: RowIndex) =>
    at > rowCount ? foldedPending.rows[at - rowCount - 1] : finalRowAt(conversation, at);
  let below = rowIndex;
  while (rowAt(below)?.kind === 'joined') below += 1;
  return Math.min(rowAt(rowIndex)?.writtenAt ?? 0, rowAt(below)?.writtenAt ?? Infinity);
}
