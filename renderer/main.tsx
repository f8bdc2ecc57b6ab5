/** Renderer entry point: finds the IPC bridge, creates the store and mounts the app. */
// Imported first, so that the components' own styles come later and override these.
import './styles/tokens.css';
import './styles/base.css';
import './styles/contrast.css';
import { createRoot } from 'react-dom/client';
import { must } from '../shared/util/assert.ts';
import { App } from './app.tsx';
import { findBridge } from './bridge.ts';
import { guardAgainstDoubleTaps } from './double-tap.ts';
import * as screens from './group-screens.ts';
import { stopCaretWhenIdle } from './idle-caret.ts';
import { createChatStore } from './store/chat-store.ts';
import { ChatProvider } from './store/store-context.tsx';

const bridge = must(findBridge(), 'the preload’s bridge; this page works in the app’s window only');
const root = must(document.querySelector('#root'), 'the root element of index.html');

stopCaretWhenIdle(document.documentElement);
guardAgainstDoubleTaps();
createRoot(root).render(
  <ChatProvider chat={createChatStore(bridge)}>
    <App screens={screens} />
  </ChatProvider>,
);
