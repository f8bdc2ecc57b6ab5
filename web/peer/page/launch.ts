/**
 * Takes the tab lock and starts the worker. build/web-peer.ts makes this module a script of its own that runs first, so the
 * worker opens the storage while the browser loads the renderer. It must import neither React nor the texts.
 */
import { isIphoneTab, isWebView } from '../../../renderer/browser-kind.ts';
import { isDeviceOrPairingLink } from '../../../shared/invites/join-text.ts';
import { RELOADED_QUERY } from '../forced-reload.ts';
import { type LastScreen, readLastScreen } from '../last-screen.ts';
import type { PageInfo } from '../messages.ts';
import { tapTargetIn } from '../push-messages.ts';
import { buildSetting } from './document.ts';
import { forwardingTransport } from './forwarding-transport.ts';
import { insertManifest, parcelInAddress } from './home-screen.ts';
import {
  acceptedAs,
  forgetDeviceLink,
  invitationInAddress,
  isLinkOfOwnGroup,
} from './invitation.ts';
import { CAN_NOTIFY, isSupported } from './is-supported.ts';
import { lockTab } from './tab-lock.ts';
import { hasTaps } from './tap-storage.ts';
import { stunServersOfPage, WebRtcRunner } from './webrtc-runner.ts';
import { WorkerClient } from './worker-client.ts';

/** The choices that the user can make on the screens shown instead of the chat. `history.state` carries the choice across a reload. */
const DECISIONS = ['takes-over', 'stays', 'resumes'] as const;
export type LaunchDecision = (typeof DECISIONS)[number];

/** What the page's URL and history entry say about this visit. */
type LaunchSource = Pick<PageInfo, 'acceptedAs' | 'inviteLink' | 'parcel' | 'resumes' | 'tapped'>;

/** Identifies the build: this chunk's file name contains a hash of its content, which includes the worker's hash. */
const BUILD = import.meta.url;

/** What the page shows first. */
export type Launch =
  | { readonly kind: 'unsupported' }
  | { readonly kind: 'redirected' }
  | {
      readonly kind: 'storage-advice';
      readonly place: 'homeScreen' | 'usualBrowser';
      readonly inviteLink: string | null;
    }
  | {
      readonly kind: 'chat';
      readonly arrival: LaunchSource;
      readonly worker: WorkerClient;
      /** The cached screen, or null if none can be shown. Resolves once the tab lock is decided and the worker can be called. */
      readonly lastScreen: Promise<LastScreen | null>;
    };

function startPeers(client: WorkerClient, arrival: LaunchSource): void {
  const stunServers = stunServersOfPage();
  const webRtc = new WebRtcRunner(stunServers ?? [], (event) =>
    client.tell({ kind: 'webrtc', event }),
  );
  client.onWebRtc = (command) => webRtc.execute(command);
  const forwarder = buildSetting('forwarder');
  client.pushTransport = forwarder === null ? null : forwardingTransport(forwarder);
  const clubServer = buildSetting('club-server');
  const site =
    /^(.*)\/app\/(?:index\.html)?$/.exec(location.origin + location.pathname)?.[1] ?? null;
  client.tell({
    kind: 'start',
    pageInfo: {
      ...arrival,
      build: BUILD,
      language: navigator.language,
      canRecord: 'mediaDevices' in navigator && 'MediaRecorder' in window,
      relays: buildSetting('relays')?.split(',') ?? [],
      fileServers: buildSetting('file-servers')?.split(',') ?? [],
      forwarder,
      canNotify: CAN_NOTIFY,
      stunServers,
      site: clubServer === null ? site : location.origin,
      clubServer,
    },
  });
  addEventListener('hashchange', () => {
    const link = invitationInAddress();
    if (link !== null) client.tell({ kind: 'invite', link });
    forgetDeviceLink();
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
}

/** A club server's proxy may answer to further names, under which the page can reach neither files nor mail. */
function properOrigin(): string {
  const forwarder = buildSetting('club-server') === null ? null : buildSetting('forwarder');
  return new URL(forwarder ?? location.href).origin;
}

/** Puts the tab's earlier URL back, if the service worker has reloaded it. */
function restoreAddress(): void {
  if (location.search !== RELOADED_QUERY) return;
  // The service worker may know only the URL with which the page was first loaded.
  const { navigation } = window as { navigation?: { activation?: { from?: { url?: string } } } };
  const { hash } = new URL(navigation?.activation?.from?.url ?? location.href);
  history.replaceState(null, '', location.pathname + hash);
}

function launchPage(): Launch {
  restoreAddress();
  const parcel = parcelInAddress();
  const inviteLink = invitationInAddress();
  const decision = DECISIONS.find((choice) => choice === history.state) ?? null;
  if (decision !== null) history.replaceState(null, '');
  const isJoinedGroupLink = isLinkOfOwnGroup(inviteLink);
  const isNewInvite = inviteLink !== null && !isJoinedGroupLink && decision === null;
  // A member stays, because the browser keeps their keys under this name.
  if (isNewInvite && properOrigin() !== location.origin) {
    location.replace(`${properOrigin()}/${location.hash}`);
    return { kind: 'redirected' };
  }
  // `acceptedAs` consumes the name typed on the site. Skip it in a web view, where the name must survive the reload that follows.
  const accepted = isNewInvite && isWebView ? null : acceptedAs(inviteLink);
  const offersHomeScreen =
    isNewInvite && isIphoneTab && accepted === null && !isDeviceOrPairingLink(inviteLink);
  insertManifest({ keepsAddress: offersHomeScreen });
  if (offersHomeScreen || (isNewInvite && isWebView))
    return {
      kind: 'storage-advice',
      place: offersHomeScreen ? 'homeScreen' : 'usualBrowser',
      inviteLink,
    };
  const tapped = tapTargetIn(location.hash)?.group ?? null;
  const arrival = {
    inviteLink,
    acceptedAs: accepted,
    parcel,
    tapped,
    resumes: decision === 'resumes',
  };
  // Also steal the tab lock for an accepted invite or a joined group's link: a messenger opens each in a new tab, where the chat is
  // expected.
  const steals = decision === 'takes-over' || accepted !== null || isJoinedGroupLink;
  // Create the worker before the tab lock is held, so that its code loads in parallel. It touches no storage before `start`.
  const worker = new WorkerClient();
  const onLost = (): void => worker.stop({ kind: 'other-tab' });
  const mayUseCache = inviteLink === null && parcel === null && !hasTaps();
  const cached = mayUseCache ? readLastScreen(BUILD, tapped) : null;
  const lastScreen = lockTab({ steals, onLost }).then((isHeld) => {
    if (isHeld) startPeers(worker, arrival);
    else onLost();
    return isHeld ? cached : null;
  });
  // Terminate the worker on entering the back-forward cache: in WebKit, a frozen worker would lock the next page out of the storage.
  window.addEventListener('pagehide', ({ persisted }) => persisted && worker.terminate());
  return { kind: 'chat', arrival, worker, lastScreen };
}

// Reload a page that is restored from the back-forward cache, because it has missed the changes that other tabs made.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

export const launch: Launch = isSupported() ? launchPage() : { kind: 'unsupported' };
