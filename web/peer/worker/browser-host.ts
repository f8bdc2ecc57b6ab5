/** Hosts the user's groups in the worker, as main/index.ts does in the app. It also decides the first screen, and follows the page's visibility. */
import { ExportRunner } from '../../../main/export/export-task.ts';
import { DiskQuota, GIGABYTE } from '../../../main/peer/files/disk-quota.ts';
import type { GroupManager } from '../../../main/groups/group-manager.ts';
import { MailServerProvider } from '../../../main/groups/mailbox/mail-server-provider.ts';
import { Notifier } from '../../../main/groups/notifier.ts';
import { joinTargetOf } from '../../../main/groups/opener/join-target.ts';
import type { SettingsStore } from '../../../main/groups/settings/settings-store.ts';
import { SuspendablePeers } from '../../../main/groups/peer-handle/suspendable-peer.ts';
import { answerRequest, type RequestHandlers } from '../../../main/user/window/request-router.ts';
import { WindowController } from '../../../main/user/window/window-controller.ts';
import { forgetInvite } from '../../../main/peer/keys/invite-store.ts';
import { PeerConnections } from '../../../main/peer/network/webrtc/peer-connections.ts';
import { openPeer, type Peer } from '../../../main/peer/assembly/peer.ts';
import { consentOf } from '../../../main/peer/peer-options.ts';
import { openSqliteLogStore } from '../../../main/peer/storage/sqlite-log-store.ts';
import { ViewClient } from '../../../main/view/view-client.ts';
import { waitAtMost } from '../../../main/util/wait-at-most.ts';
import { version } from '../../../package.json';
import { assertNever } from '../../../shared/util/assert.ts';
import { LIMITATION } from '../../../shared/features.ts';
import { setAppLanguage } from '../../../shared/i18n/texts.ts';
import { type GroupRef, NOBODY_NEARBY } from '../../../shared/ipc/contract.ts';
import type { RequestName } from '../../../shared/ipc/requests.ts';
import { capabilitiesOf, reachableRelaysOf } from '../capabilities.ts';
import { hasCatalogue, loadCatalogue } from '../i18n/load-catalogue.ts';
import type { PageInfo, PageMessage, WorkerCall, WorkerMessage } from '../messages.ts';
import { dialAhead } from '../platform/network.ts';
import type { CacheFile } from '../platform/storage/cache-file.ts';
import type { MountedStorage } from '../platform/storage/mount.ts';
import { consoleLogger as logger } from './console-logger.ts';
import { BootstrapRecords } from './bootstrap-records.ts';
import { LastScreenWriter } from './last-screen-writer.ts';
import { LongHistories } from './long-histories.ts';
import { mailOnlyTransport } from './mail-only-transport.ts';
import { withMembershipBackup } from './membership-store.ts';
import { isMetered } from './metered.ts';
import {
  homeServerOf,
  isServedGroup,
  leadsToServer,
  ownClubRelays,
  ownServersOf,
} from './own-server.ts';
import { PagePushes } from './page-pushes.ts';
import { demandOf, PageSuspender } from './page-suspender.ts';
import { PushSubscriptions } from './push-subscriptions.ts';
import { createSystemHandlers, DATA_ROOT, loadBackups, readFile } from './system-requests.ts';
import type { UserServices } from '../../../main/user/user-services.ts';
import { describeBrowser } from './browser-name.ts';
import { type AssembledGroups, assembleGroups } from '../../../main/user/assemble.ts';
import { watchLateWrites } from './late-writes.ts';

/** How long the page waits for its first group before it shows the opening state. */
const FIRST_GROUP_TIMEOUT_MS = 1_000;

/** The requests that send a file. They resume suspended peers, because sending may continue or even start while the page is hidden. */
const FILE_SENDING_REQUESTS: ReadonlySet<RequestName> = new Set([
  'beginFileImport',
  'appendToFileImport',
  'sendFile',
]);

const noop = (): void => undefined;

/** A page can neither send nor receive mDNS. */
const NO_DISCOVERY = {
  view: () => NOBODY_NEARBY,
  advertiseNearby: () => null,
  setInviting: () => null,
  answerInviteRequests: () => null,
  askToJoinNearby: () => null,
  searchNearby: () => null,
};

function featuresOf({ forwarder, site }: PageInfo): number {
  const features = forwarder === null ? 1 << LIMITATION.noPush : 0;
  return site === null ? features | (1 << LIMITATION.noRelays) : features;
}

interface HostStorage extends MountedStorage {
  /** The catalogue of its language is loaded. */
  readonly settingsStore: SettingsStore;
  readonly screenFile: CacheFile | null;
  /** This start has completed a restore. */
  readonly isRestored: boolean;
}

export class BrowserHost {
  readonly #post: (message: WorkerMessage) => void;
  readonly #settingsStore: SettingsStore;
  readonly #exporter = new ExportRunner();
  readonly #manager: GroupManager;
  readonly #user: UserServices;
  readonly #window: WindowController;
  readonly #handlers: RequestHandlers;
  readonly #histories: LongHistories;
  readonly #connections = new PeerConnections((command) => this.#post({ kind: 'webrtc', command }));
  readonly #pagePushes = new PagePushes((message) => this.#post(message));
  readonly #mailbox: MailServerProvider;
  readonly #push: PushSubscriptions;
  readonly #suspender: PageSuspender;
  readonly #lastScreen: LastScreenWriter;
  /** Resolves when the first screen is decided, and its group is open. */
  readonly #firstScreenReady: Promise<void>;
  /** Keyed by data folder. */
  readonly #peers = new Map<string, Peer>();
  /** A computer or a club server has served the page, and not the static site. So a join dials it. */
  readonly #hasPageServer: boolean;
  #isFocused = true;

  constructor(pageInfo: PageInfo, storage: HostStorage, post: (message: WorkerMessage) => void) {
    this.#post = post;
    this.#hasPageServer = pageInfo.site === null || pageInfo.clubServer !== null;
    const { settingsStore } = storage;
    settingsStore.shortenWriteDelay();
    this.#settingsStore = settingsStore;
    watchLateWrites(storage.tree, settingsStore.writer);
    this.#push = new PushSubscriptions(settingsStore, post, pageInfo.forwarder !== null);
    const applyLanguage = (): void =>
      setAppLanguage(settingsStore.settings().language, pageInfo.language);
    applyLanguage();
    const quota = new DiskQuota(() => settingsStore.settings().diskQuotaGb * GIGABYTE);
    this.#histories = new LongHistories({
      manager: () => this.#manager,
      // Without the history, no receipt can be checked.
      leave: (session) => this.#user.leaving.leave(session, { isProofWaived: true }),
      settingsStore,
      ask: (group, entries) => post({ kind: 'long-history', group, entries }),
    });
    const allowed = ownServersOf(location.origin);
    this.#mailbox = new MailServerProvider({
      allowed,
      candidates:
        pageInfo.clubServer === null
          ? pageInfo.relays
          : () => ownClubRelays(settingsStore, location.origin),
      fileServers: { allowed, candidates: pageInfo.fileServers, isMetered },
      folder: settingsStore.folder,
      logger,
    });
    const { drafts, manager, peers, user } = this.#assembleGroups(storage, quota, pageInfo);
    this.#manager = manager;
    this.#user = user;
    manager.subscribe(this.#push);
    this.#lastScreen = this.#createLastScreenWriter(storage.screenFile, pageInfo.build);
    this.#suspender = new PageSuspender({
      peers: user.devices.withReadMarkFlush(peers),
      demands: () =>
        manager
          .list()
          .map((session) =>
            this.#push.needsPage(session) || user.calls.view?.own === session.ref
              ? 'needed'
              : demandOf(session),
          ),
    });
    const controller = new WindowController({
      drafts,
      user,
      manager,
      settingsStore,
      version,
      discovery: NO_DISCOVERY,
      region: pageInfo.language,
      prefill: pageInfo.acceptedAs === null ? {} : { name: pageInfo.acceptedAs },
      capabilities: () => capabilitiesOf(pageInfo, storage.retention, this.#mailbox.hasCandidates),
      // The page offers updates itself.
      update: () => null,
      accountName: () => '',
      canReach: (link) =>
        pageInfo.clubServer === null || leadsToServer(link, pageInfo.clubServer, location.origin),
      send: (event) => {
        if (event.kind === 'app-changed' || event.kind === 'topics-changed')
          this.#lastScreen.invalidate();
        post({ kind: 'event', event });
      },
    });
    this.#window = controller;
    settingsStore.onSettingsSaved(() => {
      applyLanguage();
      const { language } = settingsStore.settings();
      if (!hasCatalogue(language, pageInfo.language))
        void loadCatalogue(language, pageInfo.language).then(() => manager.applySettings());
      void quota.evictToLimit();
    });
    const system = createSystemHandlers({
      exporter: this.#exporter,
      manager,
      quota,
      settingsStore,
      controller,
    });
    this.#handlers = { groups: manager, user, controller, system };
    const shown = this.#showFirstScreen(pageInfo, storage);
    this.#firstScreenReady = shown;
    // An empty form must not show while an accepted invite is being used.
    const hasAccepted =
      pageInfo.acceptedAs !== null || (storage.isRestored && pageInfo.inviteLink !== null);
    controller.deferFirstScreenUntil(
      hasAccepted ? shown : waitAtMost(shown, FIRST_GROUP_TIMEOUT_MS),
    );
    void shown
      .then(() => controller.whenFirstScreenLoaded())
      .then(() => setTimeout(() => void manager.openAll()));
  }

  receive(message: Exclude<PageMessage, { kind: 'start' }>): void {
    switch (message.kind) {
      case 'call': {
        const { id, call } = message;
        this.#answer(call).then(
          (value) => this.#post({ kind: 'answer', id, value }),
          (error: Error) => this.#post({ kind: 'failure', id, message: error.message }),
        );
        return;
      }
      case 'webrtc':
        this.#connections.receive(message.event);
        return;
      case 'pushed':
        this.#pagePushes.receive(message.id, message.reply);
        return;
      case 'returned':
        this.#connections.pageReturned();
        this.#mailbox.recheck();
        return;
      case 'invite':
        void this.#window.startScreen.showInvite(message.link);
        return;
      case 'visibility':
        this.#isFocused = message.isFocused;
        this.#window.setVisible(message.isVisible);
        this.#suspender.setVisible(message.isVisible);
        for (const peer of this.#peers.values()) peer.mailbox.setHidden(!message.isVisible);
        if (message.isVisible) return;
        // Flush delayed writes now, because the browser may freeze or kill a hidden page before their timers fire.
        this.#settingsStore.flush();
        this.#lastScreen.write();
        void this.#user.devices.onHidden();
        return;
      case 'push-target':
        this.#push.setTarget(message);
        return;
      case 'history-decided':
        void this.#histories.decide(message.group, message.isWanted);
        return;
      default:
        assertNever(message, 'message');
    }
  }

  async #answer(call: WorkerCall): Promise<unknown> {
    if (call.kind === 'file' || (call.kind === 'request' && FILE_SENDING_REQUESTS.has(call.name)))
      this.#suspender.trackUse();
    if (call.kind === 'request') {
      if (call.name === 'joinGroup' && this.#hasPageServer) dialAhead();
      const answer = await answerRequest(call, this.#handlers, logger);
      this.#lastScreen.invalidate();
      return answer;
    }
    if (call.kind === 'file') return readFile(this.#manager, call.wanted);
    if (call.kind === 'export') {
      const { format, group } = call;
      const { exportFile } = await import('./export-file.ts');
      const from = {
        session: this.#manager.get(group),
        folder: this.#settingsStore.folderOf(group),
      };
      return this.#exporter.run(group, (task) => exportFile(from, format, task));
    }
    if (
      call.kind === 'save-backup' ||
      call.kind === 'backup-kept' ||
      call.kind === 'restore-backup'
    ) {
      const deps = { root: DATA_ROOT, manager: this.#manager, settingsStore: this.#settingsStore };
      return (await loadBackups()).answerBackupCall(call, deps);
    }
    if (call.kind === 'device-links') return this.#user.devices.makeLinks();
    if (call.kind === 'open') return this.#openCachedGroup(call.group);
    await this.#manager.shutDown();
    this.#settingsStore.flush();
    return null;
  }

  /**
   * Selects and opens the group of the cached screen. The cache is written sooner than the selection, so it may be another group than
   * the one that was opened first.
   */
  async #openCachedGroup(ref: GroupRef): Promise<null> {
    await this.#firstScreenReady;
    const session = this.#manager.get(ref);
    if (this.#window.selected !== ref) this.#window.select(ref);
    await session?.opener.whenStarted();
    return null;
  }

  /**
   * Call before creating the window controller, so that the writer invalidates the cache before the controller sends an event to the page.
   */
  #createLastScreenWriter(file: CacheFile | null, build: string): LastScreenWriter {
    const writer = new LastScreenWriter(file, {
      build,
      app: () => this.#window.view(),
      groups: () => this.#settingsStore.groups().map(({ ref }) => ref),
      snapshot: (group) => this.#window.peekSnapshot(group),
    });
    this.#manager.subscribe({
      onGroupEvent: (_, event) => writer.onGroupEvent(event),
      onStateChanged: noop,
      onRemoved: () => writer.invalidate(),
    });
    return writer;
  }

  #assembleGroups(
    { databases, retention, tree }: MountedStorage,
    quota: DiskQuota,
    pageInfo: PageInfo,
  ): AssembledGroups & { peers: SuspendablePeers } {
    const { clubServer, forwarder, relays, site, stunServers } = pageInfo;
    const hasWebRtc = stunServers !== null;
    const settingsStore = this.#settingsStore;
    const mailbox = this.#mailbox;
    const openStore = withMembershipBackup(openSqliteLogStore, tree, retention);
    const mailServerProvider = relays.length > 0 || clubServer !== null ? mailbox : null;
    const webRtc = hasWebRtc
      ? ({ role: 'offerer', connections: this.#connections } as const)
      : null;
    const pushTransport = forwarder === null ? null : this.#pagePushes.transport;
    const peers = new SuspendablePeers(async (options, onEvent) => {
      const bootstrap = new BootstrapRecords(tree, options.data);
      await bootstrap.restore(databases.ids());
      const isMailOnly =
        clubServer === null
          ? site !== null && !hasWebRtc
          : !isServedGroup(clubServer, settingsStore, options);
      const opened = await openPeer(
        {
          ...options,
          // A page that can reach no public server has nothing to ask.
          ...(reachableRelaysOf(pageInfo) !== 'any' && {
            consent: () => (consentOf(options) === 'out' ? 'out' : 'given'),
          }),
          openStore,
          quota,
          mailbox,
          webRtc,
          pushTransport,
          // A phone hides a page before it closes it.
          mayEndAbruptly: describeBrowser(navigator.userAgent).kind !== 'phone',
          features: featuresOf(pageInfo),
          ...(isMailOnly && { createTransport: mailOnlyTransport }),
          learner: true,
          ...(retention !== 'everything' && { takesOver: 'never' }),
          delayCatchUp: (progress) => this.#histories.hold(options.data, progress),
        },
        (event) => {
          const peer = this.#peers.get(options.data);
          if (event.kind === 'status' && peer !== undefined)
            void bootstrap.update(peer, event.status);
          onEvent(event);
        },
      );
      if (!opened.ok) return opened;
      this.#peers.set(options.data, opened.value);
      this.#push.attach(options.data, opened.value);
      return opened;
    });
    const notifier = new Notifier({
      settings: () => settingsStore.settings(),
      isFocused: () => this.#isFocused,
      isSelected: (group) => this.#window.selected === group,
      show: (notification) => this.#post({ kind: 'notify', ...notification }),
      hide: (tag) => this.#post({ kind: 'withdraw', tag }),
      hidePushed: (group, except) => this.#post({ kind: 'group-read', group, except }),
      mayBeSuspended: true,
    });
    const groups = assembleGroups({
      openPeerHandle: peers.openPeerHandle,
      views: new ViewClient(logger),
      settingsStore,
      logger,
      notifier,
      site: (clubSite) => (site === null ? null : (clubSite ?? site)),
      forgetInvite,
      mailServerProvider,
      // A browser resolves names itself. The request for a TURN credential passes the SSRF guard.
      ice: { stunServers: stunServers ?? [], resolve: (name) => Promise.resolve([name]) },
      pages: null,
      homeServer: clubServer === null ? undefined : homeServerOf(clubServer, location.origin),
      ...describeBrowser(navigator.userAgent),
      capabilities: { listens: false, relays: reachableRelaysOf(pageInfo), retention },
    });
    return { ...groups, peers };
  }

  /** Shows the first that exists: the invitation in the address, the tapped or the most recent group, an unfinished join, the start screen. */
  async #showFirstScreen(
    { acceptedAs, inviteLink, tapped }: PageInfo,
    { isRestored, retention }: HostStorage,
  ): Promise<void> {
    // Only its peer knows a forked group by the id in an invite.
    const { groupId } = joinTargetOf({ inviteLink: isRestored ? inviteLink : null });
    if (groupId !== null && this.#manager.findByGroupId(groupId) === null)
      await Promise.all(this.#manager.list().map(({ opener }) => opener.whenStarted()));
    // A browser that keeps only the membership shows the form, with its storage warning, before the invite is used.
    if (inviteLink !== null && acceptedAs !== null && retention === 'everything')
      return this.#window.startScreen.joinWithName(inviteLink, acceptedAs);
    if (inviteLink !== null) return this.#window.startScreen.showInvite(inviteLink);
    const groups = this.#settingsStore.groups();
    const storedGroup =
      groups.find(({ origin, ref }) => tapped === ref || tapped === origin) ?? groups[0];
    const first = storedGroup ?? this.#settingsStore.joins()[0];
    if (first === undefined) return this.#window.startScreen.showForm({});
    this.#window.select(first.ref);
    if (first === storedGroup) await this.#manager.get(first.ref)?.opener.reopenGroup();
  }
}
