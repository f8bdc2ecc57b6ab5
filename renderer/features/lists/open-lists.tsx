/** The group's next events and open lists, so that a task does not get lost in the history. A click jumps to the list. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { Row } from '../../../shared/view/row.ts';
import { useMinute } from '../../hooks/use-today.ts';
import {
  isText,
  rowAt,
  withPendingChanges,
  type ShownText,
} from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { Button } from '../../ui/button.tsx';
import { byStart, describeList, isCurrentHere, presentListHere } from './list-summary.ts';
import './open-lists.css';

/** Older lists can be found through search. */
const LISTS_MAX = 100;

/** Throttle interval for reloading while messages arrive. */
const RELOAD_INTERVAL_MS = 500;

/** The lists that are neither closed nor over. */
export function useOpenLists() {
  const conversation = useChat((state) => state.conversation);
  const now = useMinute();
  const final = useFinalLists();
  const { foldedPending, rowCount } = conversation;
  const pending = foldedPending.rows.map((_, i) => rowAt(conversation, rowCount + i + 1)).reverse();
  const open = [...pending, ...(final ?? []).map((row) => withPendingChanges(conversation, row))]
    .filter(isText)
    .flatMap((row) =>
      row.content.list ? [{ row, list: presentListHere(row.content.list, now) }] : [],
    )
    .filter(({ list }) => isCurrentHere(list, now))
    .sort((a, b) => byStart(a.list, b.list));
  return { open, isLoaded: final !== null };
}

export function ListLinks({ lists }: { readonly lists: ReturnType<typeof useOpenLists>['open'] }) {
  const { goTo, goToMessage } = useActions();
  const show = ({ id, seq }: ShownText): void => (seq === null ? goToMessage(id) : goTo(seq));
  return (
    <ul className="open-lists">
      {lists.map(({ list, row }) => (
        <li key={row.id}>
          <button type="button" className="open-list" onClick={() => show(row)}>
            <PreviewLine className="open-list-question truncate" text={row.content.text} />{' '}
            <span>{describeList(list)}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

export function OpenLists() {
  const { run } = useActions();
  const { isLoaded, open } = useOpenLists();
  return (
    <>
      {isLoaded && open.length === 0 && <p className="open-lists-none">{t.lists.none}</p>}
      {open.length > 0 && <ListLinks lists={open} />}
      <Button look="soft" onClick={() => run('event')}>
        {t.commands.event}
      </Button>
      <Button look="soft" onClick={() => run('poll')}>
        {t.commands.poll}
      </Button>
    </>
  );
}

/** Null while loading. */
function useFinalLists(): readonly Row[] | null {
  const { getLists } = useActions();
  const seq = useChat(({ conversation }) => conversation.seq);
  const [lists, setLists] = useState<readonly Row[] | null>(null);
  const loadedAt = useRef(-Infinity);
  useEffect(() => {
    const load = (): void => {
      loadedAt.current = performance.now();
      void getLists({ limit: LISTS_MAX }).then(setLists);
    };
    const timer = setTimeout(
      load,
      Math.max(0, loadedAt.current + RELOAD_INTERVAL_MS - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [getLists, seq]);
  return lists;
}
