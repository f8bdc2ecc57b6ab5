/**
 * Delays showing short-lived values, to avoid flicker; all other values are shown at once. Values are compared by
 * identity.
 */
import { useEffect, useRef, useState } from 'react';

/**
 * Returns the latest value, or the previously shown one while `delayOf` returns a delay in milliseconds. The delay
 * runs from the first delayed value; then the latest is shown. A delay of 0 shows a value at once, and every value is
 * shown eventually. With `initial`, the first value can be delayed too.
 */
export function useDelayedValue<T>(
  value: T,
  delayOf: (next: T, shown: T) => number,
  initial = value,
): T {
  const [shown, setShown] = useState(initial);
  const isSame = Object.is(value, shown);
  const waitMs = isSame ? 0 : delayOf(value, shown);
  if (!isSame && waitMs === 0) setShown(value);

  const latest = useRef({ value, waitMs });
  useEffect(() => {
    latest.current = { value, waitMs };
  });
  const isWaiting = waitMs > 0;
  useEffect(() => {
    if (!isWaiting) return undefined;
    const timer = setTimeout(() => setShown(latest.current.value), latest.current.waitMs);
    return () => clearTimeout(timer);
  }, [isWaiting, shown]);

  return waitMs === 0 ? value : shown;
}
