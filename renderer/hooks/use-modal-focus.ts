/** Focus management for overlays: focus on open, restore on close. */
import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';

/**
 * Focuses the ref's element when `borrows` becomes true. Afterwards restores the previous focus, unless another element
 * has taken it.
 */
export function useModalFocus<Element extends HTMLElement = HTMLElement>(
  borrows: boolean,
): RefObject<Element | null> {
  const element = useRef<Element>(null);
  useEffect(() => {
    if (!borrows) return undefined;
    const before = document.activeElement;
    element.current?.focus();
    return () => {
      const taken = document.activeElement !== document.body;
      if (!taken && before instanceof HTMLElement) before.focus();
    };
  }, [borrows]);
  return element;
}
