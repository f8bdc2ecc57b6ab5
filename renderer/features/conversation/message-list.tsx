/**
 * The conversation: a virtual list over the places of a band (virtual-range.ts). It opens at the end, or where what was missed begins. It follows the end while the
 * reader is there, but not past messages that were missed, and otherwise keeps its place whatever arrives
 * above or below. Rows that are not loaded have an estimated height and are measured once they are; the
 * difference is scrolled away.
 */
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown } from 'lucide-react';
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { KeyboardEvent, RefObject } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import type { Place } from '../../../shared/view/row.ts';
import { t } from '../../../shared/i18n/texts.ts';
import {
  bandAround,
  boundBand,
  endBand,
  moveBand,
  startBand,
} from '../../store/conversation/virtual-range.ts';
import type { Destination } from '../../store/chat-state.ts';
import type { Band } from '../../store/conversation/virtual-range.ts';
import { finalRowAt } from '../../store/conversation/conversation.ts';
import type { Conversation } from '../../store/conversation/conversation.ts';
import { rowCount } from '../../store/conversation/rows.ts';
import { isAlone as isAloneIn } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { useAnnouncement, useFocused } from './conversation-hooks.ts';
import { EmptyConversation } from './empty-conversation.tsx';
import { ListRows, type RowVirtualizer } from './virtual-rows.tsx';
import { MessagePopups } from '../message/message-popups.tsx';
import { endsOfSelection } from './text-selection.ts';
import { useCopying } from './use-copying.ts';
import { useMarks } from '../search/use-highlights.ts';
import './message-list.css';

/** Height of a row before it is measured, px: one line of text with its name. */
const ROW_ESTIMATE = 44;

/** This close to the end counts as being there, px. */
const END_THRESHOLD = 48;

/** Room above the row that the list is scrolled to, px: it shows that something stands there. */
const ROOM_ABOVE = 32;

/** No distance from the end is that small. */
const NEVER = -1;

/** Rows beyond the screen on each side that are loaded. */
const LOAD_AHEAD = 60;

interface MessageListProps {
  readonly self: PersonKey;
  readonly group: string;
  readonly onInvite: () => void;
}

/** The list and what lies over it. Where places mean something else, nothing of the old list is of use. */
export function MessageList(props: MessageListProps) {
  const numbering = useChat((state) => state.conversation.numbering);
  return <NumberedList key={numbering} {...props} />;
}

function NumberedList(props: MessageListProps) {
  const conversation = useChat((state) => state.conversation);
  const { freshFrom, returning, unseen } = useChat((state) => state.attention);
  const isAlone = useChat(({ status }) => status !== null && isAloneIn(status));
  const { setLooking } = useActions();
  const focused = useFocused();
  const [hasOpened, setOpened] = useState(false);
  const list = useList(conversation, returning ? freshFrom : null);
  useJumpOnSending(list);
  useDestination(list);
  useMarks(list.scroller);
  useCopying(list.scroller, conversation);
  const announcement = useAnnouncement(props.self);
  const isOpening = rowCount(conversation) === 0;
  const opening = isAlone ? t.conversation.nobodyHere : t.conversation.opening;

  const { atEnd, jumping, showsEnd } = list;
  // Until the list stands still, its rows may turn out to be higher than the screen.
  const isMoving = jumping !== null || list.virtualizer.isScrolling;
  useEffect(() => {
    // Missed messages that have just come may reach beyond the screen already.
    if (!isMoving) setLooking(focused && atEnd && (!returning || showsEnd()));
  }, [atEnd, focused, isMoving, returning, setLooking, showsEnd]);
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
      {/* Rows come and go while scrolling, so the list itself is silent; what is new is announced below. */}
      <div
        ref={list.scroller}
        className="list"
        role="log"
        aria-label={t.conversation.title}
        aria-live="off"
        // The keyboard scrolls it: a scroll area has to be reachable.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        // For the style sheet: what comes now is new.
        data-still={hasOpened && !isMoving}
        onKeyDown={onKeyDown}
        onScroll={list.onScroll}
      >
        <MessagePopups>
          <ListRows list={list} conversation={conversation} self={props.self} />
        </MessagePopups>
        {!isOpening && <EmptyConversation conversation={conversation} onInvite={props.onInvite} />}
      </div>
      {isOpening && (
        <p className="list-loading" role="status">
          {conversation.topic === undefined ? opening : t.topics.empty}
        </p>
      )}
      {!list.atEnd && (
        <button type="button" className="button list-jump" onClick={() => list.jump('end')}>
          <ArrowDown size={16} aria-hidden />
          {t.conversation.toLatest}
          {unseen > 0 && <span className="list-jump-count">{t.groups.unread(unseen)}</span>}
        </button>
      )}
      <div className="sr-only" aria-live="polite" role="status">
        {announcement}
      </div>
    </section>
  );
}

/** People who write want to see what they have written. */
function useJumpOnSending({ atEnd, jump, wanted }: List): void {
  const lastSent = useChat((state) => state.lastSent);
  const shown = useRef(lastSent);
  useEffect(() => {
    if (lastSent === shown.current) return;
    shown.current = lastSent;
    if (lastSent !== null && (!atEnd || wanted !== null)) jump('end');
  }, [atEnd, jump, lastSent, wanted]);
}

/** Goes where somebody wants to be taken, and back to where the first of those ways began. */
function useDestination({ jump, spot, standAt }: List): void {
  const destination = useChat((state) => state.destination);
  const followed = useRef<Destination | null>(null);
  const origin = useRef<Spot | 'end' | null>(null);
  useEffect(() => {
    if (destination === followed.current || destination === null) return;
    followed.current = destination;
    if (destination.kind === 'row') {
      if (!destination.goesOn) origin.current = spot();
      standAt({ place: destination.place, below: null });
      return;
    }
    if (origin.current === 'end') jump('end');
    else if (origin.current !== null) standAt(origin.current);
    origin.current = null;
  }, [destination, jump, spot, standAt]);
}

type List = ReturnType<typeof useList>;

/** A jump is asked for, is under way until its scroll event comes, or there is none. */
type Jump = 'start' | 'end' | 'missed' | 'spot' | 'landing' | null;

/** Where the list stands: so far below its top a row begins, px; null for a row in the middle. */
interface Spot {
  readonly place: Place;
  readonly below: number | null;
}

/**
 * The virtual list: its band, its place, and what makes them move. `missed` is where messages begin that were
 * missed and that nobody has read to the end since; null if there are none.
 */
function useList(conversation: Conversation, missed: Place | null) {
  const total = rowCount(conversation);
  const scroller = useRef<HTMLDivElement>(null);
  const way = useWay(total, missed);
  const { atEnd, band, jump, jumping, setAtEnd, setBand, setJumping, standAt, wanted } = way;
  const follows = atEnd && missed === null && wanted === null;
  const rows = useRows({ scroller, conversation, band, follows });
  const { virtualizer } = rows;
  useLoadedRange(virtualizer, { band, setBand, total, places: conversation.places, jumping });
  const { keepEnd, showsEnd } = useMoves(scroller, rows, { ...way, missed, total });

  const onScroll = useCallback(() => {
    keepEnd();
    setJumping((now) => (now === 'landing' ? null : now));
  }, [keepEnd, setJumping]);

  /** Until it is known where the end is, now that rows are about to change. */
  const leaveEnd = useCallback(() => {
    // A way to the end lasts some frames, and would go after the end wherever that moves meanwhile.
    virtualizer.cancelScroll();
    setAtEnd(false);
  }, [setAtEnd, virtualizer]);

  /** Where the list is now; null without any row. */
  const spot = useCallback((): Spot | 'end' | null => {
    if (atEnd) return 'end';
    const top = scroller.current?.scrollTop ?? 0;
    const first = virtualizer.getVirtualItems().find(({ end }) => end > top);
    if (first === undefined) return null;
    return { place: band.from + first.index, below: first.start - top };
  }, [atEnd, band.from, virtualizer]);

  return {
    ...{ ...rows, band, scroller, atEnd, jumping, wanted },
    ...{ showsEnd, onScroll, jump, leaveEnd, spot, standAt },
  };
}

type Way = ReturnType<typeof useWay>;

/** Which part of the conversation is laid out, where the list is on its way to, and where it is to stay. */
function useWay(total: number, missed: Place | null) {
  const opening = missed === null ? endBand(total) : bandAround(missed, total);
  const [band, setBand] = useState<Band>(opening);
  const [atEnd, setAtEnd] = useState(true);
  const [jumping, setJumping] = useState<Jump>(missed === null ? 'end' : 'missed');
  /** Where somebody was taken, until they do something with the list. */
  const [wanted, setWanted] = useState<Spot | null>(null);
  const bounded = boundBand(band, total, atEnd);
  if (bounded !== band) {
    setBand(atEnd ? opening : bounded);
    if (atEnd) {
      setWanted(null);
      setJumping(missed === null ? 'end' : 'missed');
    }
  }

  const standAt = useCallback(
    (spot: Spot) => {
      setWanted(spot);
      setBand(bandAround(spot.place, total));
      setJumping('spot');
      setAtEnd(false);
    },
    [total],
  );

  const jump = useCallback(
    (where: 'start' | 'end') => {
      setWanted(null);
      setBand(where === 'end' ? endBand(total) : startBand(total));
      setJumping(where);
      setAtEnd(where === 'end');
    },
    [total],
  );

  return {
    ...{ band, setBand, atEnd, setAtEnd, jumping, setJumping, wanted, setWanted },
    ...{ standAt, jump },
  };
}

/** Moves the list where it is on its way to, and keeps it there while rows change their heights. */
function useMoves(
  scroller: RefObject<HTMLDivElement | null>,
  { count: length, virtualizer }: ReturnType<typeof useRows>,
  way: Way & { readonly missed: Place | null; readonly total: number },
) {
  const { atEnd, band, jumping, missed, setAtEnd, setJumping, setWanted, total, wanted } = way;
  /** Where the missed messages begin, in the band; behind its end if there are none. */
  const missedAt = missed === null ? length : Math.max(0, missed - band.from);
  const isEndBand = band.to === null;
  const showsEnd = useCallback(
    () =>
      isEndBand && scroller.current !== null && distanceFromEnd(scroller.current) <= END_THRESHOLD,
    [isEndBand, scroller],
  );
  const holds = useHold(scroller, jumping, () => setWanted(null));
  const stand = useCallback(
    ({ below, place }: Spot) => {
      const index = place - band.from;
      const [top = 0] = virtualizer.getOffsetForIndex(index, 'start') ?? [];
      if (below === null) virtualizer.scrollToIndex(index, { align: 'center' });
      else virtualizer.scrollToOffset(top + ROOM_ABOVE - below);
    },
    [band.from, virtualizer],
  );
  /**
   * Stays where somebody was taken. Otherwise goes towards the end, until what was missed begins at the top; past that
   * if the reader went there.
   */
  const goOn = useCallback(() => {
    if (wanted !== null) {
      stand(wanted);
      return;
    }
    const target = missed === null ? null : virtualizer.getOffsetForIndex(missedAt, 'start');
    const [place] = target ?? [];
    const isPast = !holds.current && (place ?? 0) + ROOM_ABOVE < (scroller.current?.scrollTop ?? 0);
    if (place === undefined || isPast) {
      virtualizer.scrollToEnd();
      return;
    }
    virtualizer.scrollToIndex(missedAt, { align: 'start' });
    setAtEnd(showsEnd());
  }, [holds, missed, missedAt, scroller, setAtEnd, showsEnd, stand, virtualizer, wanted]);
  const keepEnd = useKeptEnd(scroller, virtualizer, { atEnd, holds, setAtEnd, isEndBand, goOn });

  useLayoutEffect(() => {
    if (missed !== null && (atEnd || holds.current) && jumping === null) goOn();
  }, [atEnd, goOn, holds, jumping, missed, total]);

  useLayoutEffect(() => {
    const element = scroller.current;
    if (jumping === null || jumping === 'landing' || element === null) return;
    const before = element.scrollTop;
    if (jumping === 'end') virtualizer.scrollToEnd();
    else if (jumping === 'spot' && wanted !== null) stand(wanted);
    else if (jumping === 'start' || missed === null) virtualizer.scrollToOffset(0);
    else virtualizer.scrollToIndex(missedAt, { align: 'start' });
    // Already there: no scroll event will tell.
    setJumping(element.scrollTop === before ? null : 'landing');
    setAtEnd(isEndBand && (jumping === 'end' || showsEnd()));
  }, [
    isEndBand,
    jumping,
    missed,
    missedAt,
    scroller,
    setAtEnd,
    setJumping,
    showsEnd,
    stand,
    virtualizer,
    wanted,
  ]);

  return { keepEnd, showsEnd };
}

/**
 * Whether the list stays where the missed messages begin, or where somebody was taken: until the reader does something
 * with it. Meanwhile rows above may turn out to be hidden, and those below to be higher than they were thought to be.
 */
function useHold(
  scroller: RefObject<HTMLDivElement | null>,
  jumping: Jump,
  onLetGo: () => void,
): Readonly<RefObject<boolean>> {
  const holds = useRef(false);
  const told = useRef(onLetGo);
  told.current = onLetGo;
  useLayoutEffect(() => {
    if (jumping !== null && jumping !== 'landing')
      holds.current = jumping === 'missed' || jumping === 'spot';
  }, [jumping]);
  useEffect(() => {
    const element = scroller.current;
    const letGo = (): void => {
      holds.current = false;
      told.current();
    };
    const signs = ['wheel', 'pointerdown', 'keydown'];
    for (const sign of signs) element?.addEventListener(sign, letGo, { passive: true });
    return () => {
      for (const sign of signs) element?.removeEventListener(sign, letGo);
    };
  }, [scroller]);
  return holds;
}

function useRows(at: {
  readonly scroller: RefObject<HTMLDivElement | null>;
  readonly conversation: Conversation;
  readonly band: Band;
  readonly follows: boolean;
}) {
  const { band, conversation, follows, scroller } = at;
  const { onTop, places } = conversation;
  const { from } = band;
  const total = rowCount(conversation);
  const count = Math.max(0, Math.min(band.to ?? total, total) - from + 1);
  // Final rows are known by their place, whether loaded or not, so that their measured height stays.
  const getItemKey = useCallback(
    (index: number) => {
      const place = from + index;
      return place <= places ? place : (onTop.rows[place - places - 1]?.id ?? place);
    },
    [from, onTop, places],
  );
  // The list asks for estimates already while it is being made.
  const made = useRef<RowVirtualizer>(null);
  const virtualizer = useVirtualizer<HTMLDivElement, HTMLDivElement>({
    count,
    getScrollElement: () => scroller.current,
    getItemKey,
    // A message that has just become final is as high as it was while it waited, and has been measured.
    estimateSize: (index): number => {
      const place = from + index;
      const id = finalRowAt(conversation, place)?.id;
      const sizes = made.current?.itemSizeCache;
      const before = id === undefined ? undefined : sizes?.get(id);
      if (before !== undefined) sizes?.set(place, before);
      return before ?? ROW_ESTIMATE;
    },
    rangeExtractor: useCallback(
      (range) => {
        const ends = endsOfSelection(scroller.current)
          .map((place) => place - from)
          .filter((index) => index >= 0 && index < range.count);
        return [...new Set([...defaultRangeExtractor(range), ...ends])].sort((a, b) => a - b);
      },
      [from, scroller],
    ),
    overscan: 12,
    paddingStart: 16,
    paddingEnd: 8,
    scrollPaddingStart: ROOM_ABOVE,
    anchorTo: 'end',
    followOnAppend: follows,
    // A reader who has left the end may stand so close to it that growth would take them along.
    scrollEndThreshold: follows ? END_THRESHOLD : NEVER,
  });
  made.current = virtualizer;
  // Asked for here, so that the range belongs to this band and not to the one before it moved.
  return { items: virtualizer.getVirtualItems(), count, virtualizer };
}

/** Loads what is near the screen, and moves the band before an edge comes near. */
function useLoadedRange(
  virtualizer: RowVirtualizer,
  at: {
    readonly band: Band;
    readonly setBand: (band: Band) => void;
    readonly total: number;
    readonly places: Place;
    readonly jumping: Jump;
  },
): void {
  const { showRange } = useActions();
  const { band, jumping, places, setBand, total } = at;
  const first = band.from + (virtualizer.range?.startIndex ?? 0);
  const last = band.from + (virtualizer.range?.endIndex ?? 0);
  // Until a jump has landed the range tells of where the list was.
  const known = virtualizer.range !== null && jumping === null;
  useEffect(() => {
    if (!known || places === 0) return;
    const moved = moveBand(band, { first, last }, total);
    if (moved !== band) setBand(moved);
    if (first > places) return;
    showRange(Math.max(1, first - LOAD_AHEAD), Math.min(places, last + LOAD_AHEAD));
  }, [band, first, known, last, places, setBand, showRange, total]);
}

/**
 * A list that stands at its end stays there when its rows, the window or the composer change their height;
 * only scrolling up leaves the end. Returns what to do on a scroll event.
 */
function useKeptEnd(
  scroller: RefObject<HTMLDivElement | null>,
  virtualizer: RowVirtualizer,
  at: {
    readonly atEnd: boolean;
    readonly holds: RefObject<boolean>;
    readonly setAtEnd: (atEnd: boolean) => void;
    readonly isEndBand: boolean;
    readonly goOn: () => void;
  },
): () => void {
  const { atEnd, goOn, holds, isEndBand, setAtEnd } = at;
  const keeps = useRef(atEnd);
  const top = useRef(0);
  const zoom = useRef(devicePixelRatio);
  keeps.current = atEnd;

  // Rows that turn out to be lower than they were thought to be take the list up, just as a reader does.
  useLayoutEffect(() => {
    top.current = scroller.current?.scrollTop ?? 0;
  });

  useEffect(() => {
    const element = scroller.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => {
      if (holds.current) goOn();
      else if (!keeps.current) setAtEnd(isEndBand && distanceFromEnd(element) <= END_THRESHOLD);
      else if (!virtualizer.isAtEnd(1)) goOn();
    });
    observer.observe(element);
    if (element.firstElementChild !== null) observer.observe(element.firstElementChild);
    return () => observer.disconnect();
  }, [goOn, holds, isEndBand, scroller, setAtEnd, virtualizer]);

  return useCallback(() => {
    const before = top.current;
    const element = scroller.current;
    if (element === null) return;
    top.current = element.scrollTop;
    // The element itself: this handler may run before the virtualizer's own.
    const isThere = isEndBand && distanceFromEnd(element) <= END_THRESHOLD;
    // With larger text the same place has a smaller number.
    const isByReader = top.current < before && zoom.current === devicePixelRatio;
    zoom.current = devicePixelRatio;
    // The end moved away by itself; the observer goes after it.
    if (keeps.current && isEndBand && !isThere && !isByReader) return;
    keeps.current = isThere;
    setAtEnd(isThere);
  }, [isEndBand, scroller, setAtEnd]);
}

function distanceFromEnd(element: HTMLElement): number {
  return element.scrollHeight - element.clientHeight - element.scrollTop;
}
