/** Marks messages as read while the user scrolls through them, so that the next visit starts where this one has ended. */
import { useEffect } from 'react';
import type { RowIndex } from '../../../shared/view/row.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import type { RowVirtualizer } from './virtual-rows.tsx';

/** A row counts as read once its end has been on screen for this long. */
const DWELL_MS = 500;

/**
 * `first` is the index of the virtualizer's first row. `isReading`: the list has the focus, is not moving, and is not
 * scrolled to the bottom.
 */
export function useReadProgress(
  virtualizer: RowVirtualizer,
  first: RowIndex,
  isReading: boolean,
): void {
  const { readUpTo } = useActions();
  const unreadCount = useChat((state) => (state.isCached ? 0 : state.attention.unreadCount));
  const bottom = (virtualizer.scrollOffset ?? 0) + (virtualizer.scrollRect?.height ?? 0);
  const last = virtualizer.getVirtualItems().findLast(({ end }) => end <= bottom);
  const rowIndex = isReading && last !== undefined ? first + last.index : null;
  useEffect(() => {
    if (rowIndex === null || unreadCount === 0) return undefined;
    const timer = setTimeout(() => void readUpTo(rowIndex), DWELL_MS);
    return () => clearTimeout(timer);
  }, [rowIndex, readUpTo, unreadCount]);
}
