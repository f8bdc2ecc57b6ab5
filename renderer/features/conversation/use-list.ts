/** Connects the message list's controller (list-controller.ts) to React and to the store. */
import {
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
  type RefObject,
} from 'react';
import type { RowIndex } from '../../../shared/view/row.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useRecentKeystroke } from '../../hooks/use-recent-keystroke.ts';
import type { ScrollRequest } from '../../store/chat-state.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import { windowAfter, windowAt } from '../../store/conversation/row-window.ts';
import { type RowRange, totalRowCount } from '../../store/conversation/rows.ts';
import { useChat } from '../../store/store-context.tsx';
import { activeQueryOf, firstMatchIn } from '../search/use-highlights.ts';
import {
  type LeftAt,
  ListController,
  MARGIN_ABOVE,
  type ScrollState,
  type ScrollTarget,
} from './list-controller.ts';
import { useListMemory } from './list-memory.ts';

/** Number of rows to prefetch on each side of the row window. */
const LOAD_AHEAD = 60;

type ControllerRef = RefObject<ListController | null>;

/** What a list shows: the conversation, or a thread. */
export interface ListSource {
  readonly conversation: ConversationState;
  /** The first missed message, until the user has read to the end. */
  readonly missed: RowIndex | null;
  readonly request: ScrollRequest | null;
  /** The row at which the list opens, in place of the position at which it was left. */
  readonly opensAt?: RowIndex | undefined;
  /** Changes whenever the user sends a message to this place; null before the first. */
  readonly lastSent: string | number | null;
  /** Hears which rows are on screen. */
  readonly trackScreen?: (range: RowRange, isScrolling: boolean) => void;
  /** Asks for the final rows of a range. */
  readonly showRange: (from: RowIndex, to: RowIndex) => void;
}

export interface List extends ScrollState, Pick<ListSource, 'request'> {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly controller: ControllerRef;
  /** The rows to mount. */
  readonly range: RowRange;
  readonly leaveEnd: () => void;
}

export function useList(source: ListSource): List {
  const { conversation, missed, opensAt, request, trackScreen } = source;
  const total = totalRowCount(conversation);
  const scroller = useRef<HTMLDivElement>(null);
  const controller = useRef<ListController>(null);
  const isTyping = useRecentKeystroke();
  const { positions } = useListMemory();
  const group = useChat(({ app }) => app.selected);
  const [place] = useState(`${group} ${conversation.thread ?? conversation.topic}`);
  const [start] = useState((): ScrollTarget | undefined =>
    opensAt === undefined
      ? returnTargetOf(positions.get(place), missed, total)
      : { kind: 'row', rowIndex: opensAt, offsetTop: null },
  );
  const [state, setState] = useState<ScrollState>({
    atEnd: start === undefined,
    isMoving: false,
    lastSeen: null,
  });
  const [range, setRange] = useRowWindow(
    conversation,
    start?.kind === 'row' ? start.rowIndex : ((start ? null : missed) ?? total),
    controller,
  );

  useLayoutEffect(() => {
    if (scroller.current === null) return;
    const content = { range, total, missed };
    const owner = { setRange, setState, trackScreen, isTyping };
    controller.current ??= new ListController(scroller.current, content, owner, start);
    controller.current.update(content);
  }, [isTyping, missed, range, setRange, start, total, trackScreen]);
  // A list follows its end also while nobody looks at it.
  const isAllSeen = useChat(({ attention }) => attention.unreadCount === 0);
  const hasSeenEnd = useEffectEvent(() => isAllSeen);
  useLayoutEffect(() => {
    // A list that remounts in place must find no position: its rows may be renumbered.
    positions.delete(place);
    return () => {
      const left = controller.current?.leftAt();
      if (left !== undefined && (left.kind === 'row' || hasSeenEnd())) positions.set(place, left);
      controller.current?.close();
      controller.current = null;
    };
  }, [place, positions]);
  usePageKeys(controller, conversation.thread !== undefined);
  useListener(document, 'input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement) controller.current?.releaseTarget();
  });
  useLoadedRows(range, source);
  useJumpOnSending(controller, source);
  useScrollRequest(controller, request);

  const leaveEnd = useCallback(() => controller.current?.leaveEnd(), []);
  return { ...state, scroller, controller, range, leaveEnd, request };
}

/** Undefined for the usual start. The view of all topics may have unread messages far above the end at which the user has left it. */
function returnTargetOf(
  left: LeftAt | undefined,
  missed: RowIndex | null,
  total: number,
): ScrollTarget | undefined {
  if (left?.kind !== 'end') return left;
  if (missed === null || missed > left.total) return undefined;
  return left.total < total
    ? { kind: 'row', rowIndex: left.total + 1, offsetTop: MARGIN_ABOVE }
    : left;
}

/** The row window and its setter. Each change of the conversation gives a new range. */
function useRowWindow(conversation: ConversationState, first: RowIndex, controller: ControllerRef) {
  const [shown, setShown] = useState(() => ({
    conversation,
    range: windowAt(first, totalRowCount(conversation), innerHeight),
  }));
  if (shown.conversation !== conversation) {
    const anchor = controller.current?.anchorRow() ?? shown.range.from;
    const range = windowAfter(shown.range, anchor, shown.conversation, conversation);
    setShown({ conversation, range });
  }
  // The controller's range is in the indexes of the committed conversation, which may change before the range is rendered.
  const committed = useRef(conversation);
  useLayoutEffect(() => {
    committed.current = conversation;
  });
  const setRange = useCallback(
    (range: RowRange) => setShown({ conversation: committed.current, range }),
    [],
  );
  return [shown.range, setRange] as const;
}

function useLoadedRows({ from, to }: RowRange, { conversation, showRange }: ListSource): void {
  const { rowCount } = conversation;
  useEffect(() => {
    if (from <= rowCount)
      showRange(Math.max(1, from - LOAD_AHEAD), Math.min(rowCount, to + LOAD_AHEAD));
  }, [from, rowCount, showRange, to]);
}

/** Page Up and Page Down in a composer scroll the list above it, unless the draft is long enough to scroll itself. */
function usePageKeys(controller: ControllerRef, isThread: boolean): void {
  useListener(document, 'keydown', (event) => {
    const { altKey, ctrlKey, isComposing, key, metaKey, shiftKey, target } = event;
    if (key !== 'PageUp' && key !== 'PageDown') return;
    if (altKey || ctrlKey || isComposing || metaKey || shiftKey) return;
    const isField = target instanceof Element && target.matches('.composer-field');
    if (!isField || target.scrollHeight > target.clientHeight + 1) return;
    if (isThread !== (target.closest('.thread') !== null)) return;
    event.preventDefault();
    controller.current?.scrollByPages(key === 'PageUp' ? -1 : 1);
  });
}

/** Scrolls to the end when the user sends a message. */
function useJumpOnSending(controller: ControllerRef, { lastSent }: ListSource): void {
  const shown = useRef(lastSent);
  useEffect(() => {
    if (lastSent !== shown.current && lastSent !== null) controller.current?.followEnd();
    shown.current = lastSent;
  }, [controller, lastSent]);
}

/** Scrolls to the requested destination, or back to the position before the first of a series of jumps. */
function useScrollRequest(controller: ControllerRef, request: ScrollRequest | null): void {
  const query = useChat(activeQueryOf);
  const currentQuery = useEffectEvent(() => query);
  const origin = useRef<ScrollTarget>(null);
  useEffect(() => {
    const list = controller.current;
    if (request === null || list === null) return;
    if (request.kind === 'row') {
      if (!request.keepsReturnPosition) origin.current = list.position();
      const sought = currentQuery();
      const partIn = (slot: Element): Range | undefined => firstMatchIn(slot, sought);
      list.jump({ kind: 'row', rowIndex: request.rowIndex, offsetTop: null, partIn });
      return;
    }
    if (origin.current !== null) list.jump(origin.current);
    origin.current = null;
  }, [controller, request]);
}
