/**
 * A row that is measured moves all rows below it by the same distance. The list then moves only the element that holds its
 * rows, and the browser does not style and paint those rows again.
 */
import type { VirtualItem } from '@tanstack/react-virtual';
import { useRef } from 'react';

/** How far that element is moved down in a list of this height, px. The middle row keeps its offset in it. */
export function useShift(
  items: readonly Pick<VirtualItem, 'key' | 'start'>[],
  height: number,
): number {
  const anchor = useRef({ key: items[0]?.key, top: 0 });
  const kept = items.find(({ key }) => key === anchor.current.key);
  const keeping = kept === undefined ? Infinity : kept.start - anchor.current.top;
  // Below the end of the list, the element would give people empty room to scroll to.
  const shift = keeping <= height ? keeping : (items[0]?.start ?? 0);
  const middle = items[items.length >> 1];
  anchor.current = { key: middle?.key, top: (middle?.start ?? shift) - shift };
  return shift;
}
