/**
 * The window on a fake bridge, for looking at it: `npx vite` in the repository, then
 * /testing/gallery.html lists the scenes; &theme=dark shows one in the dark, &language=de in German. It is no input of the build and never shipped.
 */
// First of all: the components' own rules come after, and win.
import '../styles/tokens.css';
import '../styles/base.css';
import { createRoot } from 'react-dom/client';
import { must } from '../../shared/assert.ts';
import type { Theme } from '../../shared/ipc/contract.ts';
import { type LanguageChoice, speak } from '../../shared/i18n/texts.ts';
import { App } from '../app.tsx';
import { createChatStore } from '../store/chat-store.ts';
import { ChatProvider } from '../store/store-context.tsx';
import { createFakeBridge } from './fake-bridge.ts';
import type { FakeBridge } from './fake-bridge.ts';
import { appView } from './samples.ts';
import { type Clicks, SCENE_NAMES, sceneOf } from './scenes.ts';

declare global {
  interface Window {
    /** For the person at the console, and for scripts that look at the page. */
    fake?: FakeBridge;
    /** What they have to click before the scene is complete. */
    clicks?: Clicks | undefined;
  }
}

const query = new URLSearchParams(window.location.search);
const scene = query.get('scene');
const root = createRoot(must(document.querySelector('#root'), 'the root element'));

if (scene === null) {
  root.render(
    <ul>
      {SCENE_NAMES.map((name) => (
        <li key={name}>
          <a href={`?scene=${name}`}>{name}</a>
        </li>
      ))}
    </ul>,
  );
} else {
  const theme = (query.get('theme') ?? 'system') as Theme;
  const language = (query.get('language') ?? 'system') as LanguageChoice;
  // Some words of a scene come from the main process.
  speak(language, navigator.language);
  const { clicks, dialog, ...answers } = sceneOf(scene);
  const app = answers.app ?? appView();
  const fake = createFakeBridge({
    ...answers,
    app: { ...app, settings: { ...app.settings, language, theme } },
  });
  window.fake = fake;
  window.clicks = clicks;
  const chat = createChatStore(fake.bridge);
  // The fake has answered everything before the next task. A group that comes on screen would close the dialog.
  if (dialog !== undefined) setTimeout(() => chat.actions.openDialog(dialog));
  root.render(
    <ChatProvider chat={chat}>
      <App />
    </ChatProvider>,
  );
}
