/** Loads a value for a component. */
import { useEffect, useState } from 'react';

/**
 * Calls `load`, which must be memoised, whenever it changes. Returns null until the first result, and then keeps each
 * result until the next. The result of a superseded call is dropped.
 */
export function useAsyncValue<T>(load: () => Promise<T>): T | null {
  const [value, setValue] = useState<T | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void load().then((loaded) => {
      if (isCurrent) setValue(loaded);
    });
    return () => {
      isCurrent = false;
    };
  }, [load]);
  return value;
}
