/**
 * Validates the renderer's requests and routes each to its handler, whatever carries them: Electron's IPC, or messages to
 * a browser's worker. An exception never reaches the renderer as it is, since its message may contain file paths.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import * as ipc from '../../../shared/ipc/requests.ts';
import type { Handlers, HandlersInGroup, RequestName } from '../../../shared/ipc/requests.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { must } from '../../../shared/util/assert.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import type { Logger } from '../../util/logger.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { OpenGroup } from '../../groups/open-group/open-group.ts';
import { runCommand } from '../../groups/peer-handle/run-command.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { UserServices } from '../user-services.ts';
import type { WindowController } from './window-controller.ts';

/** The request handlers. Requests about a group are routed to that group. */
export interface RequestHandlers {
  readonly groups: Pick<GroupManager, 'get' | 'isShutDown'>;
  readonly controller: WindowController;
  readonly user: UserServices;
  readonly system: Handlers<typeof ipc.SYSTEM_REQUESTS>;
}

type RouteHandler<Owner> = (owner: Owner, name: RequestName, args: object) => unknown;

interface RequestRoute<Table = object> {
  readonly table: Table;
  readonly answer: RouteHandler<RequestHandlers>;
}

/** Each request table with its handler: the object that has a method for each of its requests. The compiler checks that it does. */
const ROUTES = [
  toApp(ipc.WINDOW_REQUESTS, (handlers) => handlers.controller),
  toApp(ipc.START_SCREEN_REQUESTS, (handlers) => handlers.controller.startScreen),
  toApp(ipc.NEARBY_REQUESTS, (handlers) => handlers.controller.nearby),
  toApp(ipc.COMPOSER_REQUESTS, (handlers) => handlers.controller.drafts),
  toApp(ipc.USER_REQUESTS, (handlers) => handlers.user),
  toApp(ipc.DEVICE_REQUESTS, (handlers) => handlers.user.devices.requests),
  toApp(ipc.DIRECT_REQUESTS, (handlers) => handlers.user.direct),
  toApp(ipc.PEOPLE_REQUESTS, (handlers) => handlers.user.people),
  toApp(ipc.RECOVERY_REQUESTS, (handlers) => handlers.user.recovery),
  toApp(ipc.CALL_REQUESTS, (handlers) => handlers.user.calls.requests),
  toApp(ipc.LISTING_REQUESTS, (handlers) => handlers.controller.listings),
  toApp(ipc.SYSTEM_REQUESTS, (handlers) => handlers.system),
  toSession(ipc.GROUP_REQUESTS, (session) => session),
  toSession(ipc.OPENER_REQUESTS, (session) => session.opener),
  toSession(ipc.REACH_REQUESTS, (session) => session.reach),
  toSession(ipc.TURNED_AWAY_REQUESTS, (session) => session.turnedAway),
  toSession(ipc.READ_STATE_REQUESTS, (session) => session.readTracker.state),
  toSession(ipc.GROUP_LIST_REQUESTS, (session) => session.groupListPreferences),
  toSession(ipc.BOOKMARK_REQUESTS, (session) => session.bookmarks),
  toSession(ipc.MAILBOX_REQUESTS, (session) => session.mailboxSetup),
  toOpenGroup(ipc.INVITE_REQUESTS, (open) => open.invites),
  toOpenGroup(ipc.SAFETY_NUMBER_REQUESTS, (open) => open.verification),
  toOpenGroup(ipc.QUERY_REQUESTS, (open) => open.queries),
  toOpenGroup(ipc.ARCHIVE_REQUESTS, (open) => open.archives),
  toOpenGroup(ipc.FILE_REQUESTS, (open) => open.files),
  toPeer(ipc.MESSAGE_REQUESTS, (peer) => peer.messages),
  toPeer(ipc.LIST_REQUESTS, (peer) => peer.lists),
  toPeer(ipc.TOPIC_REQUESTS, (peer) => peer.topics),
  toPeer(ipc.GROUP_INFO_REQUESTS, (peer) => peer.info),
  toPeer(ipc.EXPIRY_REQUESTS, (peer) => peer.expiries),
  toPeer(ipc.APPROVAL_REQUESTS, (peer) => peer.approvals),
  toPeer(ipc.CONFIRMATION_REQUESTS, (peer) => peer.confirmation),
  toPeer(ipc.MEMBERSHIP_REQUESTS, (peer) => peer.membership),
] as const;

type NamesIn<Routed> = Routed extends RequestRoute<infer Table> ? keyof Table : never;

/** The requests that have a route. `answerRequest` compiles only if all do. */
type RoutedName = NamesIn<(typeof ROUTES)[number]>;

/** Rejects with a text for the user if the arguments are invalid or the handler throws. */
export async function answerRequest(
  { name, args }: { readonly name: RequestName; readonly args: unknown },
  handlers: RequestHandlers,
  logger: Logger,
): Promise<unknown> {
  const checked = ipc.checkArgs(name, args);
  if (!checked.ok) {
    logger.error('request-refused', { name, reason: checked.error });
    throw new Error(t.errors.internal);
  }
  try {
    const route = ROUTES.find(({ table }) => Object.hasOwn(table, name satisfies RoutedName));
    const answer = (): unknown =>
      must(route, 'every request has a route').answer(handlers, name, checked.value);
    const tapped = checked.value as TapArgs;
    return await (tapped.tap === undefined ? answer() : answerTap(handlers, tapped, answer));
  } catch (error) {
    logger.error('request-failed', { name, reason: String((error as Error).stack ?? error) });
    throw new Error(t.errors.internal, { cause: error });
  }
}

type TapArgs = Tapped & { readonly group?: GroupRef; readonly wasOpen?: boolean };

/**
 * A tap is not refused because the app starts or ends. At the start it waits for its group, unless it is meant for a group that does not
 * open. At the end it gets no answer, so it stays in the renderer's journal.
 */
async function answerTap(
  { groups }: RequestHandlers,
  { group: ref, wasOpen }: TapArgs,
  answer: () => unknown,
): Promise<unknown> {
  const session = ref === undefined || wasOpen === false ? null : groups.get(ref);
  const given = await (session === null ? answer() : session.opener.afterOpening(answer));
  const isRefused = (given as { readonly ok: boolean } | null)?.ok === false;
  return isRefused && groups.isShutDown ? new Promise(() => undefined) : given;
}

/** Calls the method that is named like the request. */
function call(handler: object, name: RequestName, args: object): unknown {
  return (handler as Record<RequestName, (args: object) => unknown>)[name](args);
}

function toApp<Table extends Partial<typeof ipc.REQUESTS>>(
  table: Table,
  handlerOf: (handlers: RequestHandlers) => NoInfer<Handlers<Table>>,
): RequestRoute<Table> {
  return { table, answer: (handlers, name, args) => call(handlerOf(handlers), name, args) };
}

type HandlerOf<Owner, Table> = (owner: Owner) => NoInfer<HandlersInGroup<Table>>;

function toSession<Table>(
  table: Table,
  handlerOf: HandlerOf<GroupSession, Table>,
): RequestRoute<Table> {
  return { table, answer: withGroup((group, name, args) => call(handlerOf(group), name, args)) };
}

function toOpenGroup<Table>(
  table: Table,
  handlerOf: HandlerOf<OpenGroup, Table>,
): RequestRoute<Table> {
  return { table, answer: withOpenGroup((open, name, args) => call(handlerOf(open), name, args)) };
}

/** The commands of journalled requests must take the `tap`, whose receipt is stored with their record. */
type TakesTaps<Table, Commands> = {
  readonly [
    Name in keyof Table & keyof Commands & ipc.NameWith<'journalled'>
  ]: Commands[Name] extends (args: infer Given) => unknown
    ? 'tap' extends keyof Given
      ? unknown
      : 'this command must pass its tap to the outbox'
    : never;
};

/** A repeated tap gets the first one's message, and its command does not run. */
function toPeer<Table, Commands extends HandlersInGroup<Table>>(
  table: Table,
  handlerOf: (peer: Peer) => Commands & NoInfer<TakesTaps<Table, Commands>>,
): RequestRoute<Table> {
  const answer = withOpenGroup((open, name, args) =>
    runCommand(open.peerHandle, (peer) =>
      peer.outbox.once((args as Tapped).tap, () => call(handlerOf(peer), name, args) as never),
    ),
  );
  return { table, answer };
}

function withGroup(answer: RouteHandler<GroupSession>): RouteHandler<RequestHandlers> {
  return ({ groups }, name, args) => {
    const { group: ref, ...others } = args as { readonly group: GroupRef };
    const session = groups.get(ref);
    return session === null
      ? ipc.REQUESTS[name].fallback(t.errors.notInGroup)
      : answer(session, name, others);
  };
}

function withOpenGroup(answer: RouteHandler<OpenGroup>): RouteHandler<RequestHandlers> {
  return withGroup((session, name, args) =>
    session.opener.betweenRestarts(() => {
      const open = session.openGroup;
      return open === null
        ? ipc.REQUESTS[name].fallback(t.errors.notOpen)
        : answer(open, name, args);
    }),
  );
}
