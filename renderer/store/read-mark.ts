/** Tells the main process how far the user has read in the selected group. */
import type { RowIndex } from '../../shared/view/row.ts';
import type { ChatState } from './chat-state.ts';
import { finalRowAt, topicFilterOf } from './conversation/conversation.ts';
import { totalRowCount } from './conversation/rows.ts';
import type { IpcRequests } from './requests.ts';
import type { StateStore } from './state-store.ts';

/** Marks everything as read whenever the user sees something new at the end. Returns the function that stops this. */
export function reportReadMark(requests: IpcRequests, store: StateStore): () => void {
  return store.subscribe((state, before) => {
    const { app, attention, conversation, phase, status } = state;
    // Don't mark from a cached screen: a read mark also covers all pending messages, and the cache may lack some of them.
    if (app.selected === null || phase.kind !== 'open' || state.isCached) return;
    // Before the status and the first entry have arrived, the conversation only appears empty.
    if (status === null || (conversation.seq === 0 && conversation.pending.length === 0)) return;
    // Missed messages count as read once their end is visible.
    if (
      !attention.isViewingEnd ||
      attention.hasMissedMessages ||
      attention.lastSeenRow < conversation.rowCount
    )
      return;
    const isSameConversation =
      before.app.selected === app.selected && before.conversation.topic === conversation.topic;
    const wasViewingEnd =
      before.attention.isViewingEnd && !before.attention.hasMissedMessages && isSameConversation;
    const hasNothingNew =
      before.attention.lastSeenRow === attention.lastSeenRow &&
      before.conversation.pending.length >= conversation.pending.length;
    if (wasViewingEnd && hasNothingNew && !before.isCached) return;
    void requests.markRead({ seq: conversation.seq, ...topicFilterOf(conversation) });
  });
}

/** Writing in a conversation marks it as read. Call it before sending, so that the text's letter carries the read receipt. */
export function reportReadByWriting(requests: IpcRequests, state: ChatState): void {
  const { attention, conversation, isCached } = state;
  const isMarked = attention.isViewingEnd && !attention.hasMissedMessages;
  if (!isCached && !isMarked)
    void requests.markRead({ seq: conversation.seq, ...topicFilterOf(conversation) });
}

/**
 * Marks the rows up to `rowIndex` as read, and resolves to the number of messages that stay unread; null if that is unknown or outdated.
 * Does nothing in a topic view, because the read marks of pending messages are per author and span all topics.
 */
export async function reportReadUpTo(
  requests: IpcRequests,
  store: StateStore,
  rowIndex: RowIndex,
): Promise<number | null> {
  const { app, conversation, isCached } = store.getState();
  if (isCached || conversation.topic !== undefined) return null;
  const pending = conversation.foldedPending.rows[rowIndex - conversation.rowCount - 1]?.id;
  const seq = pending === undefined ? finalRowAt(conversation, rowIndex)?.seq : conversation.seq;
  if (seq === undefined) return null;
  const unread = await requests.markPartlyRead({ seq, ...(pending !== undefined && { pending }) });
  const now = store.getState();
  const isCurrent =
    now.app.selected === app.selected &&
    totalRowCount(now.conversation) === totalRowCount(conversation);
  return isCurrent ? unread : null;
}
