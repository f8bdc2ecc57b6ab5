/**
 * The app's lifecycle: closing hides the window, quitting stops all peers first, a second instance focuses the
 * window, and a `lockstep://` link opens its group or the start screen. Closing must never leave the app running but
 * unreachable, and quitting must never take longer than a graceful leave may.
 */
import { app, type BrowserWindow, dialog, type MessageBoxOptions, powerMonitor } from 'electron';
import { isInviteLink } from '../../shared/invites/join-text.ts';
import { sanitizeLine } from '../../shared/util/sanitize-line.ts';
import { t } from '../../shared/i18n/texts.ts';
import {
  quitWarning,
  unfinishedFilesWarning,
  unsavedWarning,
} from '../user/window/quit-warning.ts';
import type { SettingsStore } from '../groups/settings/settings-store.ts';
import type { AppDiscovery } from '../groups/discovery.ts';
import type { GroupManager } from '../groups/group-manager.ts';
import type { WindowController } from '../user/window/window-controller.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import type { ViewClient } from '../view/view-client.ts';
import type { BackupRunner } from './backup/backup-runner.ts';
import type { Notifications, NotificationText } from './system/notifications.ts';
import type { TrayIcon } from './system/tray.ts';
import type { UpdateChecker } from './updates/updates.ts';
import { focusWindow } from './window/window.ts';

/** Timeout for a notification to show and for a worker to end. */
const SHUTDOWN_STEP_MS = 500;
/** Time for the renderer to persist a voice recording and unsent attachments. */
const RENDERER_FLUSH_TIMEOUT_MS = 3_000;
/** How long quitting waits for the renderer to finish sending attachments before it asks the user. */
const SENDING_TIMEOUT_MS = 3_000;
/** Time for a cancelled backup to remove its partial file from a slow drive. */
const BACKUP_CANCEL_TIMEOUT_MS = 3_000;

export interface ShutdownOptions {
  readonly manager: GroupManager;
  readonly controller: WindowController;
  readonly settingsStore: SettingsStore;
  readonly backups: Pick<BackupRunner, 'cancel' | 'isBusy'>;
  readonly views: Pick<ViewClient, 'close'>;
  readonly tray: Pick<TrayIcon, 'applySettings'>;
  readonly discovery: Pick<AppDiscovery, 'hideAll'>;
  readonly notifications: Pick<Notifications, 'explain' | 'hideAll'>;
  readonly updates: Pick<
    UpdateChecker,
    'cancelInstall' | 'installIfAccepted' | 'isQuittingToInstall'
  >;
  /** Suspends all peers, and resumes them if the user turns out to be still active. */
  readonly suspend: () => void;
}

/**
 * Closing the window hides it if a tray icon can bring it back. Otherwise, and on quit, the app stops all peers and
 * exits, after a confirmation if anything is unreplicated.
 */
export function hideOrQuitOnClose(window: BrowserWindow, options: ShutdownOptions): void {
  let isQuitRequested = false;
  let isClosing = false;
  const sessionEnd = quitOnSessionEnd(window, options);
  app.on('before-quit', () => {
    isQuitRequested = true;
  });
  window.on('close', (event) => {
    event.preventDefault();
    // Ignore a second close event: the first one has started the shutdown, which has a timeout.
    if (isClosing) return;
    isClosing = true;
    void (async () => {
      const staysInTray = !isQuitRequested && (await options.tray.applySettings());
      // With always-on, the app keeps running without a tray icon too, and its window is minimised.
      const isAlwaysOn = !isQuitRequested && options.settingsStore.settings().alwaysOn === true;
      const shouldQuit =
        !staysInTray &&
        !isAlwaysOn &&
        (await confirmEndOfBackup(window, options, sessionEnd)) &&
        (await finishSendingOrConfirm(window, sessionEnd));
      if (shouldQuit && !sessionEnd.aborted) await options.manager.flushMail();
      const staysOpen = shouldQuit
        ? await staysOpenForInvitees(window, options, sessionEnd)
        : !staysInTray && isAlwaysOn;
      if (staysOpen) window.minimize();
      else if (shouldQuit && (await confirmQuit(window, options, sessionEnd, isQuitRequested))) {
        await shutDownAndQuit(window, options);
        return;
      }
      // Without a tray icon the window stays visible, or the app would be unreachable.
      if (staysInTray || (await options.tray.applySettings())) window.hide();
      isQuitRequested = false;
      isClosing = false;
      options.updates.cancelInstall();
      if (staysInTray) await notifyStillRunning(window, options);
    })();
  });
  const { controller } = options;
  window.on('hide', () => controller.setVisible(false));
  window.on('minimize', () => controller.setVisible(false));
  window.on('show', () => controller.setVisible(true));
  window.on('restore', () => controller.setVisible(true));
  app.on('activate', () => focusWindow(window));
  app.on('window-all-closed', () => app.quit());
}

/** Quits on system shutdown or logout. The returned signal then aborts any open dialog. */
function quitOnSessionEnd(
  window: BrowserWindow,
  { settingsStore, suspend }: ShutdownOptions,
): AbortSignal {
  const end = new AbortController();
  const quit = (): void => {
    end.abort();
    app.quit();
  };
  // macOS and Linux delay a shutdown by a few seconds for an app that asks.
  powerMonitor.on('shutdown', (event?: { preventDefault: () => void }) => {
    event?.preventDefault();
    quit();
  });
  // Windows queries all programs first and ends them soon after they answer, so the app suspends and flushes on the
  // query. Electron 33's types lack this event.
  (window as NodeJS.EventEmitter).on('query-session-end', () => {
    settingsStore.flush();
    suspend();
    void flushRenderer(window).then(() => settingsStore.flush());
  });
  window.on('session-end', () => {
    settingsStore.flush();
    quit();
  });
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, quit);
  return end.signal;
}

async function confirmEndOfBackup(
  window: BrowserWindow,
  { backups }: ShutdownOptions,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  if (!backups.isBusy || sessionEnd.aborted) return true;
  const buttons = [t.closing.keepRunning, t.closing.files.close];
  return confirm(window, sessionEnd, { ...t.backup.closing, buttons });
}

/** Lets the renderer finish the files that it is preparing or copying, and asks for confirmation if that takes long. */
async function finishSendingOrConfirm(
  window: BrowserWindow,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  if (sessionEnd.aborted || (await dispatchInRenderer(window, 'beforequit', SENDING_TIMEOUT_MS)))
    return true;
  return sessionEnd.aborted || confirm(window, sessionEnd, unfinishedFilesWarning());
}

/**
 * Asks for confirmation, except at shutdown or logout: if a join request has not been posted to a mailbox, so that quitting
 * would stall the join, if a file of state can't be written, and if there are unreplicated messages or files.
 */
async function confirmQuit(
  window: BrowserWindow,
  { manager, settingsStore }: ShutdownOptions,
  sessionEnd: AbortSignal,
  isQuitRequested: boolean,
): Promise<boolean> {
  // An explicit quit skips the question about unfinished joins; a user who only closes the window may still be waiting.
  if (!isQuitRequested && manager.hasUnpostedJoin && !sessionEnd.aborted) {
    const { close, detail, keepWaiting, message } = t.joining.closing;
    const buttons = [keepWaiting, close];
    if (!(await confirm(window, sessionEnd, { message, detail, buttons }))) return false;
  }
  settingsStore.flush();
  await waitAtMost(settingsStore.writer.retry(), SHUTDOWN_STEP_MS);
  const unsaved = sessionEnd.aborted ? null : unsavedWarning(settingsStore.writer.unsaved);
  if (unsaved !== null && !(await confirm(window, sessionEnd, unsaved))) return false;
  const question = quitWarning(manager.unreplicated);
  return question === null || sessionEnd.aborted || confirm(window, sessionEnd, question);
}

/**
 * Warns, once per group, that invited people cannot join while the app is closed; true if the user keeps it open. Skipped if the
 * confirmation about unreplicated messages will be shown, because that dialog gives the same warning.
 */
async function staysOpenForInvitees(
  window: BrowserWindow,
  { settingsStore, manager, updates }: ShutdownOptions,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  if (sessionEnd.aborted || updates.isQuittingToInstall || manager.unreplicated.length > 0)
    return false;
  const unwarnedGroups = manager.groupsWithoutOtherAdmitter.filter(
    ({ ref }) => settingsStore.group(ref)?.hasSeenQuitWarning !== true,
  );
  if (unwarnedGroups.length === 0) return false;
  for (const { ref } of unwarnedGroups)
    settingsStore.updateGroupLater(ref, { hasSeenQuitWarning: true });
  const { close, detail, keep, message } = t.closing.door;
  const names = unwarnedGroups.map((session) => sanitizeLine(session.card().name));
  const question = { message, detail: detail(names), buttons: [keep, close] };
  return !(await confirm(window, sessionEnd, question));
}

/** Whether the user picks the second button. Shutdown or logout counts as picking it. */
async function confirm(
  window: BrowserWindow,
  sessionEnd: AbortSignal,
  question: Pick<MessageBoxOptions, 'buttons' | 'detail' | 'message'>,
): Promise<boolean> {
  focusWindow(window);
  const { response } = await dialog.showMessageBox(window, {
    ...question,
    type: 'question',
    defaultId: 0,
    cancelId: 0,
    signal: sessionEnd,
  });
  return response === 1 || sessionEnd.aborted;
}

async function shutDownAndQuit(window: BrowserWindow, options: ShutdownOptions): Promise<void> {
  const { settingsStore, manager, discovery, notifications, updates, views } = options;
  window.hide();
  discovery.hideAll();
  notifications.hideAll();
  const explained = manager.isAnyOpen
    ? waitAtMost(
        explainClosingOnce(options, t.notifications.isAway, () => undefined),
        SHUTDOWN_STEP_MS,
      )
    : null;
  const cancelled = waitAtMost(options.backups.cancel(), BACKUP_CANCEL_TIMEOUT_MS);
  // Notify the renderer first, so that it does not take a closing group for a failed send.
  await Promise.all([flushRenderer(window), manager.shutDown(), explained, cancelled]);
  settingsStore.flush();
  // Electron can crash if it exits while a worker is still running.
  await waitAtMost(views.close(), SHUTDOWN_STEP_MS);
  window.destroy();
  // The updated app may start before this one has exited.
  app.releaseSingleInstanceLock();
  updates.installIfAccepted();
  app.quit();
}

/**
 * Dispatches `pagehide` in the renderer while its requests are still handled, so that it can persist the latest draft
 * or recording (renderer/store/before-unload.ts). A hung renderer runs into the timeout.
 */
async function flushRenderer(window: BrowserWindow): Promise<void> {
  await dispatchInRenderer(window, 'pagehide', RENDERER_FLUSH_TIMEOUT_MS);
}

/**
 * Dispatches `event` in the renderer, whose listeners add promises to its `detail`. Resolves with whether all of them
 * settled within the timeout.
 */
async function dispatchInRenderer(
  window: BrowserWindow,
  event: 'beforequit' | 'pagehide',
  timeoutMs: number,
): Promise<boolean> {
  const page = window.webContents;
  if (page.isDestroyed() || page.isCrashed()) return true;
  let isSettled = false;
  const settling = page
    .executeJavaScript(`{
      const detail = [];
      dispatchEvent(new CustomEvent('${event}', { detail }));
      Promise.allSettled(detail).then(() => 0);
    }`)
    .catch(() => undefined)
    .then(() => (isSettled = true));
  await waitAtMost(settling, timeoutMs);
  return isSettled;
}

/** Notifies that the app keeps running: every time while a join is unfinished, otherwise once. A click brings the window back. */
async function notifyStillRunning(window: BrowserWindow, options: ShutdownOptions): Promise<void> {
  const { notifications, settingsStore } = options;
  const reopen = (): void => focusWindow(window);
  if (settingsStore.joins().length > 0) await notifications.explain(t.joining.stillRunning, reopen);
  else await explainClosingOnce(options, t.notifications.stillRunning, reopen);
}

/**
 * Explains once what closing the window means, since users of other chat apps expect to stay reachable. It counts as
 * explained only when the notification was shown, which not every system can do.
 */
async function explainClosingOnce(
  { notifications, settingsStore }: ShutdownOptions,
  text: NotificationText,
  onClick: () => void,
): Promise<void> {
  if (settingsStore.closingExplained()) return;
  if (await notifications.explain(text, onClick)) settingsStore.trackClosingExplained();
}

/** Focuses the window when a second instance starts, and handles invite links from the operating system. */
export function handleInviteLinks(window: BrowserWindow, controller: WindowController): void {
  app.on('second-instance', (_event, _argv, _folder, data) => {
    focusWindow(window);
    const link = inviteLinkIn(data);
    if (link !== null) void controller.startScreen.showInvite(link);
  });
  app.on('open-url', (event, url) => {
    event.preventDefault();
    focusWindow(window);
    if (isInviteLink(url)) void controller.startScreen.showInvite(url);
  });
}

/** The invite link from a second instance. The data is validated, because that instance may be another version. */
function inviteLinkIn(data: unknown): string | null {
  if (typeof data !== 'object' || data === null || !('link' in data)) return null;
  return typeof data.link === 'string' && isInviteLink(data.link) ? data.link : null;
}
