/** Entry point of the page: takes the tab lock, starts the worker, and mounts the renderer once the storage has passed its test. */
// Imported first, so that the components' own styles come later and override these.
import { createRoot } from 'react-dom/client';
import { isIphoneTab, isWebView } from '../../../renderer/browser-kind.ts';
import { restCaret } from '../../../renderer/resting-caret.ts';
import { must } from '../../../shared/assert.ts';
import { setAppLanguage, speakOfDevices } from '../../../shared/i18n/texts.ts';
import { linksDevice } from '../../../shared/invites/pairing-link.ts';
import type { Obstacle, PageFacts } from '../messages.ts';
import { tapTargetIn } from '../push-messages.ts';
import { BetterPlaceScreen } from './better-place-screen.tsx';
import { askAboutHistory, openChat } from './chat.tsx';
import { insertManifest, parcelInAddress } from './home-screen.ts';
import { watchInstallPrompt } from './install-hint.tsx';
import {
  acceptedAs,
  forgetInvitation,
  forgetLinkOfDevice,
  groupNameIn,
  invitationInAddress,
  isLinkOfOwnGroup,
} from './invitation.ts';
import { isSupported } from './is-supported.ts';
import { CAN_NOTIFY, FORWARDER, PageNotifications } from './notifications.ts';
import { ObstacleScreen } from './obstacle-screen.tsx';
import { PageLoading } from './page-loading.tsx';
import { RetiredScreen } from './retired-screen.tsx';
import { lockTab } from './tab-lock.ts';
import { stunServersOfPage, WebRtcHost } from './webrtc-host.ts';
import { WorkerClient } from './worker-client.ts';
import '../../../renderer/styles/tokens.css';
import '../../../renderer/styles/base.css';
import '../../../renderer/styles/contrast.css';

/** What the user has decided on a screen in place of the chat. The history entry's state carries it across a reload. */
const DECISIONS = ['takes-over', 'stays', 'resumes'] as const;
type Decision = (typeof DECISIONS)[number];

const root = createRoot(must(document.querySelector('#root'), 'the root element of index.html'));
let worker: WorkerClient | null = null;
let hasStopped = false;

function reloadWith(decision: Decision | null): void {
  if (decision !== null) history.replaceState(decision, '');
  location.reload();
}

/** Only the first obstacle is shown; a reload is the only way on. */
function stop(obstacle: Obstacle): void {
  worker?.terminate();
  if (hasStopped) return;
  hasStopped = true;
  const proceed = (): void => {
    if (obstacle.kind === 'bad-parcel') forgetInvitation();
    reloadWith(obstacle.kind === 'other-tab' ? 'takes-over' : null);
  };
  root.render(<ObstacleScreen obstacle={obstacle} onContinue={proceed} />);
}

function showRetired(): void {
  worker?.terminate();
  hasStopped = true;
  root.render(<RetiredScreen onResume={() => reloadWith('resumes')} />);
}

function startWorker(
  arrival: Pick<PageFacts, 'acceptedAs' | 'invite' | 'parcel' | 'resumes'>,
): WorkerClient {
  const stunServers = stunServersOfPage();
  const webRtc = new WebRtcHost(stunServers ?? [], (event) =>
    client.tell({ kind: 'webrtc', event }),
  );
  const client: WorkerClient = new WorkerClient((news) => {
    if (news.kind === 'stopped') stop(news.obstacle);
    else if (news.kind === 'webrtc') webRtc.execute(news.command);
    else if (news.kind === 'long-history') askAboutHistory(news);
    else if (news.kind === 'retired') showRetired();
    else if (news.kind === 'started') {
      if (arrival.parcel !== null) forgetInvitation();
      forgetLinkOfDevice();
      root.render(openChat(client, notifications));
    } else notifications.take(news);
  });
  const notifications = new PageNotifications(client);
  const { language } = navigator;
  const records = 'mediaDevices' in navigator && 'MediaRecorder' in window;
  const site =
    /^(.*)\/app\/(?:index\.html)?$/.exec(location.origin + location.pathname)?.[1] ?? null;
  const urlsIn = (setting: string): readonly string[] =>
    document.querySelector<HTMLMetaElement>(`meta[name=${setting}]`)?.content.split(',') ?? [];
  client.tell({
    kind: 'start',
    facts: {
      ...arrival,
      tapped: tapTargetIn(location.hash)?.group ?? null,
      language,
      records,
      relays: urlsIn('relays'),
      fileServers: urlsIn('file-servers'),
      forwarder: FORWARDER,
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
  watchInstallPrompt();
  const parcel = parcelInAddress();
  speakOfDevices();
  setAppLanguage('system', navigator.language);
  restCaret(document.documentElement);
  const invite = invitationInAddress();
  const decision = DECISIONS.find((one) => one === history.state) ?? null;
  if (decision !== null) history.replaceState(null, '');
  const isOwn = isLinkOfOwnGroup(invite);
  const isOpen = invite !== null && !isOwn && decision === null;
  // A name that was typed on the site must survive the reload.
  const accepted = isOpen && isWebView ? null : acceptedAs(invite);
  const offersIcon = isOpen && isIphoneTab && accepted === null && !linksDevice(invite);
  insertManifest({ keepsAddress: offersIcon });
  if (offersIcon || (isOpen && isWebView)) {
    const place = offersIcon ? 'homeScreen' : 'usualBrowser';
    const stay = (): void => reloadWith('stays');
    addEventListener('hashchange', () => reloadWith(null));
    root.render(<BetterPlaceScreen place={place} name={groupNameIn(invite)} onStay={stay} />);
    return;
  }
  if (invite !== null) root.render(<PageLoading name={groupNameIn(invite)} />);
  const arrival = { invite, acceptedAs: accepted, parcel, resumes: decision === 'resumes' };
  // A messenger opens each link in a new tab, and the user expects the chat there.
  const steals = decision === 'takes-over' || accepted !== null || isOwn;
  const onLost = (): void => stop({ kind: 'other-tab' });
  if (await lockTab({ steals, onLost })) worker = startWorker(arrival);
  else onLost();
}

// In WebKit's back-forward cache, a frozen worker would keep the storage from the next page.
window.addEventListener('pagehide', ({ persisted }) => persisted && worker?.terminate());
// A page from the back-forward cache has missed whatever other tabs did meanwhile.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
// Otherwise old-browser.ts speaks.
if (isSupported()) void start();
