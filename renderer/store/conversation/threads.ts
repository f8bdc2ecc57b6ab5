/** Adds pending records to the reply counts and threads that the view reports. Pure. */
import type { MessageId } from '../../../shared/model.ts';
import type { Row } from '../../../shared/view/row.ts';
import type { ConversationState } from './conversation.ts';
import { loadedRow } from './references.ts';
import { isText, type ShownMessage, shownPending, withPendingChanges } from './rows.ts';

const countChangesCache = new WeakMap<ConversationState, ReadonlyMap<MessageId, number>>();

/** The number of a message's direct replies that are neither deleted nor hidden. */
export function replyCountOf(
  conversation: ConversationState,
  { id, replyCount = 0 }: Pick<ShownMessage, 'id' | 'replyCount'>,
): number {
  const changes = countChangesCache.get(conversation) ?? countChangesIn(conversation);
  countChangesCache.set(conversation, changes);
  return replyCount + (changes.get(id) ?? 0);
}

/** By parent: its pending replies, less its loaded final ones that a pending record hides or deletes. */
function countChangesIn(conversation: ConversationState): ReadonlyMap<MessageId, number> {
  const { changes, replies } = conversation.foldedPending;
  const counts = new Map<MessageId, number>();
  const add = (parent: MessageId, step: number) =>
    counts.set(parent, (counts.get(parent) ?? 0) + step);
  for (const { replyTo } of replies) add(replyTo, 1);
  for (const [id, ofMessage] of changes) {
    if (!ofMessage.some(({ kind }) => kind === 'hiding' || kind === 'deletion')) continue;
    const row = loadedRow(conversation, id);
    if (row?.kind !== 'text' || row.replyTo === undefined) continue;
    if (!isText(withPendingChanges(conversation, row))) add(row.replyTo, -1);
  }
  return counts;
}

/** A thread's `final` replies with their pending changes, and then its pending replies. */
export function repliesIn(
  conversation: ConversationState,
  root: MessageId,
  final: readonly Row[],
): readonly ShownMessage[] {
  const ids = new Set([root, ...final.map(({ id }) => id)]);
  const replies = final
    .map((row) => withPendingChanges(conversation, row))
    .filter((row) => row.kind === 'message');
  for (const pending of conversation.foldedPending.replies) {
    if (ids.has(pending.id) || !ids.has(pending.replyTo)) continue;
    ids.add(pending.id);
    replies.push(shownPending(pending));
  }
  return replies;
}
