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
pretendListLayout();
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

/** Stubs element sizes, which the virtual lists need. */
function pretendLayout(): void {
  const sizes = { clientHeight: SCREEN_PX, clientWidth: 800, offsetHeight: ROW_PX };
  for (const [name, value] of Object.entries(sizes)) {
    Object.defineProperty(HTMLElement.prototype, name, { configurable: true, get: () => value });
  }
}

/** Stubs the message list's layout: rows of one height below the upper spacer. */
function pretendListLayout(): void {
  const heightOf = (element?: Element | null): number =>
    element instanceof HTMLElement ? Number.parseFloat(element.style.height) || 0 : 0;
  HTMLDivElement.prototype.getBoundingClientRect = function (this: HTMLElement): DOMRect {
    const { children, className, parentElement: rows } = this;
    if (className === 'list-rows') return new DOMRect(0, 0, 0, children.length * ROW_PX);
    if (className !== 'list-slot' || rows === null) return new DOMRect();
    const top = heightOf(rows.previousElementSibling) + [...rows.children].indexOf(this) * ROW_PX;
    return new DOMRect(0, top, 0, ROW_PX);
  };
  Object.defineProperty(HTMLDivElement.prototype, 'scrollHeight', {
    configurable: true,
    get(this: HTMLElement): number {
      return /^(thread-)?list$/.test(this.className)
        ? Math.max(SCREEN_PX, heightOf(this.firstElementChild))
        : 0;
    },
  });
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
