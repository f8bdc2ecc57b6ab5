/** The open thread as a conversation of its own, and the pending answers that a message's thread counts. Pure. */
import type { RowsUpdate } from '../../../shared/ipc/contract.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { REPLIERS_MAX, type RowIndex } from '../../../shared/view/row.ts';
import type { FoldedPending } from '../../../shared/view/fold-pending.ts';
import type { ChatState } from '../chat-state.ts';
import { type ConversationState, EMPTY_CONVERSATION, withRows } from './conversation.ts';
import { recallPlace, recentPlacesWith, reconciled } from './recent-places.ts';
import { rowAt, type ShownMessage } from './rows.ts';

const authorsCache = new WeakMap<FoldedPending, ReadonlyMap<MessageId, readonly PersonKey[]>>();

/** The author of each pending answer in a thread, in order. */
function pendingAuthorsIn(
  { foldedPending }: ConversationState,
  root: MessageId,
): readonly PersonKey[] {
  const known = authorsCache.get(foldedPending);
  if (known !== undefined) return known.get(root) ?? [];
  const authors = new Map<MessageId, PersonKey[]>();
  for (const { author, threadRoot } of foldedPending.replies) {
    if (!authors.has(threadRoot)) authors.set(threadRoot, []);
    authors.get(threadRoot)?.push(author);
  }
  authorsCache.set(foldedPending, authors);
  return authors.get(root) ?? [];
}

/** The number of answers that a message's thread shows. */
export function replyCountOf(
  conversation: ConversationState,
  { id, replyCount = 0 }: Pick<ShownMessage, 'id' | 'replyCount'>,
): number {
  return replyCount + pendingAuthorsIn(conversation, id).length;
}

/** The authors of the newest answers in a message's thread, the newest first. */
export function repliersOf(
  conversation: ConversationState,
  { id, repliers = [] }: Pick<ShownMessage, 'id' | 'repliers'>,
): readonly PersonKey[] {
  const pending = pendingAuthorsIn(conversation, id).toReversed();
  return [...new Set([...pending, ...repliers])].slice(0, REPLIERS_MAX);
}

export function hasUnreadAnswers({ app }: ChatState, root: MessageId): boolean {
  return app.groups.some(
    ({ ref, unreadThreads }) => ref === app.selected && unreadThreads?.includes(root),
  );
}

/** The open thread after a change of the final rows. */
export function threadAfter(
  { thread, threadRoot }: ChatState,
  { inThread, rowGeneration, seq }: RowsUpdate,
): ChatState['thread'] {
  if (inThread?.thread !== threadRoot) return thread;
  const { isRenumbered, isShifted, rowCount, rows } = inThread;
  if (thread !== null && !isRenumbered && !isShifted)
    return thread.isRecalled ? thread : withRows({ ...thread, rowCount, rowGeneration, seq }, rows);
  const empty = {
    ...EMPTY_CONVERSATION,
    thread: threadRoot,
    rowCount,
    rowGeneration,
    seq,
    viewport: rowCount,
  };
  return reconciled(thread ?? empty, withRows(empty, rows));
}

/** Swaps the thread's state when `threadRoot` has changed, and copies its pending answers into it. */
export function withThreadFollowing(before: ChatState, after: ChatState): ChatState {
  const { app, conversation, threadRoot } = after;
  let next = after;
  if (threadRoot !== before.threadRoot) {
    const place =
      threadRoot === null || app.selected === null
        ? null
        : { group: app.selected, thread: threadRoot };
    const thread = (place && recallPlace(after, place)?.conversation) ?? null;
    // A thread that a snapshot or a new phase has closed is not kept: its rows may be stale.
    const isCurrent = after.phase === before.phase || after.destination !== null;
    const left = isCurrent && before.thread?.isRecalled !== true ? before.thread : null;
    next = { ...after, thread, recentPlaces: recentPlacesWith(after.recentPlaces, before, left) };
  }
  const isSame =
    next.thread === before.thread &&
    conversation.foldedPending === before.conversation.foldedPending;
  return next.thread === null || isSame
    ? next
    : { ...next, thread: withPendingOf(conversation, next.thread) };
}

function withPendingOf(
  { foldedPending: all, pendingElsewhere }: ConversationState,
  thread: ConversationState,
): ConversationState {
  const { changes, replies } = all;
  const root =
    pendingElsewhere.get(thread.thread ?? '') ?? all.rows.find(({ id }) => id === thread.thread);
  const answers = replies.filter(({ threadRoot }) => threadRoot === thread.thread);
  const rows = root === undefined ? answers : [root, ...answers];
  return {
    ...thread,
    foldedPending: { ...EMPTY_CONVERSATION.foldedPending, changes, replies, rows },
  };
}

/** The loaded messages that end with the row at `last`, as far back as none is missing. */
export function loadedMessagesIn(thread: ConversationState, last: RowIndex): ShownMessage[] {
  const messages: ShownMessage[] = [];
  for (let rowIndex = last; rowIndex > 0; rowIndex -= 1) {
    const row = rowAt(thread, rowIndex);
    if (row.kind !== 'message') break;
    messages.push(row);
  }
  return messages.toReversed();
}
