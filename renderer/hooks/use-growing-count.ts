/** Spreads the mounting of many items over several frames, so that no task is long. */
import { useEffect, useState } from 'react';

/** A step for lists of groups or messages: about a phone's screen. */
export const LINES_PER_FRAME = 10;

/** How many of `total` items to render: `step` at first, and `step` more after each frame. It starts over if `isTooMany` says so of the count. */
export function useGrowingCount(
  total: number,
  step: number,
  isTooMany?: (count: number) => boolean,
): number {
  // An object, so that starting over asks for the next frame even if the count stays the same.
  const [growth, setGrowth] = useState({ count: step });
  const { count } = growth;
  if (count > Math.max(total, step)) setGrowth({ count: Math.max(total, step) });
  else if (count > step && isTooMany?.(count) === true) setGrowth({ count: step });
  useEffect(() => {
    if (growth.count >= total) return undefined;
    const frame = requestAnimationFrame(() => setGrowth({ count: growth.count + step }));
    return () => cancelAnimationFrame(frame);
  }, [growth, step, total]);
  return Math.min(count, total);
}
