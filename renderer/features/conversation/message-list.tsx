/**
 * The message list: a virtual list over a *band*, the range of rows that is laid out (virtual-range.ts). It opens at the end or at the first *missed*
 * message, one that arrived while the user was not looking. It auto-scrolls while the user is at the end, but never past missed messages; otherwise it keeps its scroll
 * position when rows arrive above or below. Unloaded rows have an estimated height; once they are measured, the scroll
 * offset compensates for the difference.
 */
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown } from 'lucide-react';
import {
  useCallback,
  useDeferredValue,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type MouseEvent,
  type RefObject,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import type { ScrollRequest } from '../../store/chat-state.ts';
import { type ConversationState, finalRowAt } from '../../store/conversation/conversation.ts';
import { totalRowCount } from '../../store/conversation/rows.ts';
import {
  type Band,
  bandAround,
  boundBand,
  endBand,
  moveBand,
} from '../../store/conversation/virtual-range.ts';
import { isAlone } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { useSearchHighlights } from '../search/use-highlights.ts';
import { useAnnouncement } from './use-announcement.ts';
import { EmptyConversation, InviteBar } from './empty-conversation.tsx';
import { useHistoryGapText } from './history-gap-line.tsx';
import { endsOfSelection } from './text-selection.ts';
import { useCopying } from './use-copying.ts';
import { useReadProgress } from './use-read-progress.ts';
import { type RowVirtualizer, VirtualRows } from './virtual-rows.tsx';
import './message-list.css';
import { useFocused } from '../../hooks/use-focused.ts';
import { useRecentKeystroke } from '../../hooks/use-recent-keystroke.ts';
import { useListener } from '../../hooks/use-listener.ts';

/** Estimated height of an unmeasured row, px: one line of text with the author's name. */
const ROW_ESTIMATE = 44;

/** Distance from the end that still counts as being at the end, px. */
const END_THRESHOLD = 48;

/** Margin above the row that the list scrolls to, px. It shows that there are earlier rows. */
const MARGIN_ABOVE = 32;

/** A threshold that no distance can meet, which disables auto-scrolling. */
const NEVER = -1;

/** Number of rows to render on each side of the viewport. */
const OVERSCAN = 12;

/** Number of rows to prefetch on each side of the viewport. */
const LOAD_AHEAD = 60;

interface MessageListProps {
  readonly selfPerson: PersonKey;
  /** Another screen hides the list. */
  readonly isCovered: boolean;
}

/**
 * The list and its overlays. The list remounts when the row generation changes, which invalidates all its state. It also remounts when the
 * first rows arrive, so that it opens at their end.
 */
export function MessageList(props: MessageListProps) {
  const rowGeneration = useChat((state) => state.conversation.rowGeneration);
  const isEmpty = useChat((state) => totalRowCount(state.conversation) === 0);
  return <VirtualMessageList key={`${rowGeneration} ${isEmpty}`} {...props} />;
}

function VirtualMessageList(props: MessageListProps) {
  const conversation = useChat((state) => state.conversation);
  const { dividerIndex, hasMissedMessages, unreadCount } = useChat((state) => state.attention);
  const { setViewingEnd, setConversationVisible } = useActions();
  const focused = useFocused() && !props.isCovered;
  const [hasOpened, setOpened] = useState(false);
  const list = useList(conversation, hasMissedMessages ? dividerIndex : null);
  useJumpOnSending(list);
  useScrollRequest(list);
  useSearchHighlights(list.scroller);
  useCopying(list.scroller, conversation);
  const announcement = useAnnouncement(props.selfPerson);
  const isOpening = totalRowCount(conversation) === 0;

  useEffect(() => setConversationVisible(focused), [focused, setConversationVisible]);

  const { atEnd, jumping, showsEnd } = list;
  // Don't report that the user sees the end while the list moves: rows may yet be measured taller, and push the end out of the viewport.
  const isMoving = jumping !== null || list.virtualizer.isScrolling;
  useEffect(() => {
    // With missed messages, check the actual scroll position too: those that just arrived may extend beyond the viewport.
    if (!isMoving) setViewingEnd(focused && atEnd && (!hasMissedMessages || showsEnd()));
  }, [atEnd, focused, isMoving, hasMissedMessages, setViewingEnd, showsEnd]);
  useReadProgress(list.virtualizer, list.band.from, focused && !isMoving && !atEnd);
  useEffect(() => {
    if (!isOpening) setOpened(true);
  }, [isOpening]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.target !== event.currentTarget) return;
    if (event.key !== 'Home' && event.key !== 'End') return;
    event.preventDefault();
    list.jump(event.key === 'Home' ? 'start' : 'end');
  }

  return (
    <section className="conversation" aria-label={t.conversation.area}>
      {!isOpening && <InviteBar conversation={conversation} />}
      {/* Rows mount and unmount while scrolling, so the list is no live region; new messages are announced below. */}
      <div
        ref={list.scroller}
        className="list"
        role="log"
        aria-label={t.conversation.title}
        aria-live="off"
        // A scroll area must be focusable to be scrolled by keyboard.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        // Enables the style sheet's entry animation for rows that mount from now on.
        data-still={hasOpened && !isMoving}
        onKeyDown={onKeyDown}
        onScroll={list.onScroll}
      >
        <MessagePopups>
          <VirtualRows list={list} conversation={conversation} selfPerson={props.selfPerson} />
        </MessagePopups>
        {!isOpening && <EmptyConversation conversation={conversation} />}
      </div>
      {isOpening && (
        <p className="list-loading" role="status">
          {conversation.topic === undefined ? <MissingHistory /> : t.topics.empty}
        </p>
      )}
      {!list.atEnd && <JumpToLatest list={list} unreadCount={unreadCount} />}
      <div className="sr-only" aria-live="polite" role="status">
        {announcement}
      </div>
    </section>
  );
}

function MissingHistory() {
  const words = useHistoryGapText();
  const isWaiting = useChat(({ status }) => status !== null && isAlone(status));
  return isWaiting ? words : t.conversation.earlierLoading(0);
}

function JumpToLatest(props: { readonly list: VirtualList; readonly unreadCount: number }) {
  const { list, unreadCount } = props;
  function jump({ currentTarget }: MouseEvent): void {
    // Move the keyboard focus to the list, because this button unmounts once the list is at its end.
    if (document.activeElement === currentTarget)
      list.scroller.current?.focus({ preventScroll: true });
    list.jump('end');
  }
  return (
    <button type="button" className="button list-jump" onClick={jump}>
      <ArrowDown size={16} aria-hidden />
      {t.conversation.toLatest}
      {unreadCount > 0 && <span className="list-jump-count">{t.groups.unread(unreadCount)}</span>}
    </button>
  );
}

/** Scrolls to the end when the user sends a message. */
function useJumpOnSending({ atEnd, jump, jumpTarget }: VirtualList): void {
  const lastSent = useChat((state) => state.lastSent);
  const shown = useRef(lastSent);
  useEffect(() => {
    if (lastSent === shown.current) return;
    shown.current = lastSent;
    if (lastSent !== null && (!atEnd || jumpTarget !== null)) jump('end');
  }, [atEnd, jump, lastSent, jumpTarget]);
}

/** Scrolls to the requested destination, or back to the position before the first of a series of jumps. */
function useScrollRequest(list: VirtualList): void {
  const scrollRequest = useChat((state) => state.scrollRequest);
  const origin = useRef<ScrollAnchor | 'end' | null>(null);
  const follow = useEffectEvent((request: ScrollRequest) => {
    if (request.kind === 'row') {
      if (!request.keepsReturnPosition) origin.current = scrollPositionOf(list);
      list.jumpToAnchor({ rowIndex: request.rowIndex, offsetTop: null });
      return;
    }
    if (origin.current === 'end') list.jump('end');
    else if (origin.current !== null) list.jumpToAnchor(origin.current);
    origin.current = null;
  });
  useEffect(() => {
    if (scrollRequest !== null) follow(scrollRequest);
  }, [scrollRequest]);
}

/** Null if there are no rows. */
function scrollPositionOf(list: VirtualList): ScrollAnchor | 'end' | null {
  if (list.atEnd) return 'end';
  const top = list.scroller.current?.scrollTop ?? 0;
  const first = list.virtualizer.getVirtualItems().find(({ end }) => end > top);
  if (first === undefined) return null;
  return { rowIndex: list.band.from + first.index, offsetTop: first.start - top };
}

type VirtualList = ReturnType<typeof useList>;

/** The requested jump; `landing` until its scroll event arrives; null if there is none. */
type Jump = 'start' | 'end' | 'missed' | 'anchor' | 'landing' | null;

/** A scroll position: a row and its offset from the top of the viewport, px. A null offset centres the row. */
interface ScrollAnchor {
  readonly rowIndex: RowIndex;
  readonly offsetTop: number | null;
}

/**
 * State of the virtual list: band, scroll position and jumps. `missed` is the first missed message, until the user has
 * read to the end; null if there is none.
 */
function useList(conversation: ConversationState, missed: RowIndex | null) {
  const total = totalRowCount(conversation);
  const scroller = useRef<HTMLDivElement>(null);
  const scroll = useScrollState(total, missed);
  const { atEnd, band, setAtEnd, setJumping, jumpTarget } = scroll;
  const followsEnd = atEnd && missed === null && jumpTarget === null;
  const rows = useRowVirtualizer({ scroller, conversation, band, followsEnd });
  const { virtualizer } = rows;
  useLoadedRange(virtualizer, scroll, conversation);
  const { trackScroll, showsEnd } = useScrollEffects(scroller, rows, { ...scroll, missed, total });

  function onScroll(): void {
    trackScroll();
    setJumping((current) => (current === 'landing' ? null : current));
  }

  /** Stops following the end before row heights change, until the end's position is known again. */
  const leaveEnd = useCallback(() => {
    // Scrolling to the end takes several frames, and would chase the end as it moves.
    virtualizer.cancelScroll();
    setAtEnd(false);
  }, [setAtEnd, virtualizer]);

  return { ...rows, ...scroll, scroller, showsEnd, onScroll, leaveEnd };
}

type ScrollState = ReturnType<typeof useScrollState>;

/** The band that is laid out, the pending jump, and the position to hold. */
function useScrollState(total: number, missed: RowIndex | null) {
  const initialBand = missed === null ? endBand(total) : bandAround(missed, total);
  const [band, setBand] = useState<Band>(initialBand);
  const [atEnd, setAtEnd] = useState(true);
  const [jumping, setJumping] = useState<Jump>(missed === null ? 'end' : 'missed');
  /** The target of the last jump, until the user interacts with the list. */
  const [jumpTarget, setJumpTarget] = useState<ScrollAnchor | null>(null);
  const bounded = boundBand(band, total, atEnd);
  if (bounded !== band) {
    setBand(atEnd ? initialBand : bounded);
    if (atEnd) {
      setJumpTarget(null);
      setJumping(missed === null ? 'end' : 'missed');
    }
  }

  const jumpToAnchor = useCallback(
    (anchor: ScrollAnchor) => {
      setJumpTarget(anchor);
      setBand(bandAround(anchor.rowIndex, total));
      setJumping('anchor');
      setAtEnd(false);
    },
    [total],
  );

  const jump = useCallback(
    (where: 'start' | 'end') => {
      setJumpTarget(null);
      setBand(where === 'end' ? endBand(total) : bandAround(1, total));
      setJumping(where);
      setAtEnd(where === 'end');
    },
    [total],
  );

  return {
    band,
    setBand,
    atEnd,
    setAtEnd,
    jumping,
    setJumping,
    jumpTarget,
    setJumpTarget,
    jumpToAnchor,
    jump,
  };
}

/** Performs the pending jump and holds the position while row heights change. */
function useScrollEffects(
  scroller: RefObject<HTMLDivElement | null>,
  { count: length, virtualizer }: ReturnType<typeof useRowVirtualizer>,
  scroll: ScrollState & { readonly missed: RowIndex | null; readonly total: number },
) {
  const { atEnd, band, jumping, missed, setAtEnd, setJumping, setJumpTarget, total, jumpTarget } =
    scroll;
  /** Index of the first missed message in the band; past the band's end if there is none. */
  const missedIndex = missed === null ? length : Math.max(0, missed - band.from);
  const isEndBand = band.to === null;
  const showsEnd = useCallback(
    () => isEndBand && scroller.current !== null && isNearEnd(scroller.current, virtualizer),
    [isEndBand, scroller, virtualizer],
  );
  const isPinned = useScrollPin(scroller, jumping, () => setJumpTarget(null));
  const isTyping = useRecentKeystroke();
  const scrollToAnchor = useCallback(
    ({ offsetTop, rowIndex }: ScrollAnchor) => {
      const index = rowIndex - band.from;
      const [top = 0] = virtualizer.getOffsetForIndex(index, 'start') ?? [];
      if (offsetTop === null) virtualizer.scrollToIndex(index, { align: 'center' });
      else virtualizer.scrollToOffset(top + MARGIN_ABOVE - offsetTop);
    },
    [band.from, virtualizer],
  );
  /**
   * Holds the jump target. Without one, scrolls towards the end until the first missed message is at the top, or
   * further if the user has scrolled past it. Missed messages don't move the list while the user types.
   */
  const restoreScroll = useCallback(() => {
    if (jumpTarget !== null) {
      scrollToAnchor(jumpTarget);
      return;
    }
    const target = missed === null ? null : virtualizer.getOffsetForIndex(missedIndex, 'start');
    const [offset] = target ?? [];
    const isPast =
      !isPinned.current && (offset ?? 0) + MARGIN_ABOVE < (scroller.current?.scrollTop ?? 0);
    if (offset === undefined || isPast) {
      virtualizer.scrollToEnd();
      return;
    }
    if (!isTyping()) virtualizer.scrollToIndex(missedIndex, { align: 'start' });
    setAtEnd(showsEnd());
  }, [
    isPinned,
    isTyping,
    missed,
    missedIndex,
    scroller,
    setAtEnd,
    showsEnd,
    scrollToAnchor,
    virtualizer,
    jumpTarget,
  ]);
  const trackScroll = useStickToEnd(scroller, virtualizer, {
    atEnd,
    isPinned,
    setAtEnd,
    isEndBand,
    restoreScroll,
  });

  useLayoutEffect(() => {
    if (missed !== null && (atEnd || isPinned.current) && jumping === null) restoreScroll();
  }, [atEnd, restoreScroll, isPinned, jumping, missed, total]);

  useLayoutEffect(() => {
    const element = scroller.current;
    if (jumping === null || jumping === 'landing' || element === null) return;
    const before = element.scrollTop;
    if (jumping === 'end') virtualizer.scrollToEnd();
    else if (jumping === 'anchor' && jumpTarget !== null) scrollToAnchor(jumpTarget);
    else if (jumping === 'start' || missed === null) virtualizer.scrollToOffset(0);
    else virtualizer.scrollToIndex(missedIndex, { align: 'start' });
    // If the position is unchanged, no scroll event will fire.
    setJumping(element.scrollTop === before ? null : 'landing');
    setAtEnd(isEndBand && (jumping === 'end' || showsEnd()));
  }, [
    isEndBand,
    jumping,
    missed,
    missedIndex,
    scroller,
    setAtEnd,
    setJumping,
    showsEnd,
    scrollToAnchor,
    virtualizer,
    jumpTarget,
  ]);

  return { trackScroll, showsEnd };
}

/**
 * Whether the list is pinned to the first missed message or to a jump target. The pin lasts until the user interacts
 * with the list or types, because rows above may turn out hidden and rows below taller than estimated.
 */
function useScrollPin(
  scroller: RefObject<HTMLDivElement | null>,
  jumping: Jump,
  onUnpin: () => void,
): Readonly<RefObject<boolean>> {
  const isPinned = useRef(false);
  function unpin(): void {
    isPinned.current = false;
    onUnpin();
  }
  const onInteraction = useEffectEvent(unpin);
  useLayoutEffect(() => {
    if (jumping !== null && jumping !== 'landing')
      isPinned.current = jumping === 'missed' || jumping === 'anchor';
  }, [jumping]);
  useListener(document, 'input', ({ target }) => {
    if (target instanceof HTMLTextAreaElement) unpin();
  });
  useEffect(() => {
    const element = scroller.current;
    const events = ['wheel', 'pointerdown', 'keydown'];
    for (const type of events) element?.addEventListener(type, onInteraction, { passive: true });
    return () => {
      for (const type of events) element?.removeEventListener(type, onInteraction);
    };
  }, [scroller]);
  return isPinned;
}

function useRowVirtualizer(options: {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly conversation: ConversationState;
  readonly band: Band;
  readonly followsEnd: boolean;
}) {
  const { band, conversation, followsEnd, scroller } = options;
  const { foldedPending, rowCount } = conversation;
  const { from } = band;
  const total = totalRowCount(conversation);
  const count = Math.max(0, Math.min(band.to ?? total, total) - from + 1);
  // Final rows are keyed by row index, loaded or not, so that their measured height is retained.
  const getItemKey = useCallback(
    (index: number) => {
      const rowIndex = from + index;
      return rowIndex <= rowCount
        ? rowIndex
        : (foldedPending.rows[rowIndex - rowCount - 1]?.id ?? rowIndex);
    },
    [from, foldedPending, rowCount],
  );
  // `estimateSize` reaches the virtualizer through a ref, because it is first called while the virtualizer is being constructed.
  const virtualizerRef = useRef<RowVirtualizer>(null);
  const virtualizer = useVirtualizer<HTMLDivElement, HTMLDivElement>({
    count,
    getScrollElement: () => scroller.current,
    getItemKey,
    // A message that just became final keeps the height measured while it was pending.
    estimateSize: (index): number => {
      const rowIndex = from + index;
      const id = finalRowAt(conversation, rowIndex)?.id;
      const sizes = virtualizerRef.current?.itemSizeCache;
      const before = id === undefined ? undefined : sizes?.get(id);
      if (before !== undefined) sizes?.set(rowIndex, before);
      return before ?? ROW_ESTIMATE;
    },
    rangeExtractor: useCallback(
      (range) => {
        const ends = endsOfSelection(scroller.current)
          .map((rowIndex) => rowIndex - from)
          .filter((index) => index >= 0 && index < range.count);
        return [...new Set([...defaultRangeExtractor(range), ...ends])].sort((a, b) => a - b);
      },
      [from, scroller],
    ),
    // Start at the estimated end, to avoid rendering the band's first rows before the jump. A list that fits the window starts at 0,
    // because no scroll event would correct its offset.
    initialOffset: followsEnd && count * ROW_ESTIMATE > innerHeight ? count * ROW_ESTIMATE : 0,
    // The first frame has only the visible rows.
    overscan: useDeferredValue(OVERSCAN, 0),
    paddingStart: 16,
    paddingEnd: 8,
    scrollPaddingStart: MARGIN_ABOVE,
    anchorTo: 'end',
    followOnAppend: followsEnd,
    // Disable auto-scrolling unless `followsEnd`: a user who has scrolled up may still be within `END_THRESHOLD` of the end.
    scrollEndThreshold: followsEnd ? END_THRESHOLD : NEVER,
  });
  virtualizerRef.current = virtualizer;
  // Get the items in this render, so that the virtualizer's range belongs to the current band and not to the previous one.
  return { items: virtualizer.getVirtualItems(), count, virtualizer };
}

/** Loads rows near the viewport, and moves the band before the viewport reaches its edge. */
function useLoadedRange(
  virtualizer: RowVirtualizer,
  { band, jumping, setBand }: ScrollState,
  conversation: ConversationState,
): void {
  const { showRange } = useActions();
  const { rowCount } = conversation;
  const total = totalRowCount(conversation);
  const first = band.from + (virtualizer.range?.startIndex ?? 0);
  const last = band.from + (virtualizer.range?.endIndex ?? 0);
  // The range is stale until a jump has landed.
  const isRangeCurrent = virtualizer.range !== null && jumping === null;
  useEffect(() => {
    if (!isRangeCurrent || rowCount === 0) return;
    const moved = awaitsScrollEvent(virtualizer) ? band : moveBand(band, { first, last }, total);
    // A jump may have replaced the band between the render and this effect.
    if (moved !== band) setBand((current) => (current === band ? moved : current));
    if (first > rowCount) return;
    showRange(Math.max(1, first - LOAD_AHEAD), Math.min(rowCount, last + LOAD_AHEAD));
  }, [band, first, isRangeCurrent, last, rowCount, setBand, showRange, total, virtualizer]);
}

/** Whether a programmatic scroll of more than one viewport has not yet reached the virtualizer, so that its range is stale. */
function awaitsScrollEvent({ scrollElement, scrollOffset }: RowVirtualizer): boolean {
  if (scrollElement === null) return false;
  return Math.abs(scrollElement.scrollTop - (scrollOffset ?? 0)) > scrollElement.clientHeight;
}

/**
 * Keeps the list at its end when rows, the window or the composer change height; only scrolling up leaves the end.
 * Returns the scroll handler.
 */
function useStickToEnd(
  scroller: RefObject<HTMLDivElement | null>,
  virtualizer: RowVirtualizer,
  options: {
    readonly atEnd: boolean;
    readonly isPinned: RefObject<boolean>;
    readonly setAtEnd: (atEnd: boolean) => void;
    readonly isEndBand: boolean;
    readonly restoreScroll: () => void;
  },
): () => void {
  const { atEnd, restoreScroll, isPinned, isEndBand, setAtEnd } = options;
  const isAtEndRef = useRef(atEnd);
  const top = useRef(0);
  const zoom = useRef(devicePixelRatio);
  isAtEndRef.current = atEnd;

  // Record `scrollTop` after each render: rows that measure shorter than estimated reduce it, which would look like the user scrolling up.
  useLayoutEffect(() => {
    top.current = scroller.current?.scrollTop ?? 0;
  });

  const follow = useCallback(() => {
    const element = scroller.current;
    if (element === null) return;
    if (isPinned.current) restoreScroll();
    else if (!isAtEndRef.current) setAtEnd(isEndBand && isNearEnd(element, virtualizer));
    else if (!virtualizer.isAtEnd(1)) restoreScroll();
  }, [restoreScroll, isPinned, isEndBand, scroller, setAtEnd, virtualizer]);

  useEffect(() => {
    if (scroller.current === null) return undefined;
    const observer = new ResizeObserver(follow);
    observer.observe(scroller.current);
    return () => observer.disconnect();
  }, [follow, scroller]);

  // The rows' container is not observed: the virtualizer resizes it from within its own observer of the rows, and a
  // browser reports an observation that comes too late for its frame as an error.
  const height = virtualizer.getTotalSize();
  const followed = useRef(height);
  useLayoutEffect(() => {
    if (height !== followed.current) follow();
    followed.current = height;
  }, [follow, height]);

  return () => {
    const before = top.current;
    const element = scroller.current;
    if (element === null) return;
    top.current = element.scrollTop;
    // Read the element directly: this handler may run before the virtualizer's.
    const isAtEndNow = isEndBand && isNearEnd(element, virtualizer);
    // Zooming in also reduces `scrollTop` for the same position.
    const isUserScroll = top.current < before && zoom.current === devicePixelRatio;
    zoom.current = devicePixelRatio;
    // The end moved without user input; `follow` will catch up with it.
    if (isAtEndRef.current && isEndBand && !isAtEndNow && !isUserScroll) return;
    isAtEndRef.current = isAtEndNow;
    setAtEnd(isAtEndNow);
  };
}

/** Also uses the virtualizer's total size, because `scrollHeight` includes newly measured rows only after the next render. */
function isNearEnd(element: HTMLElement, virtualizer: RowVirtualizer): boolean {
  const height = Math.max(element.scrollHeight, virtualizer.getTotalSize());
  return height - element.clientHeight - element.scrollTop <= END_THRESHOLD;
}
