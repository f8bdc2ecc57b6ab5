/** Loads a thread's replies, the newest page first, and again whenever the log or the pending messages change. */
import { useCallback, useDeferredValue, useState } from 'react';
import type { MessageId, Seq } from '../../../shared/model.ts';
import type { Row } from '../../../shared/view/row.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import type { ShownMessage } from '../../store/conversation/rows.ts';
import { repliesIn } from '../../store/conversation/threads.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

const PAGE_SIZE = 50;

const REQUEST_SIZE = 500;

const NO_REPLIES: readonly ShownMessage[] = [];

type KnownRows = Map<MessageId, { readonly json: string; readonly row: Row }>;

/** A row that is loaded again keeps its identity unless it has changed, and so is not rendered again. */
function interned(known: KnownRows, row: Row): Row {
  const json = JSON.stringify(row);
  const before = known.get(row.id);
  if (before?.json === json) return before.row;
  known.set(row.id, { json, row });
  return row;
}

/** The pages reach back at least to the answer with the seq `sought`. */
export function useReplies(root: MessageId, sought: Seq | null) {
  const { getThread } = useActions();
  const conversation = useChat((state) => state.conversation);
  const [pages, setPages] = useState(1);
  const [known] = useState<KnownRows>(() => new Map());
  // Rows and pending messages are combined once per answer, so a reply that becomes final is never missing in between.
  const load = useCallback(async () => {
    // One more than is shown tells whether there are earlier ones.
    let wanted = pages * PAGE_SIZE + 1;
    const rows: Row[] = [];
    while (rows.length < wanted) {
      const before = rows[0]?.seq ?? Number.MAX_SAFE_INTEGER;
      const limit = Math.min(wanted - rows.length, REQUEST_SIZE);
      const found = await getThread({ message: root, before, limit });
      rows.unshift(...found.map((row) => interned(known, row)));
      if (found.length < limit) break;
      if (rows.length === wanted && (rows[0]?.seq ?? 0) >= (sought ?? Infinity))
        wanted += PAGE_SIZE;
    }
    const hasEarlier = rows.length === wanted;
    return {
      replies: repliesIn(conversation, root, rows.slice(Number(hasEarlier))),
      hasEarlier,
      pages: (wanted - 1) / PAGE_SIZE,
    };
    // oxlint-disable-next-line react/exhaustive-deps -- Scrolling changes `conversation` too, but no thread.
  }, [
    conversation.seq,
    conversation.rowGeneration,
    conversation.foldedPending,
    getThread,
    known,
    pages,
    root,
    sought,
  ]);
  // Deferred, so that React renders a page of replies in slices.
  const loaded = useDeferredValue(useAsyncValue(load));
  return {
    replies: loaded?.replies ?? NO_REPLIES,
    showEarlier: loaded?.hasEarlier === true ? () => setPages(loaded.pages + 1) : null,
  };
}
