/** Renders the whole app on a fake bridge. */
import { render } from '@testing-library/react';
import { App } from '../app.tsx';
import * as screens from '../group-screens.ts';
import { type ChatStore, createChatStore } from '../store/chat-store.ts';
import { ChatProvider } from '../store/store-context.tsx';
import type { FakeBridge } from './fake-bridge.ts';

/** Width at which all three columns have room, px. */
const WIDE_PX = 1200;

/** Renders the app; tests query it through `screen`. */
export function renderApp(
  fake: FakeBridge,
  width = WIDE_PX,
): { readonly chat: ChatStore; readonly close: () => void } {
  window.innerWidth = width;
  const chat = createChatStore(fake.bridge);
  const { unmount } = render(
    <ChatProvider chat={chat}>
      <App screens={screens} />
    </ChatProvider>,
  );
  return {
    chat,
    close: () => {
      unmount();
      chat.close();
    },
  };
}
