/** Tells which elements of a scrolling list have never been on screen. */
import { type RefCallback, useState } from 'react';

/** The part of an element that must be visible. */
const SEEN_RATIO = 0.6;

export interface Unseen {
  /** False until the browser has first reported on the element. */
  readonly isUnseen: (id: string) => boolean;
  /** The ref for the element with this id. It stays the same across renders. */
  readonly refOf: (id: string) => RefCallback<HTMLElement>;
}

export function useUnseen(): Unseen {
  const [unseen, setUnseen] = useState<ReadonlySet<string>>(new Set());
  const [refOf] = useState(() => {
    const refs = new Map<string, RefCallback<HTMLElement>>();
    const observe = (id: string, element: HTMLElement): (() => void) => {
      const observer = new IntersectionObserver(
        (entries) => {
          const isSeen = entries.some(({ intersectionRatio }) => intersectionRatio >= SEEN_RATIO);
          if (isSeen) observer.disconnect();
          setUnseen((old) => {
            if (old.has(id) !== isSeen) return old;
            return new Set(isSeen ? [...old].filter((other) => other !== id) : [...old, id]);
          });
        },
        { threshold: [SEEN_RATIO, 1] },
      );
      observer.observe(element);
      return () => observer.disconnect();
    };
    return (id: string): RefCallback<HTMLElement> => {
      const ref = refs.get(id) ?? ((element: HTMLElement) => observe(id, element));
      refs.set(id, ref);
      return ref;
    };
  });
  return { isUnseen: (id) => unseen.has(id), refOf };
}
