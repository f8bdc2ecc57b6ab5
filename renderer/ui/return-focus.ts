/** Restores the focus when a menu or a dialog closes. */
import { useEffect } from 'react';

/** Menus, dialogs and questions, which hold the focus only temporarily. */
const TRANSIENT = 'dialog, [data-base-ui-portal], [data-transient]';

/** The last focused element outside menus and dialogs, followed by its ancestors. */
let path: readonly EventTarget[] = [];

document.addEventListener('focusin', (event) => {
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

function returnFocus(): void {
  for (const element of path) {
    if (document.activeElement !== document.body) return;
    if (element instanceof HTMLElement) element.focus({ preventScroll: true });
  }
}
