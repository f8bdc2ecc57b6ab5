/** Renders the whole app on a fake bridge, with stubbed element sizes because the test DOM has no layout. */
import { fireEvent, render } from '@testing-library/react';
import { App } from '../app.tsx';
import { createChatStore } from '../store/chat-store.ts';
import { ChatProvider } from '../store/store-context.tsx';
import type { FakeBridge } from './fake-bridge.ts';

/** Stubbed height of every element, px; the list then shows about fourteen rows. */
const SCREEN_PX = 600;
const ROW_PX = 44;

/** Width at which all three columns have room, px. */
const WIDE_PX = 1200;

/** Renders the app; tests query it through `screen`. */
export function renderApp(fake: FakeBridge, width = WIDE_PX): { readonly close: () => void } {
  pretendLayout();
  pretendPainting();
  pretendEditing();
  window.innerWidth = width;
  const chat = createChatStore(fake.bridge);
  const { unmount } = render(
    <ChatProvider chat={chat}>
      <App />
    </ChatProvider>,
  );
  return {
    close: () => {
      unmount();
      chat.close();
    },
  };
}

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
