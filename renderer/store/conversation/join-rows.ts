/** How the list shows “joined” rows: many in a row as one, and under the day of the newcomer's greeting. */
import type { PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { dayOf } from '../../text/dates.ts';
import { type ConversationState, finalRowAt } from './conversation.ts';

/** Of three or more consecutive joins on one day, the last shows all their people, and the others none. Null for any other row. */
export function foldedJoinsAt(
  conversation: ConversationState,
  rowIndex: RowIndex,
): readonly PersonKey[] | null {
  const row = finalRowAt(conversation, rowIndex);
  if (row?.kind !== 'joined') return null;
  const peopleAt = (at: RowIndex): readonly PersonKey[] | null => {
    const other = at < 1 ? undefined : finalRowAt(conversation, at);
    return other?.kind === 'joined' && dayOf(other.sentAt) === dayOf(row.sentAt)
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
 * The time by which a row is filed under a day; 0 if it is not loaded. A guest writes before a member admits it, so a join is no later
 * than the row that follows it.
 */
export function calendarTimeAt(conversation: ConversationState, rowIndex: RowIndex): number {
  const { foldedPending, rowCount } = conversation;
  const rowAt = (at: RowIndex) =>
    at > rowCount ? foldedPending.rows[at - rowCount - 1] : finalRowAt(conversation, at);
  let below = rowIndex;
  while (rowAt(below)?.kind === 'joined') below += 1;
  return Math.min(rowAt(rowIndex)?.sentAt ?? 0, rowAt(below)?.sentAt ?? Infinity);
}
