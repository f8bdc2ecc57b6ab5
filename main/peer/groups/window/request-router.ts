/**
 * Validates the renderer's requests and routes each to its handler, whatever carries them: Electron's IPC, or messages to
 * a browser's worker. An exception never reaches the renderer as it is, since its message may contain file paths.
 */
import { must } from '../../../../shared/assert.ts';
import { t } from '../../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../../shared/ipc/contract.ts';
import {
  type Handlers,
  checkArgs,
  COMPOSER_REQUESTS,
  DEVICE_REQUESTS,
  DIRECT_REQUESTS,
  FILE_REQUESTS,
  GROUP_INFO_REQUESTS,
  GROUP_REQUESTS,
  type GroupHandlers,
  INVITE_REQUESTS,
  LIST_REQUESTS,
  LISTING_REQUESTS,
  MAILBOX_REQUESTS,
  type MailboxHandlers,
  MARK_REQUESTS,
  type MarkHandlers,
  MEMBERSHIP_REQUESTS,
  MESSAGE_REQUESTS,
  NEARBY_REQUESTS,
  QUERY_REQUESTS,
  REACHABILITY_REQUESTS,
  type ReachabilityHandlers,
  READ_STATE_REQUESTS,
  type ReadStateHandlers,
  RECOVERY_REQUESTS,
  type RequestName,
  REQUESTS,
  SAFETY_NUMBER_REQUESTS,
  START_SCREEN_REQUESTS,
  SYSTEM_REQUESTS,
  TOPIC_REQUESTS,
  TURNED_AWAY_REQUESTS,
  type TurnedAwayHandlers,
  WINDOW_REQUESTS,
} from '../../../../shared/ipc/requests.ts';
import type { Peer } from '../../assembly/peer.ts';
import type { Logger } from '../../logger.ts';
import type { OpenGroup } from '../open/open-group.ts';

/** A group's handlers. `open` is null unless the group is open. */
type GroupRequestHandlers = GroupHandlers & {
  readonly reachability: ReachabilityHandlers;
  readonly turnedAway: TurnedAwayHandlers;
  readonly readState: ReadStateHandlers;
  readonly mailbox: MailboxHandlers;
  readonly marks: MarkHandlers;
  readonly open: OpenGroup | null;
};

/** The request handlers. Requests about a group are routed to that group. */
export interface RequestHandlers {
  readonly groups: { readonly get: (ref: GroupRef) => GroupRequestHandlers | null };
  readonly windowSession: Handlers<typeof WINDOW_REQUESTS> & {
    readonly composer: Handlers<typeof COMPOSER_REQUESTS>;
    readonly listings: Handlers<typeof LISTING_REQUESTS>;
    readonly nearby: Handlers<typeof NEARBY_REQUESTS>;
    readonly startScreen: Handlers<typeof START_SCREEN_REQUESTS>;
  };
  readonly user: {
    readonly devices: Handlers<typeof DEVICE_REQUESTS>;
    readonly direct: Handlers<typeof DIRECT_REQUESTS>;
    readonly recovery: Handlers<typeof RECOVERY_REQUESTS>;
  };
  readonly system: Handlers<typeof SYSTEM_REQUESTS>;
}

/** Finds a request's handler in `Owner`, and calls it. */
type Route<Owner> = (owner: Owner, name: RequestName, args: object) => unknown;

/** Each request table with the route to the object that has a method for each of its requests. */
const ROUTES: readonly (readonly [table: object, Route<RequestHandlers>])[] = [
  [WINDOW_REQUESTS, to((handlers) => handlers.windowSession)],
  [START_SCREEN_REQUESTS, to((handlers) => handlers.windowSession.startScreen)],
  [NEARBY_REQUESTS, to((handlers) => handlers.windowSession.nearby)],
  [COMPOSER_REQUESTS, to((handlers) => handlers.windowSession.composer)],
  [DEVICE_REQUESTS, to((handlers) => handlers.user.devices)],
  [DIRECT_REQUESTS, to((handlers) => handlers.user.direct)],
  [RECOVERY_REQUESTS, to((handlers) => handlers.user.recovery)],
  [LISTING_REQUESTS, to((handlers) => handlers.windowSession.listings)],
  [SYSTEM_REQUESTS, to((handlers) => handlers.system)],
  [GROUP_REQUESTS, inGroup(to((group) => group))],
  [REACHABILITY_REQUESTS, inGroup(to((group) => group.reachability))],
  [TURNED_AWAY_REQUESTS, inGroup(to((group) => group.turnedAway))],
  [READ_STATE_REQUESTS, inGroup(to((group) => group.readState))],
  [MARK_REQUESTS, inGroup(to((group) => group.marks))],
  [MAILBOX_REQUESTS, inGroup(to((group) => group.mailbox))],
  [INVITE_REQUESTS, inOpenGroup(to((open) => open.invites))],
  [SAFETY_NUMBER_REQUESTS, inOpenGroup(to((open) => open.verification))],
  [QUERY_REQUESTS, inOpenGroup(to((open) => open.queries))],
  [FILE_REQUESTS, inOpenGroup(to((open) => open.files))],
  [MESSAGE_REQUESTS, inPeer(to((peer) => peer.messages))],
  [LIST_REQUESTS, inPeer(to((peer) => peer.lists))],
  [TOPIC_REQUESTS, inPeer(to((peer) => peer.topics))],
  [GROUP_INFO_REQUESTS, inPeer(to((peer) => peer.info))],
  [MEMBERSHIP_REQUESTS, inPeer(to((peer) => peer.membership))],
];

/** Rejects with a text for the user if the arguments are invalid or the handler throws. */
export async function answerRequest(
  { name, args }: { readonly name: RequestName; readonly args: unknown },
  handlers: RequestHandlers,
  log: Logger,
): Promise<unknown> {
  const checked = checkArgs(name, args);
  if (!checked.ok) {
    log.error('request-refused', { name, reason: checked.error });
    throw new Error(t.errors.internal);
  }
  try {
    const found = ROUTES.find(([table]) => Object.hasOwn(table, name));
    const [, route] = must(found, 'every request has a route');
    return await route(handlers, name, checked.value);
  } catch (error) {
    log.error('request-failed', { name, reason: String((error as Error).stack ?? error) });
    throw new Error(t.errors.internal, { cause: error });
  }
}

/** Calls the method that is named like the request. */
function to<Owner>(handlerOf: (owner: Owner) => object): Route<Owner> {
  return (owner, name, args) =>
    (handlerOf(owner) as Record<RequestName, (args: object) => unknown>)[name](args);
}

function inGroup(route: Route<GroupRequestHandlers>): Route<RequestHandlers> {
  return ({ groups }, name, args) => {
    const { group: ref, ...others } = args as { readonly group: GroupRef };
    const group = groups.get(ref);
    return group === null
      ? REQUESTS[name].fallback(t.errors.notInGroup)
      : route(group, name, others);
  };
}

function inOpenGroup(route: Route<OpenGroup>): Route<RequestHandlers> {
  return inGroup(({ open }, name, args) =>
    open === null ? REQUESTS[name].fallback(t.errors.notOpen) : route(open, name, args),
  );
}

function inPeer(route: Route<Peer>): Route<RequestHandlers> {
  return inOpenGroup((open, name, args) => open.run((peer) => route(peer, name, args) as never));
}
