/**
 * Entry point of Electron's main process: wiring only. Setup that must precede Electron's `ready` event runs at module
 * level, the rest in `boot`. Awaiting `ready` at module level would keep it from ever firing.
 */
import {
  app,
  type BrowserWindow,
  clipboard,
  dialog,
  Menu,
  nativeTheme,
  powerMonitor,
  powerSaveBlocker,
  session,
} from 'electron';
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setAppLanguage, t } from '../shared/i18n/texts.ts';
import { isInviteLink } from '../shared/invites/join-text.ts';
import type { GroupRef, LinkPreviewData, RendererEvent, Settings } from '../shared/ipc/contract.ts';
import { DESKTOP_CAPABILITIES } from '../shared/ipc/capabilities.ts';
import { DEFAULT_FILE_SERVERS } from '../shared/mailbox/default-file-servers.ts';
import { DEFAULT_RELAYS } from '../shared/mailbox/default-relays.ts';
import { DEFAULT_STUN_SERVERS } from '../shared/webrtc/default-stun-servers.ts';
import { stunServersOf } from '../shared/webrtc/stun-servers.ts';
import type { UiCommand } from '../shared/ui-commands.ts';
import { APP_ID, dataFolder } from './app/app-id.ts';
import { createBackupHandlers } from './app/backup/backup-requests.ts';
import { BackupRunner } from './app/backup/backup-runner.ts';
import { WeeklyBackups } from './app/backup/weekly-backups.ts';
import { lazyCallWindow } from './app/calls/lazy-call-window.ts';
import { type AppCommandLine, hasInvite, readCommandLine } from './app/command-line.ts';
import { enableCrashDumps } from './app/diagnostics/crash-dumps.ts';
import { exitOnUncaughtErrors } from './app/diagnostics/crash.ts';
import { openDiagnosticLog } from './app/diagnostics/log-file.ts';
import { startDrag } from './app/files/drag-out.ts';
import type { FindFile } from './app/files/file-protocol.ts';
import { askExportPath, askSavePath } from './app/files/save-dialog.ts';
import { InspectorWindows } from './app/inspector/inspector-windows.ts';
import { startLabProcess } from './app/inspector/lab-process.ts';
import { sendEvent, serveRequests, serveTapStorage } from './app/ipc-server.ts';
import { handleInviteLinks, hideOrQuitOnClose } from './app/lifecycle.ts';
import { runNetworkServiceInProcess } from './app/network-service.ts';
import { relaunchAfterQuit } from './app/relaunch.ts';
import { WebClientHosting } from './app/web-client-hosting.ts';
import {
  denyDownloads,
  denyHosts,
  denyNetwork,
  enableSandbox,
  isLinkPreviewWanted,
  limitPermissions,
  openExternalLink,
  registerPageScheme,
  serveRenderer,
} from './app/security/hardening.ts';
import { confirmMissingSandbox } from './app/security/missing-sandbox.ts';
import { prefillFrom, runStartupAction } from './app/startup-action.ts';
import { createSystemHandlers } from './app/system-requests.ts';
import {
  isDischarging,
  runsInBackground,
  SleepBlocker,
  startsAtLogin,
} from './app/system/always-on.ts';
import { askToNotifyOnce, Notifications } from './app/system/notifications.ts';
import { systemRegion } from './app/system/region.ts';
import { delaySleep } from './app/system/sleep-inhibitor.ts';
import { suspendOnSleep } from './app/system/sleep.ts';
import { isStartedAtLogin, renewStartAtLogin, startAtLogin } from './app/system/start-at-login.ts';
import { writeCheckoutShortcut } from './app/system/start-menu.ts';
import { TrayIcon } from './app/system/tray.ts';
import { canInstall, releaseUrlOf, siteUrlOf } from './app/updates/releases.ts';
import { UpdateChecker } from './app/updates/updates.ts';
import { runHostCommand, setMenu } from './app/window/menu.ts';
import { configureSpellCheck } from './app/window/spell-check.ts';
import { applyTextSize, focusWindow, openWindow } from './app/window/window.ts';
import { fileServerSourceOf, relaySourceOf, serversOf } from './app/relay-source.ts';
import { createWebRtcAnswerer } from './platform/webrtc/webrtc-runner.ts';
import { startWebRtcUtility } from './app/webrtc-utility-process.ts';
import { completeRestore } from './backup/complete-restore.ts';
import { MailServerProvider } from './groups/mailbox/mail-server-provider.ts';
import type { PeerOptions } from './peer/peer-options.ts';
import { serveControlSocket } from './platform/control-socket.ts';
import { LINK_PREVIEW_NETWORK } from './link-preview/network.ts';
import { DiskQuota, GIGABYTE } from './peer/files/disk-quota.ts';
import { AppDiscovery } from './groups/discovery.ts';
import type { GroupManager } from './groups/group-manager.ts';
import { Notifier } from './groups/notifier.ts';
import { NewerDataError } from './groups/store/user-store.ts';
import { openSettingsStore, type SettingsStore } from './groups/settings/settings-store.ts';
import { SuspendablePeers } from './groups/peer-handle/suspendable-peer.ts';
import { WindowController } from './user/window/window-controller.ts';
import { forgetInvite } from './peer/keys/invite-store.ts';
import type { Logger } from './util/logger.ts';
import { openPeer } from './peer/assembly/peer.ts';
import { ViewClient } from './view/view-client.ts';
import { waitAtMost } from './util/wait-at-most.ts';
import { accountName } from './platform/account-name.ts';
import { makePrivateFolder } from './platform/fs/private-folder.ts';
import { createLogger } from './platform/logger.ts';
import { hasFirewallPrompt } from './platform/network/firewall.ts';
import { PageHost } from './platform/pages/page-host.ts';
import { setSystemProxyResolver } from './platform/proxy.ts';
import { endSpareWorkers } from './platform/workers/worker-thread.ts';
import { computerName } from './platform/computer-name.ts';
import type { PeerStatus } from '../shared/status/peer.ts';
import type { IceOptions } from './user/call-servers.ts';
import type { CallWindow } from './user/calls/call-service.ts';
import { assembleGroups } from './user/assemble.ts';

const dist = dirname(dirname(fileURLToPath(import.meta.url)));
const preload = join(dist, 'preload', 'index.cjs');
const icon = developmentIcon();
/** URL of the latest release; null if this build has none. */
const releases = app.isPackaged ? releaseUrlOf(process.resourcesPath) : null;
/** URL of the site that invite links point to, for people without Lockstep; null if this build has none. */
const builtSite = app.isPackaged
  ? siteUrlOf(app.getAppPath())
  : process.env['LOCKSTEP_SITE'] || null;
/** How long the window waits for its first group before it shows the opening state. */
const FIRST_GROUP_TIMEOUT_MS = 1_000;

let logger: Logger = createLogger({ level: 'info' });
let logFile: string | null = null;

exitOnUncaughtErrors(
  () => logger,
  () => logFile,
);
registerPageScheme();
enableSandbox();
denyHosts();
runNetworkServiceInProcess();
// Otherwise Electron builds a menu of its own before ours.
Menu.setApplicationMenu(null);
// A source checkout must not take the installed app's notifications.
const appUserModelId = app.isPackaged ? APP_ID : process.execPath;
app.setAppUserModelId(appUserModelId);
// The system language applies until the settings are loaded.
setAppLanguage('system', app.getPreferredSystemLanguages()[0] ?? 'en', 'en');
const commandLine = readCommandLine(process.argv.slice(1));
// Every local user can read a process's command line. Setting the title overwrites the invite in it.
if (hasInvite(process.argv)) process.title = 'lockstep';
start(commandLine);

/** Locks the data folder, or hands over to the instance that holds the lock. */
function start(line: AppCommandLine): void {
  const root = line.data === null ? dataFolder(app.getPath('userData')) : resolve(line.data);
  let store: SettingsStore;
  try {
    makePrivateFolder(root);
    app.setPath('userData', root);
    app.setPath('sessionData', join(root, 'browser'));
    // The lock file is in the data folder, so the limit is one instance per folder.
    if (!app.requestSingleInstanceLock({ link: line.link })) {
      process.stderr.write(`${root} is open in another Lockstep window, which is now in front.\n`);
      void exitBeforeReady(0);
      return;
    }
    ({ logger, file: logFile } = openDiagnosticLog(
      root,
      process.env['LOCKSTEP_LOG_LEVEL'] ?? 'info',
    ));
    enableCrashDumps(dirname(logFile));
    const damage = completeRestore(root, logger);
    store = openSettingsStore(root, logger);
    for (const warning of damage) store.damage.report(warning);
  } catch (error) {
    const { makeWritable, newer, title, update } = t.failures.data;
    const [reason, remedy] =
      error instanceof NewerDataError ? [newer, update] : [(error as Error).message, makeWritable];
    dialog.showErrorBox(title, `${root}\n\n${reason}\n\n${remedy}`);
    void exitBeforeReady(1);
    return;
  }
  const views = new ViewClient(logger);
  const links: string[] = [];
  const queueLink = (event: { preventDefault: () => void }, url: string): void => {
    event.preventDefault();
    links.push(url);
  };
  app.on('open-url', queueLink);
  void app.whenReady().then(() => {
    app.off('open-url', queueLink);
    if (!confirmMissingSandbox(releases)) return;
    const link = links.find(isInviteLink) ?? line.link;
    boot({ ...line, link }, root, store, views);
  });
}

/** Before `ready`, `app.exit` runs the static destructors at once, and a thread that is still loading aborts the process. */
async function exitBeforeReady(code: number): Promise<void> {
  await endSpareWorkers();
  app.exit(code);
}

/** Wraps `openPeer` with the command-line options that apply to every peer. */
function openerFor(
  { bootstrap, leadAfterMs }: AppCommandLine,
  hostServices: Pick<PeerOptions, 'mailbox' | 'nearby' | 'quota' | 'webRtc'>,
  pages: WebClientHosting,
): typeof openPeer {
  const overrides = {
    ...(bootstrap.length > 0 && { bootstrap }),
    ...(leadAfterMs !== null && { leadAfterMs }),
  };
  return (options, onEvent) =>
    openPeer(
      {
        ...options,
        ...overrides,
        ...hostServices,
        pages: pages.attachFor(options.data),
      },
      onEvent,
    );
}

/** Builds everything and shows the window. */
function boot(
  line: AppCommandLine,
  root: string,
  settingsStore: SettingsStore,
  views: ViewClient,
): void {
  logger.info('started', { version: app.getVersion(), electron: process.versions.electron });
  nativeTheme.themeSource = settingsStore.settings().theme;
  setAppLanguage(settingsStore.settings().language, app.getLocale(), systemRegion());
  if (app.isPackaged) app.setAsDefaultProtocolClient('lockstep');
  writeCheckoutShortcut(appUserModelId);

  const findFile: FindFile = (group, message) =>
    manager.get(group)?.openGroup?.files.completeFile(message) ?? null;
  hardenSession(settingsStore.settings(), findFile);
  setSystemProxyResolver((url) => session.defaultSession.resolveProxy(url));
  const hidden = isStartedAtLogin(line);
  // The window comes first: its renderer loads slowest, and the groups open meanwhile.
  const window = openWindow({ settingsStore, preload, icon, hidden, tile: line.tile, logger });
  const toFront = (): void => focusWindow(window);
  const emit = (event: RendererEvent): void => sendEvent(window, event);
  const isFocused = (): boolean => window.isFocused();
  const isVisible = (): boolean => !window.isDestroyed() && window.isVisible();
  const callWindow = lazyCallWindow({ chat: window, dist, icon, logger, preload, settingsStore });
  const mainWindow = { isFocused, isVisible, emit, toFront, callWindow };
  const services = openGroups(line, settingsStore, views, mainWindow);
  const { manager, discovery, pages, quota, controller } = services;
  endInvitingWithRenderer(window, discovery);
  const tray = openTray(settingsStore, toFront);
  const sleepBlocker = keepAwake(settingsStore);
  const run = (command: UiCommand): void => {
    toFront();
    emit({ kind: 'command-chosen', payload: command });
  };
  const inspectors = new InspectorWindows({
    manager,
    startProcess: startLabProcess(join(dist, 'main', 'cli.js')),
    labFolder: join(root, 'lab'),
    preload,
    icon,
    logger,
  });
  if (line.lab) inspectors.openLab();
  const licences = join(app.isPackaged ? process.resourcesPath : dist, 'licences.txt');
  const logs = join(root, 'logs');
  const menu = { data: root, logs, licences, developer: !app.isPackaged, run, inspectors };
  setMenu(menu);
  const loginArgs = line.data === null ? [] : ['--data', root];
  if (startsAtLogin(settingsStore.settings())) renewStartAtLogin(loginArgs, logger);
  settingsStore.onSettingsSaved((now, before) => {
    if (now.language !== before.language) {
      setAppLanguage(now.language, app.getLocale(), systemRegion());
      setMenu(menu);
    }
    applyTextSize(window, now);
    for (const part of [discovery, tray, sleepBlocker]) void part.applySettings();
    void quota.evictToLimit();
    applyToSystem(now, before, loginArgs);
  });
  const backups = new BackupRunner(manager, settingsStore);
  const notify = (problem: string | null): void =>
    services.notifications.warn(window.isDestroyed() || isFocused() ? null : problem, toFront);
  const weekly = new WeeklyBackups({ root, runner: backups, settingsStore, notify, logger });
  weekly.schedule();
  const system = createSystemHandlers({
    inspectors,
    manager,
    controller,
    settingsStore,
    pages,
    quota,
    backups: createBackupHandlers(window, root, backups, weekly),
    openLink: (url) => openExternalLink(url, window.webContents, logger),
    getLinkPreview: (url) => getLinkPreview(window, url),
    askExportPath: (title, form) => askExportPath(window, title, form),
    askSavePath: (name) => askSavePath(window, name),
    startDrag: (path) => startDrag(window.webContents, path),
    showProgress: (share) => showProgress(window, share),
    runHostCommand: (command) => runHostCommand(command, menu),
    hasTray: () => tray.isSupported(),
    hasNotificationFailed: () => services.notifications.hasFailed,
    installUpdate: () =>
      services.updates.accept(
        () => void openExternalLink(releases ?? '', window.webContents, logger),
      ),
  });
  // For backups.
  const controlSocket = serveControlSocket(root, null, logger);
  app.once('will-quit', () => controlSocket.close());
  serveRequests({ groups: manager, user: services.user, controller, system }, logger);
  serveTapStorage(root, logger);
  hideOrQuitOnClose(window, { ...services, backups, settingsStore, tray });
  handleInviteLinks(window, controller);
  if (!hidden) return;
  controller.setVisible(window.isVisible());
  // With neither a window nor a tray icon, the user could not reach the app.
  void tray.showWhenAvailable().then((hasTray) => (hasTray ? undefined : toFront()));
}

/** A renderer that reloads or crashes can't report that its invite dialog has closed. */
function endInvitingWithRenderer({ webContents }: BrowserWindow, discovery: AppDiscovery): void {
  const end = (): void => void discovery.setInviting({ to: null });
  webContents.on('did-navigate', end).on('render-process-gone', end);
}

/** Lets the groups send events to the window, check whether it has the focus, and bring it to the front. */
interface MainWindow {
  readonly isFocused: () => boolean;
  readonly isVisible: () => boolean;
  readonly emit: (event: RendererEvent) => void;
  readonly toFront: () => void;
  readonly callWindow: CallWindow;
}

/** Opens the user's groups and starts local discovery. */
function openGroups(
  line: AppCommandLine,
  settingsStore: SettingsStore,
  views: ViewClient,
  window: MainWindow,
) {
  const notifications = new Notifications((group, message) => {
    window.toFront();
    if (message === null) controller.selectGroup({ group });
    else void controller.showMessage(group, message);
  }, logger);
  const notifier = new Notifier({
    settings: () => settingsStore.settings(),
    isFocused: window.isFocused,
    isSelected: (group) => controller.selected === group,
    show: (notification) => notifications.show(notification),
    hide: (tag) => notifications.hide(tag),
  });
  const discovery = new AppDiscovery({
    logger,
    isWanted: () => settingsStore.settings().nearby,
    takesRequests: () => settingsStore.settings().inviteRequests,
    isWindowVisible: window.isVisible,
    startsLate: hasFirewallPrompt(),
    nameOf: (group) => manager.get(group)?.card().name,
    inviteTo: async (group) =>
      (await manager.get(group)?.openGroup?.invites.requestedLink()) ?? null,
    onInviteRequest: (group, name) =>
      notifier.onInviteRequest(group, manager.get(group)?.card().name ?? '', name),
    onInvited: (link, name) => void controller.startScreen.joinWithRequestedInvite(link, name),
    onChanged: () => manager.notifyChanged(),
  });
  const quota = new DiskQuota(() => settingsStore.settings().diskQuotaGb * GIGABYTE);
  const pages: WebClientHosting = openPages(settingsStore, () => manager);
  const mailServerProvider = mailServerProviderFor(line, settingsStore.folder);
  const webRtc = openWebRtc();
  const hostServices = { nearby: discovery, quota, mailbox: mailServerProvider, webRtc };
  const suspendable = new SuspendablePeers(openerFor(line, hostServices, pages));
  const site = (clubSite: string | null): string | null =>
    settingsStore.settings().site ?? clubSite ?? builtSite;
  const { drafts, manager, user } = assembleGroups({
    inviteRequests: discovery,
    openPeerHandle: suspendable.openPeerHandle,
    settingsStore,
    logger,
    notifier,
    site,
    views,
    forgetInvite,
    mailServerProvider,
    ice: iceOptions(),
    callWindow: window.callWindow,
    pages,
    kind: 'computer',
    defaultName: computerName(),
    capabilities: DESKTOP_CAPABILITIES,
  });
  manager.subscribe(pages);
  manager.subscribe({ onStateChanged: askToNotifyOnce(() => manager.list().length > 0) });
  const flushingPeers = user.devices.withReadMarkFlush(suspendable);
  const suspend = suspendOnSleep(powerMonitor, flushingPeers, () => delaySleep(logger), logger);
  // Timers don't run during sleep, so a group's mute may have expired without an update.
  powerMonitor.on('resume', () => manager.notifyChanged());
  powerMonitor.on('resume', () => mailServerProvider?.recheck());
  const updates = openUpdates(() => manager.notifyChanged());
  const controller: WindowController = new WindowController({
    drafts,
    user,
    manager,
    settingsStore,
    discovery,
    version: app.getVersion(),
    capabilities: () => ({
      ...DESKTOP_CAPABILITIES,
      hasFileServers: (mailServerProvider?.fileServers.candidates.length ?? 0) > 0,
    }),
    prefill: prefillFrom(line),
    update: () => updates.available,
    region: systemRegion(),
    accountName,
    download: () => site(null) ?? releases,
    isTile: line.tile !== null,
    send: window.emit,
  });
  discovery.applySettings();
  const readClipboard = async (): Promise<string> => clipboard.readText();
  const firstScreen = runStartupAction({ manager, controller, settingsStore, readClipboard }, line);
  controller.deferFirstScreenUntil(waitAtMost(firstScreen, FIRST_GROUP_TIMEOUT_MS));
  return {
    manager,
    discovery,
    notifications,
    pages,
    suspend,
    quota,
    updates,
    user,
    controller,
    views,
  };
}

/** The HTTP server that serves the web client to phones. It does not start until it is needed. */
function openPages(settingsStore: SettingsStore, manager: () => GroupManager): WebClientHosting {
  const host = new PageHost({
    folder: join(dist, 'web'),
    mayBeUnbuilt: !app.isPackaged,
    publicOrigin: null,
    logger,
  });
  const membersOf = (group: GroupRef): PeerStatus['members'] =>
    manager().get(group)?.peerHandle?.status().members ?? [];
  return new WebClientHosting({ host, settingsStore, membersOf, logger });
}

/** Null if the app uses no mailbox at all. No server is contacted until a group uses the returned `MailServerProvider`. */
function mailServerProviderFor(line: AppCommandLine, folder: string): MailServerProvider | null {
  const source = relaySourceOf(line, process.env);
  if (source.kind === 'none') return null;
  const fileServers = serversOf(fileServerSourceOf(line, process.env), DEFAULT_FILE_SERVERS);
  return new MailServerProvider({
    ...serversOf(source, DEFAULT_RELAYS),
    fileServers,
    folder,
    logger,
  });
}

/** Nothing is started or contacted until a browser asks for a connection. */
function openWebRtc(): ReturnType<typeof createWebRtcAnswerer> {
  return createWebRtcAnswerer(readStunServers(), startWebRtcUtility, logger);
}

function iceOptions(): IceOptions {
  return {
    stunServers: readStunServers() ?? [],
    resolve: async (...args) =>
      (await import('./platform/webrtc/ice-hosts.ts')).resolveIceHost(...args),
  };
}

function readStunServers(): readonly string[] | null {
  return stunServersOf(process.env['LOCKSTEP_STUN'], DEFAULT_STUN_SERVERS);
}

/** Starts checking for updates, if this build has a release URL. */
function openUpdates(changed: () => void): UpdateChecker {
  const canSelfInstall = canInstall(process.resourcesPath);
  const loadUpdater = async () =>
    (await import('./app/updates/updater.ts')).createUpdater(logger, canSelfInstall);
  const updates = new UpdateChecker({
    load: releases === null ? null : loadUpdater,
    canInstall: canSelfInstall,
    quit: () => app.quit(),
    restart: () => relaunchAfterQuit(),
    onAvailable: changed,
    logger,
  });
  updates.start();
  return updates;
}

/** Fetches a link preview that the user has asked for. */
async function getLinkPreview(window: BrowserWindow, url: string): Promise<LinkPreviewData | null> {
  const isWanted = await isLinkPreviewWanted(url, window.webContents);
  // Loaded lazily: the HTML parser is large, and most runs never need it.
  return isWanted
    ? (await import('./link-preview/preview.ts')).fetchLinkPreview(url, LINK_PREVIEW_NETWORK)
    : null;
}

/** Shows a long task's progress in the taskbar or dock; null removes it. */
function showProgress(window: BrowserWindow, share: number | null): void {
  if (!window.isDestroyed()) window.setProgressBar(share ?? -1);
}

/** Applies the settings that involve the operating system. `args` are the arguments for the start at login. */
function applyToSystem(now: Settings, before: Settings, args: readonly string[]): void {
  nativeTheme.themeSource = now.theme;
  const isSpellCheckUnchanged =
    now.spelling === before.spelling && now.language === before.language;
  if (!isSpellCheckUnchanged) configureSpellCheck(now.spelling, logger);
  const isOn = startsAtLogin(now);
  if (isOn !== startsAtLogin(before)) startAtLogin(isOn, args, logger);
}

/** Hardens Electron's session. Must run before a renderer exists. */
function hardenSession({ spelling }: Settings, findFile: FindFile): void {
  configureSpellCheck(spelling, logger);
  serveRenderer(join(dist, 'renderer'), findFile, logger);
  limitPermissions();
  denyNetwork(logger);
  denyDownloads(logger);
}

/** The tray icon appears once the desktop confirms that it has a tray. */
function openTray(store: SettingsStore, open: () => void): TrayIcon {
  const tray = new TrayIcon({
    pictures: join(dirname(dist), 'build'),
    isWanted: () => runsInBackground(store.settings()),
    open,
    quit: () => app.quit(),
  });
  void tray.applySettings();
  return tray;
}

/** Blocks system sleep while the always-on setting is on. */
function keepAwake(store: SettingsStore): SleepBlocker {
  const sleepBlocker = new SleepBlocker({
    blocker: powerSaveBlocker,
    isWanted: () => store.settings().alwaysOn === true,
    isOnBattery: () => powerMonitor.isOnBatteryPower() || isDischarging(),
  });
  sleepBlocker.applySettings();
  return sleepBlocker;
}

/** A packaged app gets its icon from the system; a source checkout needs the file. A larger icon would delay the window. */
function developmentIcon(): string | null {
  const file = join(dirname(dist), 'build', 'icons', '256x256.png');
  return !app.isPackaged && existsSync(file) ? file : null;
}
