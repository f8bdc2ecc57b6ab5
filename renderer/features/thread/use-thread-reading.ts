/** Marks what the user sees in a thread as read: by the thread's own mark, and in the conversation, which may be covered or scrolled away from its end. */
import { useEffect, useEffectEvent } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { type RowIndex, UNREAD_MAX } from '../../../shared/view/row.ts';
import { useFocused } from '../../hooks/use-focused.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import { rowAt } from '../../store/conversation/rows.ts';
import { loadedMessagesIn } from '../../store/conversation/threads.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { DWELL_MS } from '../conversation/use-read-progress.ts';

/** The rows down to `lastSeen` count as seen. It is null while the list moves or is covered. */
export function useThreadReading(
  root: MessageId,
  thread: ConversationState,
  lastSeen: RowIndex | null,
): void {
  const { markThreadRead, readInThread } = useActions();
  const last = useFocused() && lastSeen !== null ? rowAt(thread, lastSeen) : null;
  const lastId = last?.kind === 'message' ? last.id : null;
  const unreadCount = useChat((state) => state.attention.unreadCount);
  const report = useEffectEvent(() => {
    const seen = loadedMessagesIn(thread, lastSeen ?? 0);
    if (unreadCount > 0) void readInThread(new Set([root, ...seen.map(({ id }) => id)]));
    const staying = seen.filter(({ staysInThread }) => staysInThread);
    const seq = staying.findLast((answer) => answer.seq !== null)?.seq ?? 0;
    const pending = staying.flatMap((answer) => (answer.seq === null ? answer.id : []));
    if (staying.length > 0)
      void markThreadRead({ thread: root, seq, pending: pending.slice(-UNREAD_MAX) });
  });
  useEffect(() => {
    if (lastId === null) return undefined;
    const timer = setTimeout(report, DWELL_MS);
    return () => clearTimeout(timer);
  }, [lastId, thread.rowCount, unreadCount]);
}
