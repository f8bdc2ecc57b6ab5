/** Focus management for overlays: focus on open, restore on close. */
import { type RefObject, useEffect, useRef } from 'react';

/**
 * Focuses the ref's element when `isOpen` becomes true. Afterwards restores the previous focus, unless another element
 * has taken it.
 */
export function useModalFocus<Element extends HTMLElement = HTMLElement>(
  isOpen: boolean,
): RefObject<Element | null> {
  const element = useRef<Element>(null);
  useEffect(() => {
    if (!isOpen) return undefined;
    const before = document.activeElement;
    element.current?.focus();
    return () => {
      const taken = document.activeElement !== document.body;
      if (!taken && before instanceof HTMLElement) before.focus();
    };
  }, [isOpen]);
  return element;
}
