/** Renders the message list's row window (row-window.ts) in normal flow, between the spacers that list-layout.ts sizes. */
import { memo, useCallback, useLayoutEffect, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PersonKey } from '../../../shared/model.ts';
import type { RowIndex } from '../../../shared/view/row.ts';
import { concealmentOf } from '../../../shared/view/concealment.ts';
import { type AlbumTile, SINGLE_TILE, tilesIn } from '../../store/conversation/albums.ts';
import type { ScrollRequest } from '../../store/chat-state.ts';
import type { ConversationState } from '../../store/conversation/conversation.ts';
import {
  isText,
  latestTimestampsAbove,
  newestMessageIndex,
  rowAt,
  type RowRange,
  totalRowCount,
  rowWithNeighbours,
} from '../../store/conversation/rows.ts';
import { selectBlocks } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { daysAfter } from '../../text/month.ts';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import { foldText } from '../message-text/message-text.tsx';
import { activeQueryOf } from '../search/use-highlights.ts';
import {
  RowErrorFallback,
  ConversationRow,
  type ConversationRowProps,
} from './conversation-row.tsx';
import { useListMemory } from './list-memory.ts';
import { useShowsProtocolRows } from './use-shows-protocol-rows.ts';
import { endsOfSelection } from './text-selection.ts';
import type { List } from './use-list.ts';
import { useToday } from '../../hooks/use-today.ts';

/** Number of rows at the end of the conversation that animate on arrival. */
const ANIMATED_ROWS = 3;

export function VirtualRows(props: {
  readonly list: List;
  readonly conversation: ConversationState;
  readonly selfPerson: PersonKey;
  /** The row above which the unread divider stands. */
  readonly dividerIndex: RowIndex | null;
  /** The list has opened and is at rest, so a row that mounts near its end has just arrived. */
  readonly isStill: boolean;
}) {
  const { conversation, dividerIndex, list } = props;
  const showsProtocol = useShowsProtocolRows();
  const { toggle, unfolded } = useUnfolded(list, conversation);
  const today = useToday();
  const blocks = useChat(useShallow(selectBlocks));
  const { fade, highlighted } = useJumpHighlight(list.request);
  const rows = mountedRanges(list, totalRowCount(conversation)).flatMap((range) => {
    const tiles = tilesIn(conversation, {
      ...range,
      // A divider above a row ends the preceding album, and a blocked member's pictures unfold one by one.
      isApart: (row, rowIndex) =>
        rowIndex === dividerIndex ||
        (row.kind === 'message' && concealmentOf(row, blocks) === 'blocked') ||
        (showsProtocol && row.kind === 'message' && row.protocolEventsBefore !== null),
    });
    return latestTimestampsAbove(conversation, { ...range, until: daysAfter(today, 1) }).map(
      (newestAbove, at) => ({
        rowIndex: range.from + at,
        newestAbove,
        tile: tiles[at] ?? SINGLE_TILE,
      }),
    );
  });
  const lastMessage = newestMessageIndex(conversation);
  const ids = new Set<string>();
  const slots = rows.map(({ newestAbove, rowIndex, tile }) => {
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
        rowIndex={rowIndex}
        animates={props.isStill && rowIndex > totalRowCount(conversation) - ANIMATED_ROWS}
        onHighlightEnd={rowIndex === highlighted ? fade : null}
        {...context}
        newestAbove={newestAbove}
        {...tile}
        today={today}
        selfPerson={props.selfPerson}
        hasUnreadDivider={rowIndex === dividerIndex}
        showsProtocol={showsProtocol}
        thread={conversation.thread}
        unfolded={id !== null && unfolded.has(id)}
        onToggle={toggle}
        isLast={rowIndex === lastMessage}
      />
    );
  });
  return (
    <div className="list-sizer">
      <div className="list-spacer" />
      <div className="list-rows">{slots}</div>
      <div className="list-spacer" />
    </div>
  );
}

/** The row window, and beside it the rows outside it in which the text selection ends. */
function mountedRanges({ range, scroller }: List, total: number): readonly RowRange[] {
  const ends = [...new Set(endsOfSelection(scroller.current))]
    .filter((rowIndex) => rowIndex < range.from || (rowIndex > range.to && rowIndex <= total))
    .map((rowIndex) => ({ from: rowIndex, to: rowIndex }));
  return [range, ...ends].toSorted((a, b) => a.from - b.from);
}

interface SlotProps extends Omit<ConversationRowProps, 'tile'>, AlbumTile {
  readonly animates: boolean;
  /** Ends the highlight of a jump's target row; null for every other row. */
  readonly onHighlightEnd: (() => void) | null;
}

/** Memoised: a batch of rows re-renders the list, but leaves the props of the other slots unchanged. */
const Slot = memo(function Slot(props: SlotProps) {
  const { animates, onHighlightEnd, ...rest } = props;
  const { captioned, column, columns, isOpen, part, ...shown } = rest;
  const { row, rowIndex } = shown;
  return (
    <div
      className="list-slot"
      data-row-index={rowIndex}
      data-sought={onHighlightEnd === null ? undefined : true}
      data-animates={animates || undefined}
      onAnimationEnd={({ animationName }) => {
        if (animationName === 'sought') onHighlightEnd?.();
      }}
    >
      <ErrorBoundary
        fallback={<RowErrorFallback seq={row.kind === 'placeholder' ? null : row.seq} />}
      >
        <ConversationRow {...shown} tile={{ captioned, column, columns, isOpen, part }} />
      </ErrorBoundary>
    </div>
  );
});

/** Row index of the briefly highlighted jump target; `fade` ends the highlight. */
function useJumpHighlight(scrollRequest: ScrollRequest | null) {
  const [faded, setFaded] = useState<ScrollRequest | null>(null);
  const isNew = scrollRequest !== faded && scrollRequest?.kind === 'row';
  return {
    highlighted: isNew ? scrollRequest.rowIndex : null,
    fade: () => setFaded(scrollRequest),
  };
}

/** Tracks which long texts are expanded. */
function useUnfolded({ leaveEnd, request }: List, conversation: ConversationState) {
  const ids = useListMemory().unfolded;
  const [unfolded, setUnfolded] = useState<ReadonlySet<string>>(() => new Set(ids));
  const isSearching = useChat((state) => activeQueryOf(state) !== '');
  const hit = isSearching ? foldedHitOf(conversation, request) : null;
  useLayoutEffect(() => {
    if (hit !== null) setUnfolded(new Set(ids.add(hit)));
  }, [hit, ids, request]);
  const toggle = useCallback(
    (id: string) => {
      // An expanded text is read from its start, so stop auto-scrolling to the end.
      leaveEnd();
      if (!ids.delete(id)) ids.add(id);
      setUnfolded(new Set(ids));
    },
    [ids, leaveEnd],
  );
  return { toggle, unfolded };
}

/** The id of the message to which a search has jumped, if its text is long enough to be collapsed. */
function foldedHitOf(
  conversation: ConversationState,
  request: ScrollRequest | null,
): string | null {
  if (request?.kind !== 'row') return null;
  const row = rowAt(conversation, request.rowIndex);
  return isText(row) && foldText(row.content.text) !== row.content.text ? row.id : null;
}
