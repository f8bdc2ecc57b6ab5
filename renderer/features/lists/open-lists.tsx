/** The group's next events and open lists, so that a task does not get lost in the history. A click jumps to the list. */
import { memo, useEffect, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { t } from '../../../shared/i18n/texts.ts';
import type { List } from '../../../shared/record/list.ts';
import type { Row } from '../../../shared/view/row.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import { useIncrementalList } from '../../hooks/use-incremental-list.ts';
import { useLanguage } from '../../hooks/use-language.ts';
import { useMinute } from '../../hooks/use-today.ts';
import {
  isText,
  rowAt,
  withPendingChanges,
  type ShownText,
} from '../../store/conversation/rows.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import { selectBlocks } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { PreviewLine } from '../../text/preview-line.tsx';
import { Button } from '../../ui/button.tsx';
import { byStart, describeList, isCurrentHere, presentListHere } from './list-summary.ts';
import './open-lists.css';

/** Older lists can be found through search. */
const LISTS_MAX = 100;

/** Throttle interval for reloading while messages arrive. */
const RELOAD_INTERVAL_MS = 500;

/** Rows per request, since a series has the answers for all its dates. */
const LOAD_BATCH = 10;

/** Each list as it was last shown, null if it was closed or over. Finding a series' next date takes many time zone lookups. */
const shownLists = new WeakMap<List, { readonly now: number; readonly shown: List | null }>();

function shownListOf(list: List, now: number): List | null {
  const known = shownLists.get(list);
  if (known?.now === now) return known.shown;
  const present = presentListHere(list, now);
  const shown = isCurrentHere(present, now) ? present : null;
  shownLists.set(list, { now, shown });
  return shown;
}

/** The lists that are neither closed nor over. */
export function useOpenLists() {
  const conversation = useChat((state) => state.conversation);
  const blocks = useChat(useShallow(selectBlocks));
  const now = useMinute();
  const final = useFinalLists();
  const { foldedPending, rowCount } = conversation;
  const pending = foldedPending.rows.map((_, i) => rowAt(conversation, rowCount + i + 1)).reverse();
  const open = [...pending, ...(final ?? []).map((row) => withPendingChanges(conversation, row))]
    .filter(isText)
    .filter((row) => isShown(row, blocks))
    .flatMap((row) => {
      const list = row.content.list && shownListOf(row.content.list, now);
      return list ? [{ row, list }] : [];
    })
    .sort((a, b) => byStart(a.list, b.list));
  return { open, isLoaded: final !== null };
}

export function ListLinks({ lists }: { readonly lists: ReturnType<typeof useOpenLists>['open'] }) {
  const { goTo, goToMessage } = useActions();
  const { mounted, refAt } = useIncrementalList(lists);
  const show = ({ id, seq, topic }: ShownText): void =>
    seq === null ? goToMessage(id) : goTo({ id, seq, topic });
  return (
    <ul className="open-lists">
      {mounted.map(({ list, row }, at) => (
        <li key={row.id} ref={refAt(at)}>
          <button type="button" className="open-list" onClick={() => show(row)}>
            <ListLabel question={row.content.text} list={list} />
          </button>
        </li>
      ))}
    </ul>
  );
}

const ListLabel = memo(function ListLabel(props: {
  readonly question: string;
  readonly list: List;
}) {
  useLanguage();
  return (
    <>
      <PreviewLine className="open-list-question truncate" text={props.question} />{' '}
      <span>{describeList(props.list)}</span>
    </>
  );
});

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

/** Rows by their `ListVersion.version`, the newest first. */
type FinalLists = ReadonlyMap<number, Row>;

/** Null while loading. */
function useFinalLists(): readonly Row[] | null {
  const actions = useActions();
  const seq = useChat(({ conversation }) => conversation.seq);
  const [lists, setLists] = useState<FinalLists | null>(null);
  const loadedAt = useRef(-Infinity);
  const loading = useRef<Promise<FinalLists>>(null);
  useEffect(() => {
    const load = (): void => {
      loadedAt.current = performance.now();
      loading.current = reloadLists(actions, loading.current);
      void loading.current.then(setLists);
    };
    const timer = setTimeout(
      load,
      Math.max(0, loadedAt.current + RELOAD_INTERVAL_MS - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [actions, seq]);
  return lists && [...lists.values()];
}

/** Waits for the previous load, and requests only the rows that have changed since. */
async function reloadLists(
  { findMessages, getLists }: ChatActions,
  previous: Promise<FinalLists> | null,
): Promise<FinalLists> {
  const known = await previous;
  const open = await getLists({ limit: LISTS_MAX });
  const missing = open.filter(({ version }) => known?.has(version) !== true).map(({ id }) => id);
  const loaded: Row[] = [];
  for (let at = 0; at < missing.length; at += LOAD_BATCH)
    loaded.push(...(await findMessages({ messages: missing.slice(at, at + LOAD_BATCH) })));
  return new Map(
    open.flatMap(({ id, version }) => {
      const row = known?.get(version) ?? loaded.find((one) => one.id === id);
      return row === undefined ? [] : [[version, row] as const];
    }),
  );
}
