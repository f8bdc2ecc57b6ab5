/**
 * How the app ends, and what reaches it from outside while it runs: closing hides the window, quitting leaves
 * all groups first, a second start brings the window to the front, a `lockstep://` link goes to its group or the first card.
 * Closing must never leave an app that nobody can reach, and quitting must never wait for longer than a
 * graceful leave may take.
 */
import {
  app,
  type BrowserWindow,
  dialog,
  type MessageBoxOptions,
  Notification,
  powerMonitor,
} from 'electron';
import { isInviteLink } from '../../shared/invites/link.ts';
import { oneLine } from '../../shared/sanitize-line.ts';
import { t } from '../../shared/i18n/texts.ts';
import { closingQuestion } from '../peer/groups/window/quit-warning.ts';
import type { SettingsStore } from '../peer/groups/settings-store.ts';
import type { Neighbours } from '../peer/groups/discovery.ts';
import type { GroupManager } from '../peer/groups/group-manager.ts';
import type { WindowSession } from '../peer/groups/window/window-session.ts';
import { withTimeout } from '../peer/with-timeout.ts';
import type { Views } from '../peer/view/views.ts';
import type { Notifications } from './system/notifications.ts';
import type { TrayIcon } from './system/tray.ts';
import type { Updates } from './updates/updates.ts';
import { focusWindow } from './window/window.ts';

/** Longest wait for a page that is being closed, for a notification to show, and for a thread to end, milliseconds. */
const lastWordsMs = 500;
/** The page may take this long to store a recording and the files that wait, milliseconds. */
const handOverMs = 3_000;

/** What the closing of the window needs. */
export interface Closing {
  readonly manager: GroupManager;
  readonly windowSession: WindowSession;
  readonly groups: SettingsStore;
  readonly views: Pick<Views, 'close'>;
  readonly tray: Pick<TrayIcon, 'renew'>;
  readonly neighbours: Pick<Neighbours, 'hideAll'>;
  readonly notifications: Pick<Notifications, 'hideAll'>;
  readonly updates: Pick<Updates, 'isTaken' | 'keep' | 'replace'>;
  /** Leaves all groups, and opens them again if somebody goes on using the computer. */
  readonly rest: () => void;
}

/**
 * Closing the window hides it where a tray icon brings it back. Elsewhere, and whenever somebody quits, the app
 * leaves all groups for now and ends. Before that it asks if something has not been sent.
 */
export function leaveOnClose(window: BrowserWindow, closing: Closing): void {
  let quits = false;
  let isClosing = false;
  const sessionEnd = noticeSessionEnd(window, closing);
  app.on('before-quit', () => {
    quits = true;
  });
  window.on('close', (event) => {
    event.preventDefault();
    // If somebody closes the window again, nothing changes: the leave ends soon anyway.
    if (isClosing) return;
    isClosing = true;
    void (async () => {
      const staysInTray = !quits && (await closing.tray.renew());
      // An app that is always on goes on without an icon, too. Its window then stays in the list of windows.
      const isAlwaysOn = !quits && closing.groups.settings().alwaysOn === true;
      // Whoever quits means it. A window is also closed by people who go on waiting for a group.
      const mayStop = async (): Promise<boolean> =>
        (quits || (await mayStopWaiting(window, closing, sessionEnd))) &&
        (await mayEnd(window, closing.manager, sessionEnd));
      const staysOpen =
        !staysInTray && (isAlwaysOn || (await keepsDoorOpen(window, closing, sessionEnd)));
      if (staysOpen) window.minimize();
      else if (!staysInTray && (await mayStop())) {
        await leaveAndQuit(window, closing);
        return;
      }
      // Without an icon the window stays, or nobody could reach the app.
      if (staysInTray || (await closing.tray.renew())) window.hide();
      quits = false;
      isClosing = false;
      closing.updates.keep();
      if (staysInTray) await explainStay(closing.groups);
    })();
  });
  const { windowSession } = closing;
  window.on('hide', () => windowSession.setVisible(false));
  window.on('minimize', () => windowSession.setVisible(false));
  window.on('show', () => windowSession.setVisible(true));
  window.on('restore', () => windowSession.setVisible(true));
  app.on('activate', () => focusWindow(window));
  app.on('window-all-closed', () => app.quit());
}

/** Quits when the computer shuts down or its user logs out. The signal says that to whoever is waiting for an answer. */
function noticeSessionEnd(window: BrowserWindow, { groups, rest }: Closing): AbortSignal {
  const end = new AbortController();
  const quit = (): void => {
    end.abort();
    app.quit();
  };
  // macOS and Linux wait a few seconds with a shutdown for an app that asks for it.
  powerMonitor.on('shutdown', (event?: { preventDefault: () => void }) => {
    event?.preventDefault();
    quit();
  });
  // Windows asks all programs first, and ends them soon after they have answered. So the goodbye is said, and everything
  // written, when it asks. Electron 33 does not name that event.
  (window as NodeJS.EventEmitter).on('query-session-end', () => {
    groups.flush();
    rest();
    void lastWords(window).then(() => groups.flush());
  });
  window.on('session-end', () => {
    groups.flush();
    quit();
  });
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, quit);
  return end.signal;
}

/** Asks about messages and files that nobody else has yet, if there are any. The end of the session is no time for questions. */
async function mayEnd(
  window: BrowserWindow,
  manager: GroupManager,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  const question = closingQuestion(manager.onlyHere);
  return question === null || sessionEnd.aborted || ask(window, sessionEnd, question);
}

/** Tells somebody whom no group has let in yet that nobody waits in a closed app. */
async function mayStopWaiting(
  window: BrowserWindow,
  { groups }: Closing,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  if (groups.joins().length === 0 || sessionEnd.aborted) return true;
  const { close, detail, keepWaiting, message } = t.joining.closing;
  return ask(window, sessionEnd, { message, detail, buttons: [keepWaiting, close] });
}

/**
 * Tells somebody who has invited others that nobody can join through a closed app, once for each group. Whoever is asked
 * about unsent messages hears it there.
 */
async function keepsDoorOpen(
  window: BrowserWindow,
  { groups, manager, updates }: Closing,
  sessionEnd: AbortSignal,
): Promise<boolean> {
  if (sessionEnd.aborted || updates.isTaken || manager.onlyHere.length > 0) return false;
  const unasked = manager.onlyDoors.filter(({ ref }) => groups.group(ref)?.doorExplained !== true);
  if (unasked.length === 0) return false;
  for (const { ref } of unasked) groups.note(ref, { doorExplained: true });
  const { close, detail, keep, message } = t.closing.door;
  const names = unasked.map((group) => oneLine(group.card().name));
  return !(await ask(window, sessionEnd, {
    message,
    detail: detail(names),
    buttons: [keep, close],
  }));
}

/** Whether somebody chooses the second button. The end of the session chooses it, too. */
async function ask(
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

async function leaveAndQuit(window: BrowserWindow, closing: Closing): Promise<void> {
  const { groups, manager, neighbours, notifications, updates, views } = closing;
  window.hide();
  neighbours.hideAll();
  notifications.hideAll();
  const explained = manager.isAnyOpen ? explain(groups, t.notifications.isAway) : null;
  await Promise.all([manager.leave(), lastWords(window), explained]);
  groups.flush();
  // Electron can crash when it ends while a thread still runs.
  await withTimeout(views.close(), lastWordsMs);
  window.destroy();
  // A new version may start before this one has ended.
  app.releaseSingleInstanceLock();
  updates.replace();
  app.quit();
}

/**
 * Tells the page that it is about to go, as unloading it would, while its requests are still answered:
 * what was typed or recorded last is handed over now (renderer/store/before-unload.ts). A page that hangs is not waited for long.
 */
async function lastWords(window: BrowserWindow): Promise<void> {
  const page = window.webContents;
  if (page.isDestroyed() || page.isCrashed()) return;
  const answered = page
    .executeJavaScript(`{
      const detail = [];
      dispatchEvent(new CustomEvent('pagehide', { detail }));
      Promise.allSettled(detail).then(() => 0);
    }`)
    .catch(() => undefined);
  await withTimeout(answered, handOverMs);
}

/** Whoever waits for a group wants to know each time that the app goes on with it. */
async function explainStay(groups: SettingsStore): Promise<void> {
  if (groups.joins().length > 0) await say(t.joining.goesOn);
  else await explain(groups, t.notifications.goesOn);
}

/**
 * Explains once what closing the window means: people who know other chats expect to be reachable all the time. It
 * counts as explained when the system has shown the notification. Not every system can show one.
 */
async function explain(groups: SettingsStore, words: Words): Promise<void> {
  if (!groups.closingExplained()) await say(words, () => groups.noteClosingExplained());
}

interface Words {
  readonly title: string;
  readonly body: string;
}

async function say(words: Words, onShown?: () => void): Promise<void> {
  if (!Notification.isSupported()) return;
  const notification = new Notification(words);
  const shown = new Promise<void>((resolve) => {
    notification.once('show', () => {
      onShown?.();
      resolve();
    });
    setTimeout(resolve, lastWordsMs);
  });
  notification.show();
  await shown;
}

/** A second start and links of the system reach this window. */
export function followLinks(window: BrowserWindow, windowSession: WindowSession): void {
  app.on('second-instance', (_event, _words, _folder, data) => {
    focusWindow(window);
    const link = linkIn(data);
    if (link !== null) void windowSession.showInvite(link);
  });
  app.on('open-url', (event, url) => {
    event.preventDefault();
    focusWindow(window);
    if (isInviteLink(url)) void windowSession.showInvite(url);
  });
}

/** The invite link that a second start has handed over. That start may be of another version. */
function linkIn(data: unknown): string | null {
  if (typeof data !== 'object' || data === null || !('link' in data)) return null;
  return typeof data.link === 'string' && isInviteLink(data.link) ? data.link : null;
}
