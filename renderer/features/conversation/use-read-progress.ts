/** Marks messages as read while the user scrolls through them, so that the next visit starts where this one has ended. */
import { useEffect } from 'react';
import type { RowIndex } from '../../../shared/view/row.ts';
import { isUnconfirmed } from '../../store/read-mark.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** A row counts as read once its end has been on screen for this long. */
export const DWELL_MS = 500;

/** `rowIndex` is the last row whose end is on screen; null unless the list has the focus and rests above its end. */
export function useReadProgress(rowIndex: RowIndex | null): void {
  const { readUpTo } = useActions();
  // In a group with topics, rows above the end may be unread although the user has seen the end.
  const unreadCount = useChat((state) => {
    const { app, attention, status } = state;
    if (isUnconfirmed(state)) return 0;
    return attention.unreadCount || ((status?.topics && selectedGroup(app)?.unread) ?? 0);
  });
  useEffect(() => {
    if (rowIndex === null || unreadCount === 0) return undefined;
    const timer = setTimeout(() => void readUpTo(rowIndex), DWELL_MS);
    return () => clearTimeout(timer);
  }, [rowIndex, readUpTo, unreadCount]);
}
