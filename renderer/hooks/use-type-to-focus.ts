/** Redirects typing outside any input to the composer. */
import { type RefObject, useRef } from 'react';
import { useListener } from './use-listener.ts';
import { IS_MAC, isTyping } from './use-shortcuts.ts';

/** Focuses `field` when the user types elsewhere, and keeps clicks on buttons from taking its focus. `isForField` limits where. */
export function useTypeToFocus(
  field: RefObject<HTMLTextAreaElement | null>,
  isForField?: (target: EventTarget | null) => boolean,
): void {
  const isAccentPending = useRef(false);
  useListener(window, 'keydown', (event) => {
    const followsAccent = isAccentPending.current;
    isAccentPending.current = false;
    const isText = isTyping(event) || (followsAccent && event.key === ' ');
    if (event.defaultPrevented || !isText || handlesOwnKeys(event.target)) return;
    if (isForField?.(event.target) === false) return;
    // Moving the focus would drop a dead key's accent, so the next key does it. A Mac composes only inside a field.
    isAccentPending.current = event.key === 'Dead' && !followsAccent && !IS_MAC;
    if (isAccentPending.current) return;
    // The character is inserted after this event, into the element that has the focus by then.
    field.current?.focus();
  });
  // Keep a clicked button from taking the focus, because the next typed space would activate it. Buttons stay reachable by keyboard.
  useListener(window, 'mousedown', (event) => {
    const button = event.target instanceof Element ? event.target.closest('button') : null;
    // Preventing mousedown would also prevent a drag, so let a draggable button take the focus temporarily.
    if (button?.closest('[draggable="true"]')) restoreFocusAfterPress();
    else if (button !== null) event.preventDefault();
  });
}

/** Restores the focus once the mouse press has become a click or a drag. */
function restoreFocusAfterPress(): void {
  const previouslyFocused = document.activeElement;
  const end = new AbortController();
  const restoreFocus = (): void => {
    end.abort();
    if (document.activeElement instanceof HTMLButtonElement) document.activeElement.blur();
    if (previouslyFocused instanceof HTMLElement) previouslyFocused.focus({ preventScroll: true });
  };
  for (const type of ['mouseup', 'dragstart']) {
    window.addEventListener(type, restoreFocus, { capture: true, signal: end.signal });
  }
}

/** Inputs, menus and popovers handle their own keys, and an open modal dialog makes the composer inert. */
function handlesOwnKeys(target: EventTarget | null): boolean {
  if (document.querySelector('dialog[open]') !== null) return true;
  const selector = 'input, textarea, select, [role="menu"], [role="dialog"]';
  return target instanceof Element && target.closest(selector) !== null;
}
