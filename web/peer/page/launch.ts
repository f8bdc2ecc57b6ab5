/**
 * Takes the tab lock and starts the worker. build/web-peer.ts makes this module a script of its own that runs first, so the
 * worker opens the storage while the browser loads the renderer. It also requests the texts. It must not import React.
 */
import { isIphoneTab, isWebView } from '../../../renderer/browser-kind.ts';
import { setAppLanguage } from '../../../shared/i18n/texts.ts';
import { inviteIn, isDeviceOrPairingLink } from '../../../shared/invites/join-text.ts';
import type { Retention } from '../../../shared/ipc/capabilities.ts';
import { loadCatalogue } from '../i18n/load-catalogue.ts';
import { type LastScreen, readLastScreen } from '../last-screen.ts';
import type { PageInfo } from '../messages.ts';
import { createPartLoader } from '../part-loader.ts';
import { tapTargetIn } from '../push-messages.ts';
import { loadScreens } from './deferred/load-screens.ts';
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
import { retentionOfNewcomer } from './newcomer/detect.ts';
import { trackPart } from './overdue.ts';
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
      readonly pageInfo: PageInfo;
      readonly worker: WorkerClient;
      /** Null if there is none. Resolves once the tab lock is decided and the worker can be called. */
      readonly headStart: Promise<HeadStart | null>;
    };

/** What the page can show before the worker has started. A newcomer's worker is still to be downloaded. */
type HeadStart = CachedScreen | { readonly kind: 'newcomer'; readonly retention: Retention };

export type CachedScreen = LastScreen & { readonly kind: 'cached' };

function pageInfoOf(arrival: LaunchSource): PageInfo {
  const clubServer = buildSetting('club-server');
  const site =
    /^(.*)\/app\/(?:index\.html)?$/.exec(location.origin + location.pathname)?.[1] ?? null;
  return {
    ...arrival,
    build: BUILD,
    language: navigator.language,
    canRecord: 'mediaDevices' in navigator && 'MediaRecorder' in window,
    relays: buildSetting('relays')?.split(',') ?? [],
    fileServers: buildSetting('file-servers')?.split(',') ?? [],
    forwarder: buildSetting('forwarder'),
    canNotify: CAN_NOTIFY,
    stunServers: stunServersOfPage(),
    site: clubServer === null ? site : location.origin,
    clubServer,
  };
}

function startPeers(client: WorkerClient, pageInfo: PageInfo): void {
  const { forwarder, stunServers } = pageInfo;
  const webRtc = new WebRtcRunner(stunServers ?? [], (event) =>
    client.tell({ kind: 'webrtc', event }),
  );
  client.onWebRtc = (command) => webRtc.execute(command);
  client.pushTransport = forwarder === null ? null : forwardingTransport(forwarder);
  client.tell({ kind: 'start', pageInfo });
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

/** Also loads the worker and, except for a newcomer, the groups' screens. The worker need not wait for the tab lock, since it touches no storage before `start`. */
async function findHeadStart(
  { acceptedAs: name, inviteLink, parcel, tapped }: PageInfo,
  worker: WorkerClient,
): Promise<HeadStart | null> {
  const needsForm = name === null && inviteIn(inviteLink ?? '') !== null;
  const retention = needsForm ? await retentionOfNewcomer() : null;
  if (retention !== null) {
    // The texts are the page's last request, so the worker's files follow without a pause on the line.
    void hasTexts.then((isLoaded) => isLoaded && worker.load());
    return { kind: 'newcomer', retention };
  }
  worker.load();
  loadScreens();
  if (inviteLink !== null || parcel !== null || hasTaps()) return null;
  const screen = await readLastScreen(BUILD, tapped);
  if (screen === null) return null;
  await loadCatalogue(screen.app.settings.language, navigator.language);
  return { kind: 'cached', ...screen };
}

function launchPage(): Launch {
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
  const pageInfo = pageInfoOf({
    inviteLink,
    acceptedAs: accepted,
    parcel,
    tapped,
    resumes: decision === 'resumes',
  });
  // Also steal the tab lock for an accepted invite or a joined group's link: a messenger opens each in a new tab, where the chat is
  // expected.
  const steals = decision === 'takes-over' || accepted !== null || isJoinedGroupLink;
  const worker = new WorkerClient();
  const onLost = (): void => worker.stop({ kind: 'other-tab' });
  const found = findHeadStart(pageInfo, worker);
  const headStart = lockTab({ steals, onLost }).then((isHeld) => {
    if (isHeld) startPeers(worker, pageInfo);
    else onLost();
    return isHeld ? found : null;
  });
  // Terminate the worker on entering the back-forward cache: in WebKit, a frozen worker would lock the next page out of the storage.
  window.addEventListener('pagehide', ({ persisted }) => persisted && worker.terminate());
  return { kind: 'chat', pageInfo, worker, headStart };
}

// A component that has failed to load says so itself.
Object.assign(globalThis, {
  importPart: createPartLoader((url, state) => trackPart(url, state === 'late')),
});

setAppLanguage('system', navigator.language);
export const hasTexts: Promise<boolean> = loadCatalogue('system', navigator.language);

// Reload a page that is restored from the back-forward cache, because it has missed the changes that other tabs made.
window.addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

export const launch: Launch = isSupported() ? launchPage() : { kind: 'unsupported' };
