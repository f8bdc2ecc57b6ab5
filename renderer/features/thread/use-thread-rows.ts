/** Loads the rows of a thread that its list needs, and again whenever the log or the pending messages change. */
import { useCallback, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { MessageId } from '../../../shared/model.ts';
import type { Row, RowIndex } from '../../../shared/view/row.ts';
import { useAsyncValue } from '../../hooks/use-async-value.ts';
import { aroundThread, threadConversationOf } from '../../store/conversation/threads.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** The loaded part begins and ends at a multiple of this, so that not every scroll loads. */
const STEP = 50;

const REQUEST_SIZE_MAX = 500;

type KnownRows = Map<MessageId, { readonly json: string; readonly row: Row }>;

/** A row that is loaded again keeps its identity unless it has changed, and so is not rendered again. */
function interned(known: KnownRows, row: Row): Row {
  const json = JSON.stringify(row);
  const before = known.get(row.id);
  if (before?.json === json) return before.row;
  known.set(row.id, { json, row });
  return row;
}

/** `conversation` is null until the first answer, which has the thread's end. */
export function useThreadRows(root: MessageId) {
  const { getThread } = useActions();
  const around = useChat(useShallow(aroundThread));
  const [from, setFrom] = useState<RowIndex | undefined>();
  const [limit, setLimit] = useState(2 * STEP);
  const [known] = useState<KnownRows>(() => new Map());
  // Rows and pending messages are combined once per answer, so a reply that becomes final is never missing in between.
  const load = useCallback(async () => {
    const found = await getThread({ message: root, limit, ...(from !== undefined && { from }) });
    const rows = found.rows.map((row) => interned(known, row));
    return threadConversationOf(root, { ...found, rows }, around);
  }, [around, from, getThread, known, limit, root]);
  const showRange = useCallback((first: RowIndex, last: RowIndex) => {
    const start = first - ((first - 1) % STEP);
    setFrom(start);
    // One step more, for the replies that arrive at the end.
    setLimit(Math.min(REQUEST_SIZE_MAX, STEP * (Math.ceil((last - start + 1) / STEP) + 1)));
  }, []);
  return { conversation: useAsyncValue(load), showRange };
}
