/** What is typed outside every field is meant for the composer. */
import { useEffect } from 'react';
import type { RefObject } from 'react';

/** Keeps typing in this field: letters that are typed elsewhere go there, and clicks on buttons leave it. */
export function useStrayTyping(field: RefObject<HTMLTextAreaElement | null>): void {
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.defaultPrevented || !isTyping(event) || belongsTo(event.target)) return;
      // The letter itself arrives after this event, wherever the focus is by then.
      field.current?.focus();
    }
    // A button that has the focus would be pressed by the next blank. The keyboard still reaches all of them.
    function onMouseDown(event: MouseEvent): void {
      const button = event.target instanceof Element ? event.target.closest('button') : null;
      // A press that is prevented can't begin a drag.
      if (button?.closest('[draggable="true"]')) lendFocus();
      else if (button !== null) event.preventDefault();
    }
    window.addEventListener('keydown', onKeyDown);
    window.addEventListener('mousedown', onMouseDown);
    return () => {
      window.removeEventListener('keydown', onKeyDown);
      window.removeEventListener('mousedown', onMouseDown);
    };
  }, [field]);
}

/** Gives the focus back when the press of the mouse has become a click or a drag. */
function lendFocus(): void {
  const owner = document.activeElement;
  const end = new AbortController();
  const giveBack = (): void => {
    end.abort();
    if (document.activeElement instanceof HTMLButtonElement) document.activeElement.blur();
    if (owner instanceof HTMLElement) owner.focus({ preventScroll: true });
  };
  for (const type of ['mouseup', 'dragstart']) {
    window.addEventListener(type, giveBack, { capture: true, signal: end.signal });
  }
}

/** Letters, the accents before them, the keys of an input method, and pasting. A blank presses or scrolls. */
export function isTyping(event: KeyboardEvent): boolean {
  const { altKey, ctrlKey, key, metaKey } = event;
  if ((ctrlKey || metaKey) && key.toLowerCase() === 'v') return true;
  const isShortcut = (altKey || ctrlKey || metaKey) && !event.getModifierState('AltGraph');
  const isText = key.length === 1 && key !== ' ';
  return !isShortcut && (isText || key === 'Dead' || key === 'Process');
}

/** Fields, menus and small dialogs keep their letters, and nothing behind an open dialog can be reached. */
function belongsTo(target: EventTarget | null): boolean {
  if (document.querySelector('dialog[open]') !== null) return true;
  const owners = 'input, textarea, select, [role="menu"], [role="dialog"]';
  return target instanceof Element && target.closest(owners) !== null;
}
