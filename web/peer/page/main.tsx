/** Entry point of the page: takes the tab lock, starts the worker, and mounts the renderer once the storage has passed its test. */
// Imported first, so that the components' own styles come later and override these.
import { createRoot } from 'react-dom/client';
import { restCaret } from '../../../renderer/resting-caret.ts';
import { type ChatStore, createChatStore } from '../../../renderer/store/chat-store.ts';
import { ChatProvider } from '../../../renderer/store/store-context.tsx';
import { must } from '../../../shared/assert.ts';
import { setAppLanguage, speakOfDevices } from '../../../shared/i18n/texts.ts';
import type { Obstacle } from '../messages.ts';
import { createBridge } from './bridge.ts';
import { ChatPage, type LongHistory } from './chat-page.tsx';
import { forgetInvitation, invitationInAddress } from './invitation.ts';
import { ObstacleScreen } from './obstacle-screen.tsx';
import { lockTab } from './tab-lock.ts';
import { PageUpdates } from './updates.ts';
import { WorkerClient } from './worker-client.ts';
import '../../../renderer/styles/tokens.css';
import '../../../renderer/styles/base.css';
import '../../../renderer/styles/contrast.css';

/** The history entry's state before a reload that takes over from another tab. */
const TAKES_OVER = 'takes-over';

const root = createRoot(must(document.querySelector('#root'), 'the root element of index.html'));
let worker: WorkerClient | null = null;
let hasStopped = false;

/** Only the first obstacle is shown; a reload is the only way on. */
function stop(obstacle: Obstacle): void {
  worker?.terminate();
  if (hasStopped) return;
  hasStopped = true;
  const goOn = (): void => {
    if (obstacle.kind === 'other-tab') history.replaceState(TAKES_OVER, '');
    location.reload();
  };
  root.render(<ObstacleScreen obstacle={obstacle} onGoOn={goOn} />);
}

function openChat(client: WorkerClient): ChatStore {
  const updates = new PageUpdates();
  void updates.watch(() => client.tell({ kind: 'update-ready' }));
  const bridge = createBridge({
    worker: client,
    onJoined: () => {
      forgetInvitation();
      // Asks the browser not to erase this site's data when space is short.
      if (isSecureContext) void navigator.storage.persist();
    },
    takeUpdate: async () => {
      // The renderer saves its drafts at this event (store/before-unload.ts).
      const detail: Promise<unknown>[] = [];
      dispatchEvent(new CustomEvent('pagehide', { detail }));
      await Promise.allSettled(detail);
      await client.ask({ kind: 'close' });
      updates.take();
    },
  });
  Object.assign(window, { lockstep: bridge });
  return createChatStore(bridge);
}

/** `questions` are asked one after the other, and removed when they are answered. */
function showChat(client: WorkerClient, chat: ChatStore, questions: LongHistory[]): void {
  const answer = (isWanted: boolean): void => {
    const { group } = must(questions.shift(), 'a question is on screen');
    client.tell({ kind: 'history-decided', group, isWanted });
    showChat(client, chat, questions);
  };
  root.render(
    <ChatProvider chat={chat}>
      <ChatPage question={questions[0]} onAnswer={answer} />
    </ChatProvider>,
  );
}

function startWorker(): WorkerClient {
  let chat: ChatStore | null = null;
  const questions: LongHistory[] = [];
  const client: WorkerClient = new WorkerClient((news) => {
    if (news.kind === 'stopped') return stop(news.obstacle);
    if (news.kind === 'long-history') questions.push(news);
    chat ??= openChat(client);
    showChat(client, chat, questions);
  });
  const { language } = navigator;
  const records = 'mediaDevices' in navigator && 'MediaRecorder' in window;
  const site = /^(.*)\/app\/(?:index\.html)?$/.exec(location.origin + location.pathname)?.[1] ?? null;
  client.tell({ kind: 'start', facts: { invite: invitationInAddress(), language, records, site } });
  addEventListener('hashchange', () => {
    const link = invitationInAddress();
    if (link !== null) client.tell({ kind: 'invite', link });
  });
  const tellVisibility = (): void =>
    client.tell({
      kind: 'visibility',
      isVisible: !document.hidden,
      isFocused: document.hasFocus(),
    });
  for (const event of ['visibilitychange', 'focus', 'blur'])
    addEventListener(event, tellVisibility);
  return client;
}

async function start(): Promise<void> {
  speakOfDevices();
  setAppLanguage('system', navigator.language);
  restCaret(document.documentElement);
  const steals = history.state === TAKES_OVER;
  if (steals) history.replaceState(null, '');
  const onLost = (): void => stop({ kind: 'other-tab' });
  if (await lockTab({ steals, onLost })) worker = startWorker();
  else onLost();
}

// A page from the back-forward cache has missed whatever other tabs did meanwhile.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
void start();
