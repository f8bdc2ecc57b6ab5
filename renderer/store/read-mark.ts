/** Tells the main process how far the user has read in the selected group. */
import type { MessageId } from '../../shared/model.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { ChatState } from './chat-state.ts';
import { finalRowAt, topicFilterOf } from './conversation/conversation.ts';
import { isText, rowAt, totalRowCount } from './conversation/rows.ts';
import { isSamePlace, type Place, shownPlace } from './composer/place.ts';
import { isOwnMessage } from './selectors.ts';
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

/**
 * Writing in a conversation whose rows are on screen marks it as read. Call it before sending, so that the text's letter carries the read
 * receipt. Writing in a thread does not, since the conversation may be covered.
 */
export function reportReadByWriting(requests: IpcRequests, state: ChatState, place: Place): void {
  const { attention, conversation, destination, isCached } = state;
  const isMarked = attention.isViewingEnd && !attention.hasMissedMessages;
  if (!isCached && !isMarked && destination === null && isSamePlace(place, shownPlace(state)))
    void requests.markRead({ seq: conversation.seq, ...topicFilterOf(conversation) });
}

/**
 * Marks the rows up to `rowIndex` as read, and lowers the unread count.
 * Does nothing in a topic view, because the read marks of pending messages are per author and span all topics.
 */
export async function reportReadUpTo(
  requests: IpcRequests,
  store: StateStore,
  rowIndex: RowIndex,
): Promise<void> {
  const { app, conversation, isCached } = store.getState();
  if (isCached || conversation.topic !== undefined) return;
  const pending = conversation.foldedPending.rows[rowIndex - conversation.rowCount - 1]?.id;
  const seq = pending === undefined ? finalRowAt(conversation, rowIndex)?.seq : conversation.seq;
  if (seq === undefined) return;
  const unread = await requests.markPartlyRead({ seq, ...(pending !== undefined && { pending }) });
  const now = store.getState();
  const isCurrent =
    now.app.selected === app.selected &&
    totalRowCount(now.conversation) === totalRowCount(conversation);
  if (isCurrent && unread !== null) store.apply({ kind: 'partly-read', unread });
}

/**
 * Moves the read mark over the unread messages that the user has `seen` in a thread. A mark is a position in the conversation, so it stops
 * at the first unread message that was not seen.
 */
export async function reportReadInThread(
  requests: IpcRequests,
  store: StateStore,
  seen: ReadonlySet<MessageId>,
): Promise<void> {
  const { attention, conversation, isCached, status } = store.getState();
  const unread: { readonly id: MessageId; readonly rowIndex: RowIndex }[] = [];
  let rowIndex = totalRowCount(conversation);
  for (; rowIndex > 0 && unread.length < attention.unreadCount; rowIndex -= 1) {
    const isLoaded = rowIndex > conversation.rowCount || finalRowAt(conversation, rowIndex);
    if (!isLoaded) return;
    const row = rowAt(conversation, rowIndex);
    if (isText(row) && !isOwnMessage(status, row)) unread.unshift({ id: row.id, rowIndex });
  }
  if (isCached || unread.length === 0) return;
  const firstUnseen = unread.findIndex(({ id }) => !seen.has(id));
  const lastSeen = unread[firstUnseen - 1];
  if (lastSeen !== undefined) await reportReadUpTo(requests, store, lastSeen.rowIndex);
  if (firstUnseen !== -1) return;
  store.apply({ kind: 'attention-changed', isViewingEnd: true });
  store.apply({ kind: 'attention-changed', isViewingEnd: attention.isViewingEnd });
}
