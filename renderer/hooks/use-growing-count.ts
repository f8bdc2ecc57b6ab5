/** Spreads the mounting of many items over several frames, so that no task is long. */
import { useEffect, useState } from 'react';

/** A step for lists of groups or messages: about a phone's screen. */
export const LINES_PER_FRAME = 10;

/** How many of `total` items to render: `step` at first, and `step` more after each frame. */
export function useGrowingCount(total: number, step: number): number {
  const [count, setCount] = useState(step);
  if (count > Math.max(total, step)) setCount(Math.max(total, step));
  useEffect(() => {
    if (count >= total) return undefined;
    const frame = requestAnimationFrame(() => setCount(count + step));
    return () => cancelAnimationFrame(frame);
  }, [count, step, total]);
  return Math.min(count, total);
}
