/** Adds pending records to the threads that the view reports. Pure. */
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { REPLIERS_MAX, type Row } from '../../../shared/view/row.ts';
import type { FoldedPending } from '../../../shared/view/fold-pending.ts';
import type { ChatState } from '../chat-state.ts';
import type { ConversationState } from './conversation.ts';
import { type ShownMessage, shownPending, withPendingChanges } from './rows.ts';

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

/** A thread's `final` answers with their pending changes, and then its pending answers. */
export function repliesIn(
  conversation: ConversationState,
  root: MessageId,
  final: readonly Row[],
): readonly ShownMessage[] {
  const ids = new Set(final.map(({ id }) => id));
  const pending = conversation.foldedPending.replies.filter(
    ({ id, threadRoot }) => threadRoot === root && !ids.has(id),
  );
  return [
    ...final
      .map((row) => withPendingChanges(conversation, row))
      .filter((row) => row.kind === 'message'),
    ...pending.map(shownPending),
  ];
}
