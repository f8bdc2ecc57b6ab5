/** The one rule for whether a message's content may be shown, quoted, found, counted as news or read out. Pure. */
import type { PersonKey } from '../model.ts';
import { isErasedOrHidden, type MessageRowContent, type Row } from './row.ts';

/** Whom the user has blocked in a group. */
export interface Blocks {
  /** The members whose messages are folded away. In a direct chat, only those written after `blockedSince`. */
  readonly blocked?: readonly PersonKey[] | undefined;
  readonly blockedSince?: number | undefined;
}

/** A row, or a message that has its content in a field of its own. */
export type Concealable = Pick<Row, 'author' | 'writtenAt'> &
  (
    | Pick<Row, 'kind'>
    | { readonly kind: 'message'; readonly content: Pick<MessageRowContent, 'kind'> }
  );

/** `gone`: deleted, or hidden by an admin. `blocked`: only the message's own row can show it, if the user unfolds that. */
export type Concealment = 'gone' | 'blocked';

/** Why the content must not be shown; null if it may. Pending changes must have been applied. A change in the group is never concealed. */
export function concealmentOf(
  message: Concealable,
  { blocked, blockedSince = -Infinity }: Blocks,
): Concealment | null {
  const content = message.kind === 'message' ? message.content : message;
  if (isErasedOrHidden(content)) return 'gone';
  if (content.kind !== 'text' && content.kind !== 'unknown') return null;
  return blocked?.includes(message.author) === true && message.writtenAt > blockedSince
    ? 'blocked'
    : null;
}

export function isShown(message: Concealable, blocks: Blocks): boolean {
  return concealmentOf(message, blocks) === null;
}
