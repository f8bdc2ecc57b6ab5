/** Adds pending records to the threads that the view reports. Pure. */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { REPLIERS_MAX, type RowIndex, type ThreadRows } from '../../../shared/view/row.ts';
import type { FoldedPending } from '../../../shared/view/fold-pending.ts';
import type { ChatState } from '../chat-state.ts';
import { type ConversationState, EMPTY_CONVERSATION, withRows } from './conversation.ts';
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

type AroundThread = Pick<
  ConversationState,
  'foldedPending' | 'pendingElsewhere' | 'rowGeneration' | 'seq'
>;

/** The parts of the conversation with which a thread may change. Scrolling changes none of them. */
export function aroundThread({ conversation }: ChatState): AroundThread {
  const { foldedPending, pendingElsewhere, rowGeneration, seq } = conversation;
  return { foldedPending, pendingElsewhere, rowGeneration, seq };
}

/** A thread as a conversation of its own: the final rows that were loaded, and below them its pending messages. */
export function threadConversationOf(
  root: MessageId,
  { rowCount, rows }: ThreadRows,
  { foldedPending: all, pendingElsewhere, ...view }: AroundThread,
): ConversationState {
  const { changes, replies } = all;
  const pendingRoot = pendingElsewhere.get(root) ?? all.rows.find(({ id }) => id === root);
  const final = new Set(rows.map(({ id }) => id));
  const pending = [
    ...(pendingRoot === undefined ? [] : [pendingRoot]),
    ...replies.filter(({ threadRoot }) => threadRoot === root),
  ].filter(({ id }) => !final.has(id));
  const foldedPending = { ...EMPTY_CONVERSATION.foldedPending, changes, replies, rows: pending };
  return withRows({ ...EMPTY_CONVERSATION, ...view, foldedPending, rowCount, thread: root }, rows);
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
