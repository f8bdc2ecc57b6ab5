/** Keeps the unread divider above all new messages while pending ones change their positions. Pure. */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import type { RowIndex, Row } from '../../../shared/view/row.ts';
import type { AttentionState, ChatState } from '../chat-state.ts';
import type { ConversationState } from './conversation.ts';
import { isWrittenBy } from '../../../shared/sender.ts';

export interface DividerUpdate {
  readonly before: Pick<ChatState, 'attention' | 'conversation'>;
  readonly selfPerson: PersonKey | null;
  /** The final rows that have just changed. */
  readonly final?: readonly Row[];
  /** Other members' messages that are shown for the first time. The id is null for a batch whose rows are not loaded. */
  readonly arrived: readonly { readonly id: MessageId | null; readonly rowIndex?: RowIndex }[];
}

/**
 * Repositions a divider that is anchored to a pending message. Messages arrive from the mailbox in any order, and get their
 * sequence numbers in yet another, so the divider moves to the first of the messages that were below it or have just arrived.
 */
export function withDividerPlaced(
  attention: AttentionState,
  { foldedPending, rowCount }: ConversationState,
  update?: DividerUpdate,
): AttentionState {
  const { dividerIndex, dividerMessage, isDividerStale } = attention;
  if (dividerMessage === null) return attention;
  const hasSameAnchor =
    update?.before.attention.dividerMessage === dividerMessage && !isDividerStale;
  const arrived = hasSameAnchor ? update.arrived : [];
  const below = new Set([
    dividerMessage,
    ...arrived.map(({ id }) => id),
    ...(hasSameAnchor ? othersFrom(dividerMessage, update) : []),
  ]);
  const final = [...arrived, ...(update?.final ?? [])].flatMap(({ id, rowIndex }) =>
    below.has(id) ? (rowIndex ?? []) : [],
  );
  if (final.length > 0) {
    const first = final.reduce((a, b) => Math.min(a, b));
    return { ...attention, dividerIndex: first, dividerMessage: null };
  }
  const at = foldedPending.rows.findIndex(({ id }) => below.has(id));
  return {
    ...attention,
    dividerIndex: at === -1 ? dividerIndex : rowCount + at + 1,
    dividerMessage: foldedPending.rows[at]?.id ?? null,
  };
}

/** Other members' pending messages from `first` on, before the change. */
function othersFrom(first: MessageId, { before, selfPerson }: DividerUpdate): readonly MessageId[] {
  const { rows } = before.conversation.foldedPending;
  return rows
    .slice(rows.findIndex(({ id }) => id === first))
    .flatMap((row) => (isWrittenBy(row, selfPerson) ? [] : row.id));
}
