/** Connects the message list's controller (list-controller.ts) to React and to the store. */
import { useCallback, useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import type { RowIndex } from '../../../shared/view/row.ts';
import { useListener } from '../../hooks/use-listener.ts';
import { useRecentKeystroke } from '../../hooks/use-recent-keystroke.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import { windowAfter, windowAt } from '../../store/conversation/row-window.ts';
import { type RowRange, totalRowCount } from '../../store/conversation/rows.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import {
  FIRST_SCROLL_STATE,
  ListController,
  type ScrollState,
  type ScrollTarget,
} from './list-controller.ts';

/** Number of rows to prefetch on each side of the row window. */
const LOAD_AHEAD = 60;

type ControllerRef = RefObject<ListController | null>;

export interface List extends ScrollState {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly controller: ControllerRef;
  /** The rows to mount. */
  readonly range: RowRange;
  readonly leaveEnd: () => void;
}

/** `missed` is the first missed message, until the user has read to the end; null if there is none. */
export function useList(conversation: ConversationState, missed: RowIndex | null): List {
  const total = totalRowCount(conversation);
  const scroller = useRef<HTMLDivElement>(null);
  const controller = useRef<ListController>(null);
  const isTyping = useRecentKeystroke();
  const [state, setState] = useState(FIRST_SCROLL_STATE);
  const [range, setRange] = useRowWindow(conversation, missed ?? total, controller);

  useLayoutEffect(() => {
    if (scroller.current === null) return;
    const content = { range, total, missed };
    const owner = { setRange, setState, isTyping };
    controller.current ??= new ListController(scroller.current, content, owner);
    controller.current.update(content);
  }, [isTyping, missed, range, setRange, total]);
  useLayoutEffect(
    () => () => {
      controller.current?.close();
      controller.current = null;
    },
    [],
  );
  useListener(document, 'input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement) controller.current?.releaseTarget();
  });
  useLoadedRows(range, conversation.rowCount);
  useJumpOnSending(controller);
  useScrollRequest(controller);

  const leaveEnd = useCallback(() => controller.current?.leaveEnd(), []);
  return { ...state, scroller, controller, range, leaveEnd };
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

function useLoadedRows({ from, to }: RowRange, rowCount: number): void {
  const { showRange } = useActions();
  useEffect(() => {
    if (from <= rowCount)
      showRange(Math.max(1, from - LOAD_AHEAD), Math.min(rowCount, to + LOAD_AHEAD));
  }, [from, rowCount, showRange, to]);
}

/** Scrolls to the end when the user sends a message. */
function useJumpOnSending(controller: ControllerRef): void {
  const lastSent = useChat((state) => state.lastSent);
  const shown = useRef(lastSent);
  useEffect(() => {
    if (lastSent !== shown.current && lastSent !== null) controller.current?.followEnd();
    shown.current = lastSent;
  }, [controller, lastSent]);
}

/** Scrolls to the requested destination, or back to the position before the first of a series of jumps. */
function useScrollRequest(controller: ControllerRef): void {
  const request = useChat((state) => state.scrollRequest);
  const origin = useRef<ScrollTarget>(null);
  useEffect(() => {
    const list = controller.current;
    if (request === null || list === null) return;
    if (request.kind === 'row') {
      if (!request.keepsReturnPosition) origin.current = list.position();
      list.jump({ kind: 'row', rowIndex: request.rowIndex, offsetTop: null });
      return;
    }
    if (origin.current !== null) list.jump(origin.current);
    origin.current = null;
  }, [controller, request]);
}
