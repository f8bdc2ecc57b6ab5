/**
 * A development gallery of UI scenes on a fake bridge. Run `npx vite` in the repository; /testing/gallery.html lists
 * the scenes. Add &theme=dark for the dark theme and &language=de for German, and &host=browser for a
 * browser's capabilities. It is not part of the build.
 */
// Imported first, so that the components' own styles come later and override these.
import '../styles/tokens.css';
import '../styles/base.css';
import '../styles/contrast.css';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { must } from '../../shared/util/assert.ts';
import {
  type LanguageChoice,
  setAppLanguage,
  addBrowserCatalogue,
} from '../../shared/i18n/texts.ts';
import { BUNDLED_CATALOGUES } from '../../shared/i18n/bundled-catalogues.ts';
import { BROWSER_CAPABILITIES } from '../../shared/ipc/capabilities.ts';
import type { Theme } from '../../shared/ipc/contract.ts';
import { App } from '../app.tsx';
import * as screens from '../group-screens.ts';
import { createChatStore } from '../store/chat-store.ts';
import { ChatProvider } from '../store/store-context.tsx';
import { createFakeBridge, type FakeBridge } from './fake-bridge.ts';
import { appView } from './samples.ts';
import { type Clicks, SCENE_NAMES, sceneOf } from './scenes.ts';

declare global {
  interface Window {
    /** Exposed for the developer console and for screenshot scripts. */
    fake?: FakeBridge;
    /** The clicks needed to complete the scene. */
    clicks?: Clicks | undefined;
    /** Replaces the scene, which is much faster than a new page. */
    showScene?: (name: string) => void;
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
  show(scene);
  window.showScene = (name) => {
    flushSync(() => root.render(null));
    show(name);
  };
}

function show(name: string): void {
  const theme = (query.get('theme') ?? 'system') as Theme;
  const language = (query.get('language') ?? 'system') as LanguageChoice;
  const isBrowser = query.get('host') === 'browser';
  if (isBrowser)
    for (const each of ['en', 'de'] as const) addBrowserCatalogue(each, BUNDLED_CATALOGUES[each]);
  // Scenes include text that the main process would have localised.
  setAppLanguage(language, navigator.language);
  const { clicks, dialog, ...answers } = sceneOf(name);
  const app = answers.app ?? appView();
  const inBrowser = { ...BROWSER_CAPABILITIES, startsGroups: answers.contacts !== undefined };
  const capabilities = isBrowser ? inBrowser : app.capabilities;
  const fake = createFakeBridge({
    ...answers,
    app: { ...app, capabilities, settings: { ...app.settings, language, theme } },
  });
  window.fake = fake;
  window.clicks = clicks;
  const chat = createChatStore(fake.bridge);
  // The fake answers everything before the next task. Open the dialog after that, since selecting a group closes it.
  if (dialog !== undefined) setTimeout(() => chat.actions.openDialog(dialog));
  root.render(
    <ChatProvider chat={chat}>
      <App screens={screens} />
    </ChatProvider>,
  );
}
