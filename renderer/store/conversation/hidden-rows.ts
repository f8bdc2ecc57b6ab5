/** Finds the system rows that the conversation leaves out, and so the number that stands above a row on the screen. */
import type { Seq } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import type { ChatState } from '../chat-state.ts';
import { finalRowAt } from './conversation.ts';
import { collapsedJoinsAt } from './join-rows.ts';
import { rowAt } from './rows.ts';
import { isSetupRow } from './setup-rows.ts';

type Chat = Pick<ChatState, 'conversation' | 'status'>;

export interface Display {
  readonly showsProtocol: boolean;
  readonly isTouch: boolean;
}

export function isHiddenRow(chat: Chat, rowIndex: RowIndex, display: Display): boolean {
  const { conversation, status } = chat;
  const row = finalRowAt(conversation, rowIndex);
  if (row === undefined || display.showsProtocol) return false;
  if (display.isTouch && isSetupRow(conversation, row)) return true;
  if (collapsedJoinsAt(conversation, rowIndex)?.length === 0) return true;
  if (status?.direct === undefined) return false;
  // Every direct chat has its founding, the other person's join, and the automatic switching on of its mailbox.
  if (row.kind === 'founded' || row.kind === 'joined') return true;
  const isSecond = rowIndex > 1 && finalRowAt(conversation, rowIndex - 1)?.kind === 'founded';
  return row.kind === 'mailbox' && row.isOn && isSecond;
}

/** The number of the nearest shown row above: 0 if there is none, null if it is pending or not loaded. */
export function shownSeqAbove(chat: Chat, rowIndex: RowIndex, display: Display): Seq | null {
  let above = rowIndex - 1;
  while (above > 0 && isHiddenRow(chat, above, display)) above -= 1;
  if (above === 0) return 0;
  const row = rowAt(chat.conversation, above);
  return row.kind === 'placeholder' ? null : row.seq;
}
