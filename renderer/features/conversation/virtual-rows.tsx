/** Renders the rows of the virtual list (message-list.tsx) in and near the viewport, each at its offset. */
import type { ReactVirtualizer, VirtualItem } from '@tanstack/react-virtual';
import { memo, useCallback, useLayoutEffect, useRef, useState } from 'react';
import type { PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { SINGLE_TILE, tilesIn } from '../../store/conversation/albums.ts';
import type { Band } from '../../store/conversation/virtual-range.ts';
import type { ScrollRequest } from '../../store/chat-state.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import {
  latestTimestampsAbove,
  newestMessageIndex,
  totalRowCount,
  rowWithNeighbours,
} from '../../store/conversation/rows.ts';
import { useChat } from '../../store/store-context.tsx';
import { daysAfter } from '../../text/month.ts';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import {
  RowErrorFallback,
  ConversationRow,
  type ConversationRowProps,
} from './conversation-row.tsx';
import { useShowsProtocolRows } from './use-shows-protocol-rows.ts';
import { useRowOffset } from './use-row-offset.ts';
import { useToday } from '../../hooks/use-today.ts';

export type RowVirtualizer = ReactVirtualizer<HTMLDivElement, HTMLDivElement>;

/** Number of rows at the end of the conversation that animate on arrival. */
const ANIMATED_ROWS = 3;

export function VirtualRows(props: {
  readonly list: {
    readonly items: readonly VirtualItem[];
    readonly band: Band;
    readonly virtualizer: RowVirtualizer;
    readonly leaveEnd: () => void;
  };
  readonly conversation: ConversationState;
  readonly selfPerson: PersonKey;
}) {
  const { conversation, list } = props;
  const { items, band, virtualizer } = list;
  const dividerIndex = useChat((state) => state.attention.dividerIndex);
  const showsProtocol = useShowsProtocolRows();
  const { toggle, unfolded } = useUnfolded(list.leaveEnd);
  const today = useToday();
  const { fade, highlighted } = useJumpHighlight();
  const measure = useMeasure(virtualizer);
  const height = virtualizer.getTotalSize();
  const shift = useRowOffset(items, height);
  const from = band.from + (items[0]?.index ?? 0);
  const to = band.from + (items.at(-1)?.index ?? -1);
  const newest = latestTimestampsAbove(conversation, { from, to, until: daysAfter(today, 1) });
  const tiles = tilesIn(conversation, {
    from,
    to,
    // A divider above a row ends the preceding album.
    isApart: (row, rowIndex) =>
      rowIndex === dividerIndex ||
      (showsProtocol && row.kind === 'message' && row.protocolEventsBefore !== null),
  });
  const lastMessage = newestMessageIndex(conversation);
  const ids = new Set<string>();
  const slots = items.map(({ index, start }) => {
    const rowIndex = band.from + index;
    const context = rowWithNeighbours(conversation, rowIndex);
    const id = context.row.kind === 'placeholder' ? null : context.row.id;
    // Key a repeated id by its row index. A malicious leader may reuse an id, and React never removes the first of two elements with one
    // key.
    const isRepeated = id !== null && ids.has(id);
    if (id !== null) ids.add(id);
    return (
      <Slot
        // A message keeps its element while it turns from pending to final.
        key={id === null || isRepeated ? rowIndex : id}
        index={index}
        rowIndex={rowIndex}
        isNearEnd={rowIndex > totalRowCount(conversation) - ANIMATED_ROWS}
        top={start - shift}
        measure={measure}
        onHighlightEnd={rowIndex === highlighted ? fade : null}
        {...context}
        newestAbove={newest[rowIndex - from] ?? 0}
        tile={tiles[rowIndex - from] ?? SINGLE_TILE}
        today={today}
        selfPerson={props.selfPerson}
        hasUnreadDivider={rowIndex === dividerIndex}
        showsProtocol={showsProtocol}
        unfolded={id !== null && unfolded.has(id)}
        onToggle={toggle}
        isLast={rowIndex === lastMessage}
      />
    );
  });
  return (
    <div className="list-sizer" style={{ height }}>
      <div style={{ transform: `translateY(${shift}px)` }}>{slots}</div>
    </div>
  );
}

interface SlotProps extends ConversationRowProps {
  /** The row's index in the band. */
  readonly index: number;
  readonly rowIndex: RowIndex;
  readonly isNearEnd: boolean;
  /** Offset from the top of the slots' container, px. */
  readonly top: number;
  readonly measure: (slot: HTMLDivElement | null) => void;
  /** Ends the highlight of a jump's target row; null for every other row. */
  readonly onHighlightEnd: (() => void) | null;
}

/** Memoised: scrolling re-renders the list constantly, but leaves the props of most slots unchanged. */
const Slot = memo(function Slot(props: SlotProps) {
  const { onHighlightEnd, index, isNearEnd, measure, rowIndex, top, ...shown } = props;
  const { row } = shown;
  return (
    <div
      // Don't measure a placeholder: only a row's first measurement preserves the scroll position.
      ref={row.kind === 'placeholder' ? undefined : measure}
      className="list-slot"
      data-index={index}
      data-row-index={rowIndex}
      data-sought={onHighlightEnd === null ? undefined : true}
      data-near-end={isNearEnd ? true : undefined}
      onAnimationEnd={({ animationName }) => {
        if (animationName === 'sought') onHighlightEnd?.();
      }}
      style={{ transform: `translateY(${top}px)` }}
    >
      <ErrorBoundary
        fallback={<RowErrorFallback seq={row.kind === 'placeholder' ? null : row.seq} />}
      >
        <ConversationRow {...shown} />
      </ErrorBoundary>
    </div>
  );
});

/** Row index of the briefly highlighted jump target; `fade` ends the highlight. */
function useJumpHighlight(): { readonly highlighted: RowIndex | null; readonly fade: () => void } {
  const scrollRequest = useChat((state) => state.scrollRequest);
  const [faded, setFaded] = useState<ScrollRequest | null>(null);
  const isNew = scrollRequest !== faded && scrollRequest?.kind === 'row';
  return {
    highlighted: isNew ? scrollRequest.rowIndex : null,
    fade: () => setFaded(scrollRequest),
  };
}

/** Tracks which long texts are expanded. */
function useUnfolded(leaveEnd: () => void) {
  const [unfolded, setUnfolded] = useState<ReadonlySet<string>>(new Set());
  const toggle = useCallback(
    (id: string) => {
      // An expanded text is read from its start, so stop auto-scrolling to the end.
      leaveEnd();
      setUnfolded((ids) => {
        const next = new Set(ids);
        if (!next.delete(id)) next.add(id);
        return next;
      });
    },
    [leaveEnd],
  );
  return { toggle, unfolded };
}

/** Maximum number of measurement passes per frame, because React throws after fifty nested updates. */
const PASSES_MAX = 16;

/**
 * Measures rows as they mount. When hundreds arrive at once, each pass may bring more rows into the viewport, so passes
 * beyond {@link PASSES_MAX} are deferred to the next frame.
 */
function useMeasure(virtualizer: RowVirtualizer): (row: HTMLDivElement | null) => void {
  const passes = useRef(0);
  useLayoutEffect(() => {
    passes.current += 1;
    if (passes.current > 1) return;
    requestAnimationFrame(() => {
      passes.current = 0;
    });
  });
  return useCallback(
    (row) => {
      if (row === null || passes.current < PASSES_MAX) virtualizer.measureElement(row);
      else requestAnimationFrame(() => row.isConnected && virtualizer.measureElement(row));
    },
    [virtualizer],
  );
}
