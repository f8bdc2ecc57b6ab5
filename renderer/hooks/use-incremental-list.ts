/** Mounts a long list in batches as it is scrolled. For lists that can't be virtualised, such as wrapping chips and menus. */
import { type RefCallback, useCallback, useState } from 'react';

const BATCH = 50;

export interface IncrementalList<Item> {
  readonly mounted: readonly Item[];
  /** The ref for an item's element. When the last mounted one comes into view, the next batch follows. */
  readonly refOf: (item: Item) => RefCallback<HTMLElement> | undefined;
}

export function useIncrementalList<Item>(items: readonly Item[]): IncrementalList<Item> {
  const [count, setCount] = useState(BATCH);
  const observe = useCallback((element: HTMLElement) => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setCount((old) => old + BATCH);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const last = items.length > count ? items[count - 1] : undefined;
  return { mounted: items.slice(0, count), refOf: (item) => (item === last ? observe : undefined) };
}
