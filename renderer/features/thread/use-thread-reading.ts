/** Marks what the user sees in a thread as read. The conversation does not, while it is covered or scrolled away from its end. */
import { type RefObject, useEffect } from 'react';
import type { MessageId } from '../../../shared/model.ts';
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
  const { readInThread } = useActions();
  const isReading = useFocused() && !isCovered;
  const unreadCount = useChat((state) => state.attention.unreadCount);
  useEffect(() => {
    const scroller = list.current;
    if (scroller === null || !isReading || unreadCount === 0) return undefined;
    const report = (): void => {
      const { bottom } = scroller.getBoundingClientRect();
      const last = [...scroller.querySelectorAll<HTMLElement>('.list-slot')].findLast(
        (slot) => slot.getBoundingClientRect().top <= bottom,
      );
      const ids = [root, ...replies.map(({ id }) => id)];
      void readInThread(new Set(ids.slice(0, ids.indexOf(last?.dataset['id'] ?? '') + 1)));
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
  }, [isReading, list, readInThread, replies, root, unreadCount]);
}
