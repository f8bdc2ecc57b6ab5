/** Gives the focus back when a menu or a dialog closes. */
import { useEffect } from 'react';

/** Menus and dialogs: the focus does not stay in them. */
const PASSING = 'dialog, [data-base-ui-portal]';

/** The last element outside them that had the focus, and then everything around that element. */
let path: readonly EventTarget[] = [];

document.addEventListener('focusin', (event) => {
  const isPassing = event.target instanceof Element && event.target.closest(PASSING) !== null;
  if (!isPassing) path = event.composedPath();
});

/**
 * When this component goes away and leaves the focus nowhere, the element that had it before gets it back. If that
 * element is gone, too, the nearest one around it gets the focus: for a button of a message, that is the message.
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
