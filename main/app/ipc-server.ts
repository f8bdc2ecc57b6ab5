/**
 * The main process's side of IPC: handles the renderer's requests and sends it events. It checks the sender (only the
 * app's own top frame), validates the arguments, and routes to the handler. Exceptions never cross: Electron would
 * forward their message, which may contain file paths, and drop everything else.
 */
import { ipcMain, type BrowserWindow, type IpcMainInvokeEvent } from 'electron';
import type { GroupRef, RendererEvent } from '../../shared/ipc/contract.ts';
import {
  type Answers,
  MEMBERSHIP_REQUESTS,
  checkArgs,
  COMPOSER_REQUESTS,
  SYSTEM_REQUESTS,
  EVENTS,
  FILE_REQUESTS,
  GROUP_REQUESTS,
  type GroupAnswers,
  LIST_REQUESTS,
  READ_STATE_REQUESTS,
  type ReadStateAnswers,
  REQUEST_NAMES,
  type RequestName,
  REQUESTS,
  MESSAGE_REQUESTS,
  TOPIC_REQUESTS,
  WINDOW_REQUESTS,
} from '../../shared/ipc/requests.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { UserCommands } from '../peer/groups/user-commands.ts';
import type { Logger } from '../peer/logger.ts';
import { PAGE_ORIGIN } from './security/hardening.ts';

/** A group's handlers. `commands` is null unless the group is open. */
type AnsweringGroup = GroupAnswers & {
  readonly readState: ReadStateAnswers;
  readonly commands: UserCommands | null;
};

/** The request handlers. Requests about a group are routed to that group. */
export interface RequestHandlers {
  readonly groups: { readonly get: (ref: GroupRef) => AnsweringGroup | null };
  readonly windowSession: Answers<typeof WINDOW_REQUESTS> & {
    readonly composer: Answers<typeof COMPOSER_REQUESTS>;
  };
  readonly computer: Answers<typeof SYSTEM_REQUESTS>;
}

/** Registers a handler for every request. Call once, before the renderer loads. */
export function serveRequests(answerers: RequestHandlers, log: Logger): void {
  for (const name of REQUEST_NAMES) serveRequest(name, answerers, log);
}

function serveRequest(name: RequestName, answerers: RequestHandlers, log: Logger): void {
  ipcMain.handle(name, async (event, args: unknown) => {
    if (!isFromPage(event)) {
      log.warn('request-from-stranger', { name, url: event.senderFrame?.url ?? '' });
      throw new Error(t.errors.internal);
    }
    const checked = checkArgs(name, args);
    if (!checked.ok) {
      log.error('request-refused', { name, reason: checked.error });
      throw new Error(t.errors.internal);
    }
    try {
      return await answer(name, checked.value, answerers);
    } catch (error) {
      log.error('request-failed', { name, reason: String((error as Error).stack ?? error) });
      throw new Error(t.errors.internal, { cause: error });
    }
  });
}

/** Calls the handler method named like the request. The arguments are already validated. */
function answer(name: RequestName, args: object, by: RequestHandlers): unknown {
  if (isIn(WINDOW_REQUESTS, name))
    return Reflect.apply(by.windowSession[name], by.windowSession, [args]);
  if (isIn(COMPOSER_REQUESTS, name)) {
    const { composer } = by.windowSession;
    return Reflect.apply(composer[name], composer, [args]);
  }
  if (isIn(SYSTEM_REQUESTS, name)) return Reflect.apply(by.computer[name], by.computer, [args]);
  const { group: ref, ...others } = args as { readonly group: GroupRef };
  const group = by.groups.get(ref);
  if (group === null) return REQUESTS[name].unanswered(t.errors.notInGroup);
  if (isIn(GROUP_REQUESTS, name)) return Reflect.apply(group[name], group, [others]);
  const { commands, readState } = group;
  if (isIn(READ_STATE_REQUESTS, name)) return Reflect.apply(readState[name], readState, [others]);
  if (commands === null) return REQUESTS[name].unanswered(t.errors.notOpen);
  if (isIn(MESSAGE_REQUESTS, name)) {
    return commands.run(({ messages }) => Reflect.apply(messages[name], messages, [others]));
  }
  if (isIn(LIST_REQUESTS, name)) {
    return commands.run(({ lists }) => Reflect.apply(lists[name], lists, [others]));
  }
  if (isIn(TOPIC_REQUESTS, name)) {
    return commands.run(({ topics }) => Reflect.apply(topics[name], topics, [others]));
  }
  if (isIn(MEMBERSHIP_REQUESTS, name)) {
    return commands.run(({ membership }) => Reflect.apply(membership[name], membership, [others]));
  }
  if (isIn(FILE_REQUESTS, name)) {
    return Reflect.apply(commands.files[name], commands.files, [others]);
  }
  return Reflect.apply(commands[name], commands, [others]);
}

function isIn<Table extends object>(
  table: Table,
  name: RequestName,
): name is keyof Table & RequestName {
  return Object.hasOwn(table, name);
}

/** Only the top frame of our own page may ask. */
function isFromPage(event: IpcMainInvokeEvent): boolean {
  const frame = event.senderFrame;
  if (frame === null || frame !== event.sender.mainFrame) return false;
  return frame.url.startsWith(`${PAGE_ORIGIN}/`);
}

/** Sends an event to the renderer; does nothing if the window is destroyed. */
export function sendEvent(window: BrowserWindow, event: RendererEvent): void {
  if (window.isDestroyed() || window.webContents.isDestroyed()) return;
  window.webContents.send(EVENTS, event);
}
