/**
 * Runs before each component test file. The files of a process share one DOM, so each starts from the same stubs for
 * what that DOM lacks, and hands it back empty.
 */
import { cleanup, fireEvent } from '@testing-library/react';
import { afterAll } from 'vitest';

/** Stubbed height of every element, px; the list then shows about fourteen rows. */
const SCREEN_PX = 600;
const ROW_PX = 44;

const { innerWidth, innerHeight } = window;
pretendLayout();
pretendPainting();
pretendEditing();

afterAll(() => {
  cleanup();
  document.body.replaceChildren();
  for (const element of [document.documentElement, document.body]) {
    for (const name of element.getAttributeNames()) element.removeAttribute(name);
  }
  localStorage.clear();
  sessionStorage.clear();
  Object.assign(window, { innerWidth, innerHeight });
});

/** Stubs element sizes, which the virtual list needs. */
function pretendLayout(): void {
  const sizes = { clientHeight: SCREEN_PX, clientWidth: 800, offsetHeight: ROW_PX };
  for (const [name, value] of Object.entries(sizes)) {
    Object.defineProperty(HTMLElement.prototype, name, { configurable: true, get: () => value });
  }
}

/** Stubs the CSS Custom Highlight API. */
function pretendPainting(): void {
  const value = Object.assign(CSS, { highlights: new Map() });
  Object.defineProperty(globalThis, 'CSS', { configurable: true, value });
  Object.assign(globalThis, { Highlight: Array });
}

/** Stubs `execCommand` for inserting text. */
function pretendEditing(): void {
  Object.assign(document, {
    execCommand: (_: string, __: boolean, text = ''): boolean => {
      const field = document.activeElement;
      if (!(field instanceof HTMLTextAreaElement)) return false;
      const { selectionEnd, selectionStart, value } = field;
      const before = value.slice(0, selectionStart) + text;
      const next = before + value.slice(selectionEnd);
      fireEvent.input(field, { target: { value: next } });
      // user-event keeps its own copy of the typed text until `value` is set.
      field.value = next;
      field.setSelectionRange(before.length, before.length);
      return true;
    },
  });
}
