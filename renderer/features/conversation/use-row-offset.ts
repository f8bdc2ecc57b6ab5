/**
 * Measuring a row shifts all rows below it by the same distance. The list moves their container instead, so that the
 * browser does not restyle and repaint each row.
 */
import type { VirtualItem } from '@tanstack/react-virtual';
import { useRef } from 'react';

/**
 * Returns the container's vertical offset, px, chosen so that the middle row does not move within it. `height` is the whole list's.
 */
export function useRowOffset(
  items: readonly Pick<VirtualItem, 'key' | 'start'>[],
  height: number,
): number {
  const anchor = useRef({ key: items[0]?.key, top: 0 });
  const anchorRow = items.find(({ key }) => key === anchor.current.key);
  const anchoredShift = anchorRow === undefined ? Infinity : anchorRow.start - anchor.current.top;
  // Re-anchor at the first row if the anchor row is gone, or if the container would pass the list's end and add empty scrollable space.
  const shift = anchoredShift <= height ? anchoredShift : (items[0]?.start ?? 0);
  const middle = items[items.length >> 1];
  anchor.current = { key: middle?.key, top: (middle?.start ?? shift) - shift };
  return shift;
}
