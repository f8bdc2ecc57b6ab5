/**
 * Multi-selection of messages, for copying, forwarding or deleting them together. Messages are tracked by id, not by
 * position.
 */
import type { MessageId } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ChatState, MessageSelection } from '../chat-state.ts';
import { messageById, pendingIndexOf, rowIndexOf } from './references.ts';
import { isText, rowsBetween, type ShownText } from './rows.ts';
import type { StateStore } from '../state-store.ts';

/** Selection limit, since each message is forwarded or deleted with its own request. */
export const SELECTION_MAX = 100;

export interface SelectionActions {
  /** Enters selection mode, with this message selected unless it is null. */
  readonly beginSelection: (messageId: MessageId | null) => void;
  /** Toggles a message. With `isRange`, selects all messages from the last toggled one to this one. */
  readonly toggleSelected: (messageId: MessageId, isRange: boolean) => void;
  readonly endSelection: () => void;
}

/** The selected messages in conversation order, except those deleted since. */
export function selectedMessages(state: ChatState): readonly ShownText[] {
  const { selection, conversation } = state;
  // Pending messages sort after final ones.
  const rank = ({ id, seq }: ShownText): number =>
    seq ?? conversation.seq + (pendingIndexOf(conversation, id) ?? 0);
  return [...(selection?.messages ?? [])]
    .flatMap((id) => messageById(state, id) ?? [])
    .filter(isText)
    .toSorted((a, b) => rank(a) - rank(b));
}

export function createSelectionActions(store: StateStore): SelectionActions {
  const change = (selection: MessageSelection | null): void =>
    store.apply({ kind: 'selection-changed', selection });
  const reportLimit = (): void => store.showWarning(t.selection.most(SELECTION_MAX));

  function add(messages: readonly MessageId[], last: MessageId): void {
    const chosen = selectedMessages(store.getState()).map(({ id }) => id);
    const all = new Set([...chosen, ...messages]);
    if (all.size > SELECTION_MAX) reportLimit();
    else change({ messages: all, lastToggled: last });
  }

  function addRange(first: MessageId, last: MessageId): void {
    const { conversation, referencedRows } = store.getState();
    const rowIndexes = [first, last].map(
      (id) => rowIndexOf(conversation, id) ?? referencedRows.get(id)?.rowIndex ?? 0,
    );
    const from = Math.min(...rowIndexes);
    const to = Math.max(...rowIndexes);
    if (from === 0) {
      add([last], last);
      return;
    }
    const ids = rowsBetween(conversation, { from, to })
      ?.filter(isText)
      .map(({ id }) => id);
    // Report a range with unloaded rows as too long. It nearly always is, because the list loads the rows around both of its ends.
    if (ids === undefined) reportLimit();
    else add(ids, last);
  }

  return {
    beginSelection: (message) =>
      change({ messages: new Set(message === null ? [] : [message]), lastToggled: message }),
    toggleSelected: (message, isRange) => {
      const { selection } = store.getState();
      if (selection === null) return;
      const { lastToggled, messages } = selection;
      if (isRange && lastToggled !== null) addRange(lastToggled, message);
      else if (messages.has(message)) {
        change({
          messages: new Set([...messages].filter((id) => id !== message)),
          lastToggled: message,
        });
      } else add([message], message);
    },
    endSelection: () => change(null),
  };
}
