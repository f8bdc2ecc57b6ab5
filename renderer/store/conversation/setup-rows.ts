/** Finds the rows that only record a new group's set-up, which a phone leaves out. */
import type { Row } from '../../../shared/view/row.ts';
import { type ConversationState, finalRowAt, PAGE_SIZE } from './conversation.ts';

/** Whether a row gives the group its first name or first switches its mailbox on, before anybody has joined. */
export function isSetupRow(conversation: ConversationState, { kind, rowIndex }: Row): boolean {
  if ((kind !== 'group-name' && kind !== 'mailbox') || rowIndex > PAGE_SIZE) return false;
  const above = Array.from(
    { length: rowIndex - 1 },
    (_, i) => finalRowAt(conversation, i + 1)?.kind,
  );
  return above[0] === 'founded' && !above.includes(kind) && !above.includes('joined');
}
