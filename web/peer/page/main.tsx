/** Entry point of the page: takes the tab lock, starts the worker, and mounts the renderer once the storage has passed its test. */
// Imported first, so that the components' own styles come later and override these.
import { createRoot } from 'react-dom/client';
import { restCaret } from '../../../renderer/resting-caret.ts';
import { must } from '../../../shared/assert.ts';
import { setAppLanguage, speakOfDevices } from '../../../shared/i18n/texts.ts';
import type { Obstacle, PageFacts } from '../messages.ts';
import { askAboutHistory, openChat } from './chat.tsx';
import { keepAddressOnHomeScreen, parcelInAddress } from './home-screen.ts';
import { watchInstallPrompt } from './install-note.tsx';
import {
  acceptedAs,
  forgetInvitation,
  forgetLinkOfDevice,
  groupNameIn,
  invitationInAddress,
  isLinkOfOwnGroup,
} from './invitation.ts';
import { CAN_NOTIFY, PageNotifications } from './notifications.ts';
import { ObstacleScreen } from './obstacle-screen.tsx';
import { PageLoading } from './page-loading.tsx';
import { RetiredScreen } from './retired-screen.tsx';
import { lockTab } from './tab-lock.ts';
import { stunServersOfPage, WebRtcHost } from './webrtc-host.ts';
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
    if (obstacle.kind === 'bad-parcel') forgetInvitation();
    location.reload();
  };
  root.render(<ObstacleScreen obstacle={obstacle} onGoOn={goOn} />);
}

function retire(parcel: string, isFresh: boolean): void {
  worker?.terminate();
  hasStopped = true;
  root.render(<RetiredScreen parcel={parcel} isFresh={isFresh} />);
}

function startWorker(arrival: Pick<PageFacts, 'acceptedAs' | 'invite' | 'parcel'>): WorkerClient {
  const stunServers = stunServersOfPage();
  const webRtc = new WebRtcHost(stunServers ?? [], (event) =>
    client.tell({ kind: 'webrtc', event }),
  );
  const client: WorkerClient = new WorkerClient((news) => {
    if (news.kind === 'stopped') stop(news.obstacle);
    else if (news.kind === 'webrtc') webRtc.execute(news.command);
    else if (news.kind === 'long-history') askAboutHistory(news);
    else if (news.kind === 'retired') retire(news.parcel, false);
    else if (news.kind === 'started') {
      if (arrival.parcel !== null) forgetInvitation();
      forgetLinkOfDevice();
      root.render(openChat(client, notifications, (packed) => retire(packed, true)));
    } else notifications.take(news);
  });
  const notifications = new PageNotifications(client);
  const { language } = navigator;
  const records = 'mediaDevices' in navigator && 'MediaRecorder' in window;
  const site =
    /^(.*)\/app\/(?:index\.html)?$/.exec(location.origin + location.pathname)?.[1] ?? null;
  const relays =
    document.querySelector<HTMLMetaElement>('meta[name=relays]')?.content.split(',') ?? [];
  client.tell({
    kind: 'start',
    facts: {
      ...arrival,
      language,
      records,
      relays,
      notifies: CAN_NOTIFY,
      hasWebRtc: stunServers !== null,
      site,
    },
  });
  addEventListener('hashchange', () => {
    const link = invitationInAddress();
    if (link !== null) client.tell({ kind: 'invite', link });
    forgetLinkOfDevice();
  });
  const tellVisibility = (): void =>
    client.tell({
      kind: 'visibility',
      isVisible: !document.hidden,
      isFocused: document.hasFocus(),
    });
  for (const event of ['visibilitychange', 'focus', 'blur'])
    addEventListener(event, tellVisibility);
  if (document.hidden) tellVisibility();
  const tellReturn = (): void => {
    if (document.hidden) return;
    webRtc.closeBroken();
    client.tell({ kind: 'returned' });
  };
  for (const event of ['visibilitychange', 'online']) addEventListener(event, tellReturn);
  return client;
}

async function start(): Promise<void> {
  keepAddressOnHomeScreen();
  watchInstallPrompt();
  const parcel = parcelInAddress();
  speakOfDevices();
  setAppLanguage('system', navigator.language);
  restCaret(document.documentElement);
  const invite = invitationInAddress();
  if (invite !== null) root.render(<PageLoading name={groupNameIn(invite)} />);
  const arrival = { invite, acceptedAs: acceptedAs(invite), parcel };
  // A messenger opens each link in a new tab, and the user expects the chat there.
  const steals =
    history.state === TAKES_OVER || arrival.acceptedAs !== null || isLinkOfOwnGroup(invite);
  if (history.state === TAKES_OVER) history.replaceState(null, '');
  const onLost = (): void => stop({ kind: 'other-tab' });
  if (await lockTab({ steals, onLost })) worker = startWorker(arrival);
  else onLost();
}

// A page from the back-forward cache has missed whatever other tabs did meanwhile.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
void start();
