/**
 * The main process's side of IPC: passes the renderer's requests to the router, and sends events to the renderer. Requests are accepted
 * only from the app's own top frame.
 */
import {
  ipcMain,
  session,
  type BrowserWindow,
  type IpcMainEvent,
  type IpcMainInvokeEvent,
} from 'electron';
import type { RendererEvent } from '../../shared/ipc/contract.ts';
import {
  CALL_MEDIA_REQUESTS,
  EVENTS,
  REQUEST_NAMES,
  type RequestName,
} from '../../shared/ipc/requests.ts';
import { t } from '../../shared/i18n/texts.ts';
import { TAP_CHANNELS } from '../../shared/taps.ts';
import { answerRequest, type RequestHandlers } from '../user/window/request-router.ts';
import type { Logger } from '../util/logger.ts';
import { PAGE_ORIGIN } from './security/hardening.ts';
import { readTaps, writeTaps } from './tap-file.ts';

/** Registers a handler for every request. Call once, before the renderer loads. */
export function serveRequests(handlers: RequestHandlers, logger: Logger): void {
  for (const name of REQUEST_NAMES) {
    ipcMain.handle(name, async (event, args: unknown) => {
      if (mayRequest(event, name)) return answerRequest({ name, args }, handlers, logger);
      logger.warn('request-from-stranger', { name, url: event.senderFrame?.url ?? '' });
      throw new Error(t.errors.internal);
    });
  }
}

/** Serves the renderer's `TapStorage`. The renderer blocks until `returnValue` is set. Call once, before it loads. */
export function serveTapStorage(root: string, logger: Logger): void {
  const serve = (channel: string, work: (text: unknown) => string | void): void =>
    void ipcMain.on(channel, (event, text: unknown) => {
      let answer = '';
      try {
        if (isFromPage(event) && !isFromCall(event)) answer = work(text) ?? '';
      } catch (error) {
        logger.warn('taps-not-kept', { reason: (error as Error).message });
      }
      event.returnValue = answer;
    });
  serve(TAP_CHANNELS.read, () => readTaps(root));
  // Messages are handled in order, so the writes before it are done.
  serve(TAP_CHANNELS.flush, () => undefined);
  serve(TAP_CHANNELS.write, (text) => writeTaps(root, typeof text === 'string' ? text : ''));
}

/** The call's window reaches the network, so it gets nothing of the groups. No other window gets the addresses of a call. */
function mayRequest(event: IpcMainInvokeEvent, name: RequestName): boolean {
  const isForBoth = name === 'leaveCall' || name === 'getCallServers';
  return isFromPage(event) && (isForBoth || isFromCall(event) === name in CALL_MEDIA_REQUESTS);
}

/** Only the call's window has a session of its own. */
function isFromCall({ sender }: IpcMainEvent | IpcMainInvokeEvent): boolean {
  return sender.session !== session.defaultSession;
}

function isFromPage(event: IpcMainEvent | IpcMainInvokeEvent): boolean {
  const frame = event.senderFrame;
  if (frame === null || frame !== event.sender.mainFrame) return false;
  return frame.url.startsWith(`${PAGE_ORIGIN}/`);
}

/** Sends an event to the renderer; does nothing if the window is destroyed. */
export function sendEvent(window: BrowserWindow, event: RendererEvent): void {
  if (window.isDestroyed() || window.webContents.isDestroyed()) return;
  window.webContents.send(EVENTS, event);
}
