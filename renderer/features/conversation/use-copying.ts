/**
 * Copies the text selection in the conversation. The DOM holds only the mounted rows, so a selection across messages is
 * built from row data. Within one message the browser's default applies.
 */
import type { RefObject } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { COPIED_LENGTH_MAX } from '../../../shared/ipc/requests.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { concealmentOf } from '../../../shared/view/concealment.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { isFormField } from '../../hooks/input-method.ts';
import type { IpcRequests } from '../../store/requests.ts';
import { type ConversationState, placeArgsOf } from '../../store/conversation/conversation.ts';
import { totalRowCount, rowsBetween, withPendingChanges } from '../../store/conversation/rows.ts';
import type { ShownRow, RowRange } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { transcriptOf } from '../../store/conversation/transcript.ts';
import { selectBlocks } from '../../store/selectors.ts';
import { selectedRowRange } from './text-selection.ts';

/** Rows per request. */
const PAGE_SIZE = 500;

export function useCopying(
  list: RefObject<HTMLElement | null>,
  conversation: ConversationState,
): void {
  const { copyText, loadRows, showWarning } = useActions();
  const status = useChat((state) => state.status);
  const blocks = useChat(useShallow(selectBlocks));
  const mayCopy = (row: ShownRow): boolean =>
    row.kind !== 'message' || concealmentOf(row, blocks) !== 'blocked';

  const toTranscript = (rows: readonly ShownRow[]): string =>
    transcriptOf(rows.filter(mayCopy), status, Date.now());

  async function loadAndCopy(span: RowRange): Promise<void> {
    const rows = await loadSpan(conversation, span, loadRows);
    const isCopied = rows !== null && (await copyText({ text: toTranscript(rows) }));
    if (!isCopied) showWarning(t.conversation.notCopied);
  }

  useListener(document, 'copy', (event) => {
    if (isFormField(event.target)) return;
    const span = selectedRowRange(list.current, totalRowCount(conversation));
    if (span === null) return;
    event.preventDefault();
    const rows = rowsBetween(conversation, span);
    if (rows === null) void loadAndCopy(span);
    else event.clipboardData?.setData('text/plain', toTranscript(rows));
  });

  // Limits Select All to the conversation.
  useListener(document, 'selectionchange', () => {
    const selection = document.getSelection();
    if (list.current === null || selection?.containsNode(list.current) !== true) return;
    if (document.querySelector('dialog[open]') === null) selection.selectAllChildren(list.current);
  });
}

/** Loads all rows of a span. Returns null if some are unavailable or their text exceeds the copy limit. */
async function loadSpan(
  conversation: ConversationState,
  { from, to }: RowRange,
  loadRows: IpcRequests['loadRows'],
): Promise<readonly ShownRow[] | null> {
  const rows: ShownRow[] = [];
  const final = Math.min(to, conversation.rowCount);
  let length = 0;
  while (from + rows.length <= final) {
    const next = from + rows.length;
    const limit = Math.min(PAGE_SIZE, final - next + 1);
    const loaded = await loadRows({ from: next, limit, ...placeArgsOf(conversation) });
    for (const row of loaded) if (row.kind === 'text') length += row.text.length;
    if (loaded.length === 0 || length > COPIED_LENGTH_MAX) return null;
    rows.push(...loaded.map((row) => withPendingChanges(conversation, row)));
  }
  const pending = rowsBetween(conversation, { from: Math.max(from, final + 1), to });
  return pending === null ? null : [...rows, ...pending];
}
