/** Marks what the user sees in a thread as read: by the thread's own mark, and in the conversation, which may be covered or scrolled away from its end. */
import { type RefObject, useEffect } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { UNREAD_MAX } from '../../../shared/view/row.ts';
import { useFocused } from '../../hooks/use-focused.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { DWELL_MS } from '../conversation/use-read-progress.ts';

/** `list` holds a slot with `data-id` for each mounted message. Those down to the last one on screen count as seen. */
export function useThreadReading(
  list: RefObject<HTMLElement | null>,
  root: MessageId,
  replies: readonly ShownMessage[],
  isCovered: boolean,
): void {
  const { markThreadRead, readInThread } = useActions();
  const isReading = useFocused() && !isCovered;
  const unreadCount = useChat((state) => state.attention.unreadCount);
  useEffect(() => {
    const scroller = list.current;
    if (scroller === null || !isReading || (unreadCount === 0 && replies.length === 0))
      return undefined;
    const report = (): void => {
      const { bottom } = scroller.getBoundingClientRect();
      const last = [...scroller.querySelectorAll<HTMLElement>('.list-slot')].findLast(
        (slot) => slot.getBoundingClientRect().top <= bottom,
      );
      const seen = replies.slice(0, replies.findIndex(({ id }) => id === last?.dataset['id']) + 1);
      if (unreadCount > 0) void readInThread(new Set([root, ...seen.map(({ id }) => id)]));
      const staying = seen.filter(({ staysInThread }) => staysInThread);
      const seq = staying.findLast((answer) => answer.seq !== null)?.seq ?? 0;
      const pending = staying.flatMap((answer) => (answer.seq === null ? answer.id : []));
      if (staying.length > 0)
        void markThreadRead({ thread: root, seq, pending: pending.slice(-UNREAD_MAX) });
    };
    let timer = setTimeout(report, DWELL_MS);
    const onScroll = (): void => {
      clearTimeout(timer);
      timer = setTimeout(report, DWELL_MS);
    };
    scroller.addEventListener('scroll', onScroll, { passive: true });
    return () => {
      clearTimeout(timer);
      scroller.removeEventListener('scroll', onScroll);
    };
  }, [isReading, list, markThreadRead, readInThread, replies, root, unreadCount]);
}
