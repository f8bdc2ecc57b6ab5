/** Restores the focus when a menu or a dialog closes, and whenever else the focused element goes away. */
import { useEffect } from 'react';

/** Menus, dialogs and questions, which hold the focus only temporarily. */
const TRANSIENT = 'dialog, [data-base-ui-portal], [data-transient]';

/** The last focused element outside menus and dialogs, followed by its ancestors. */
let path: readonly EventTarget[] = [];

/** The same, wherever it is. */
let lastPath: readonly EventTarget[] = [];

document.addEventListener('focusin', (event) => {
  lastPath = event.composedPath();
  const isTransient = event.target instanceof Element && event.target.closest(TRANSIENT) !== null;
  if (!isTransient) path = event.composedPath();
});

/**
 * On unmount, restores the focus to the previously focused element if nothing else has it. If that element is gone, its
 * nearest remaining ancestor gets the focus: for a message's button, the message.
 */
export function useReturnFocus(): void {
  useEffect(() => returnFocus, []);
}

/**
 * Keeps the focus from resting on nothing, where a screen reader loses its place. If the focused element is removed, hidden or disabled
 * and no component takes the focus, it goes to the nearest ancestor, or else to the topmost layer of the screen.
 */
export function useKeptFocus(): void {
  useEffect(() => {
    let frame = 0;
    const check = (): void => {
      frame = 0;
      // After a click on plain text the focus is on nothing too, and moving it would end the selection.
      if (document.activeElement !== document.body || canHoldFocus(lastPath[0])) return;
      if (!document.hasFocus()) return;
      const layers = document.querySelectorAll<HTMLElement>('dialog[open], [data-over="true"]');
      const main = document.querySelector('main');
      if (main !== null) main.tabIndex = -1;
      focusFirstOf([...lastPath, ...path, ...layers, main]);
    };
    // The browser takes the focus from a hidden element at the end of the next frame.
    const schedule = (): void => {
      frame ||= requestAnimationFrame(() => (frame = requestAnimationFrame(check)));
    };
    const observer = new MutationObserver(schedule);
    const attributeFilter = ['disabled', 'hidden'];
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter });
    const end = new AbortController();
    for (const type of ['focus', 'resize'])
      addEventListener(type, schedule, { signal: end.signal });
    schedule();
    return () => {
      observer.disconnect();
      end.abort();
      cancelAnimationFrame(frame);
    };
  }, []);
}

function canHoldFocus(target: EventTarget | undefined): boolean {
  return (
    target instanceof Element &&
    target.isConnected &&
    !target.matches(':disabled') &&
    target.getClientRects().length > 0 &&
    getComputedStyle(target).visibility !== 'hidden'
  );
}

function returnFocus(): void {
  focusFirstOf(path);
}

function focusFirstOf(candidates: readonly (EventTarget | null)[]): void {
  for (const element of candidates) {
    if (document.activeElement !== document.body) return;
    if (element instanceof HTMLElement) element.focus({ preventScroll: true });
  }
}
