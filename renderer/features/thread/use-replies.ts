/** Loads a thread's replies, the newest page first, and again whenever the log or the pending messages change. */
import { useCallback, useState } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import type { Row } from '../../../shared/view/row.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';
import { repliesIn } from '../../store/conversation/threads.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

const PAGE_SIZE = 50;

const NO_REPLIES: readonly ShownMessage[] = [];

export function useReplies(root: MessageId) {
  const { getThread } = useActions();
  const conversation = useChat((state) => state.conversation);
  const [pages, setPages] = useState(1);
  // Rows and pending messages are combined once per answer, so a reply that becomes final is never missing in between.
  const load = useCallback(async () => {
    const rows: Row[] = [];
    let hasEarlier = true;
    for (let page = 0; page < pages && hasEarlier; page += 1) {
      const before = rows[0]?.seq ?? Number.MAX_SAFE_INTEGER;
      const found = await getThread({ message: root, before, limit: PAGE_SIZE + 1 });
      hasEarlier = found.length > PAGE_SIZE;
      rows.unshift(...found.slice(-PAGE_SIZE));
    }
    return { replies: repliesIn(conversation, root, rows), hasEarlier };
    // oxlint-disable-next-line react/exhaustive-deps -- Scrolling changes `conversation` too, but no thread.
  }, [
    conversation.seq,
    conversation.rowGeneration,
    conversation.foldedPending,
    getThread,
    pages,
    root,
  ]);
  const loaded = useAsyncValue(load);
  return {
    replies: loaded?.replies ?? NO_REPLIES,
    showEarlier: loaded?.hasEarlier === true ? () => setPages(pages + 1) : null,
  };
}
