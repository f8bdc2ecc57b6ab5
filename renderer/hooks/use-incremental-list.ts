/** Mounts a long list in batches as it is scrolled. For lists that can't be virtualised, such as wrapping chips and menus. */
import { type RefCallback, useCallback, useState } from 'react';

const BATCH = 50;

export interface IncrementalList<Item> {
  readonly mounted: readonly Item[];
  /** The ref for the element of `mounted[index]`. When the last mounted one comes into view, the next batch follows. */
  readonly refAt: (index: number) => RefCallback<HTMLElement> | undefined;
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
  const last = items.length > count ? count - 1 : null;
  return {
    mounted: items.slice(0, count),
    refAt: (index) => (index === last ? observe : undefined),
  };
}
