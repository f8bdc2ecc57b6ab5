/** Starts the club server of `--serve`, and words its notices. Import it dynamically. */
import encodeQR from 'qr';
import { APP_FOUNDER_ID, type PeerError } from '../../shared/model.ts';
import { lazy } from '../../shared/util/lazy.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { createRelayPool } from '../peer/mailbox/nostr/pool.ts';
import { nameError, type PeerOptions } from '../peer/peer-options.ts';
import { openSqliteLogStore } from '../peer/storage/sqlite-log-store.ts';
import { webSockets } from '../platform/websocket.ts';
import { ClubHost, type ClubNotice } from '../server/club-host.ts';
import { formatAddress, isEveryInterface } from '../util/addresses.ts';
import type { Logger } from '../util/logger.ts';
import type { CommandLine } from './options.ts';
import type { ServeOption } from './pages.ts';
import { printable, SERVER_REMOVED } from './terminal/status-lines.ts';
import { holdsGroup, setGroupAside } from '../server/unused-group.ts';
import { SERVER_NAME } from '../../shared/mailbox/server-member.ts';
import { safeJson } from '../export/json-writer.ts';
import type { StateWriter } from '../util/state-writer.ts';

/** Above every id that an app gives. */
const JOINING_SERVER_ID = 2 * APP_FOUNDER_ID;

export interface Club {
  readonly host: ClubHost;
  /** These replace the options of an ordinary headless peer. */
  readonly peerOptions: () => Partial<PeerOptions>;
}

interface ClubDeps {
  readonly print: (line: string) => void;
  readonly onMove: () => void;
  readonly writer: StateWriter;
}

/** The error is worded for the user. */
export function createClub(
  options: CommandLine,
  serve: ServeOption,
  logger: Logger,
  { print, onMove, writer }: ClubDeps,
): Result<Club, string> {
  const { data, inviteLink, json } = options;
  const onNotice = (notice: ClubNotice): void => {
    const { kind: event, ...fields } = notice;
    for (const line of json ? [safeJson({ event, ...fields })] : linesOf(notice)) print(line);
  };
  const host = ClubHost.create({ ...serve, data, inviteLink, logger, onMove, onNotice, writer });
  if (!host.ok) return err(`--serve: ${host.error}`);
  const mailbox = mailboxOf(serve, host.value.relayUrl, logger);
  const openStore = storeOpenerOf(host.value);
  return ok({
    host: host.value,
    peerOptions: () => ({ ...defaultsOf(options, serve, host.value), mailbox, openStore }),
  });
}

/** Opens the log first, because its lock guards the whole data folder. */
function storeOpenerOf(host: ClubHost): typeof openSqliteLogStore {
  const open: typeof openSqliteLogStore = async (options) => {
    const log = await openSqliteLogStore(options);
    if (!log.ok) return log;
    if (host.move !== undefined && holdsGroup(log.value.stored, host.move.unusedGroup)) {
      await log.value.close();
      const cleared = setGroupAside(options.folder);
      return cleared.ok ? open(options) : diskError(cleared.error);
    }
    const stores = await host.openStores();
    if (stores.ok) return log;
    await log.value.close();
    return diskError(stores.error);
  };
  return open;
}

function diskError(why: string): Result<never, PeerError> {
  return err({ code: 'DISK', message: `--serve: ${why}`, fatal: true });
}

function defaultsOf(
  options: CommandLine,
  { origin }: ServeOption,
  { move }: ClubHost,
): Partial<PeerOptions> {
  const { deviceLink, groupName, host, inviteLink, port, seeds, usesNatTraversal } = options;
  const joins =
    move !== undefined || inviteLink !== null || deviceLink !== undefined || seeds.length > 0;
  const { hostname } = new URL(origin);
  return {
    // With another founder's id the group would have typed ids, and its admins could not take over from a lost server by mail.
    newFolder: { id: move?.id ?? (joins ? JOINING_SERVER_ID : APP_FOUNDER_ID), name: SERVER_NAME },
    ...(move && { id: null, inviteLink: move.inviteLink }),
    groupName: groupName ?? (nameError(hostname) === null ? hostname : null),
    port: port ?? (host === null ? 0 : null),
    // A DHT address in the link would otherwise switch the DHT on.
    usesNatTraversal: usesNatTraversal ?? (joins ? false : null),
    webRtc: null,
    // The page and the stores serve the club whether or not this peer is a member.
    staysOpenIfExcluded: true,
    neverRejoins: true,
  };
}

/** The peer reaches its own stores directly, so it depends on neither DNS nor the proxy. */
function mailboxOf(
  { at, origin }: ServeOption,
  relayUrl: string,
  logger: Logger,
): NonNullable<PeerOptions['mailbox']> {
  const local = formatAddress({ ...at, host: isEveryInterface(at.host) ? '127.0.0.1' : at.host });
  const ownPrefix = `${origin.replace(/^http/, 'ws')}/`;
  const connect: typeof webSockets.connect = (url, limits, listener) =>
    url.startsWith(ownPrefix)
      ? webSockets.connect(
          url.replace(ownPrefix, `ws://${local}/`),
          { ...limits, isPublicOnly: false },
          listener,
        )
      : webSockets.connect(url, limits, listener);
  const pool = { allowed: [relayUrl], logger, webSockets: { ...webSockets, connect } };
  return {
    relays: lazy(() => Promise.resolve(createRelayPool(pool))),
    choose: [relayUrl],
    fileServers: {
      allowed: [origin],
      choose: [origin],
      dial: new Map([[origin, `http://${local}`]]),
    },
  };
}

function linesOf(notice: ClubNotice): readonly string[] {
  if (notice.kind === 'server-removed') return [`-- ${SERVER_REMOVED}`];
  if (notice.kind === 'needs-admin')
    return [
      `-- the group does not use this server's relay yet: an admin must make ${printable(notice.name)} an admin`,
    ];
  return [
    '-- whoever joins with this link becomes admin. It works once, and is replaced after a day:',
    notice.link,
    ...encodeQR(notice.link, 'ascii', { ecc: 'low' }).trimEnd().split('\n'),
  ];
}
