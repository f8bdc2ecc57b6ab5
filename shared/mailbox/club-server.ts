/**
 * The addresses of a *club server*: a peer that runs with `--serve`, and hosts the page, a relay, a file server and the forwarder on one
 * origin. Storing there takes its *pass*, a bearer secret. The pass is part of the relay's URL, so it reaches every device that learns a group's
 * relays, from an invite link or from the log.
 */
import { parseSite } from '../invites/site.ts';
import { DAY_MS } from '../util/durations.ts';

export const PASS_BYTES = 16;
/** The pass follows, in hex. */
export const RELAY_PATH = '/lockstep-relay/';
export const FORWARDER_PATH = '/push';
/** Takes a {@link MoveRequest} as JSON, by PUT. The answer is 204, or 409 for a refusal. */
export const MOVE_PATH = '/move';
/** A passkey's file id follows, in hex. A GET answers with the file; a PUT takes the pass as a bearer token. */
export const RECOVERY_PATH = '/lockstep-recovery/';
/** The pass follows. A GET answers with a {@link TurnCredential} as JSON, or with 204 if the operator has set up no coturn. */
export const TURN_PATH = '/lockstep-turn/';
/** Coturn's port for STUN and TURN, over UDP and TCP, under the server's own name. */
export const TURN_PORT = 3478;
export const TURN_CREDENTIAL_MS = DAY_MS;
/** A file server's URL can have no path, so an upload presents the pass in this tag of its Blossom token. */
export const PASS_TAG = 'pass';
/** In an upload's token: the hash of a stored blob, which the server puts before the body. So a blob can be larger than a proxy's limit. */
export const PREFIX_TAG = 'prefix';

const RELAY_URL = new RegExp(`^ws(s?://[^/]+)${RELAY_PATH}([0-9a-f]{${2 * PASS_BYTES}})$`);

export interface ClubServer {
  /** The address of both the page and the file server. */
  readonly origin: string;
  /** Hex. */
  readonly pass: string;
}

export interface TurnCredential {
  readonly username: string;
  readonly credential: string;
}

/** Asks a new server to give up its own group for an existing one. */
export interface MoveRequest {
  /** The link of the server's first admin. */
  readonly adminLink: string;
  /** The server's invite to the existing group. Without it, the server only says whether it would accept one. */
  readonly inviteLink?: string | undefined;
}

export function relayUrlOf({ origin, pass }: ClubServer): string {
  return `${origin.replace(/^http/, 'ws')}${RELAY_PATH}${pass}`;
}

/** The club servers among these relays, in their order. */
export function clubServersIn(relays: readonly string[]): readonly ClubServer[] {
  return relays.flatMap((url) => {
    const [, rest, pass] = RELAY_URL.exec(url) ?? [];
    return pass === undefined ? [] : { origin: `http${rest}`, pass };
  });
}

/** Whether there are relays, and all are club servers. */
export function areClubRelays(relays: readonly string[]): boolean {
  return relays.length > 0 && relays.every((url) => RELAY_URL.test(url));
}

/** Whether one of the relays is not a club server. */
export function hasPublicRelay(relays: readonly string[]): boolean {
  return relays.some((url) => !RELAY_URL.test(url));
}

/** The site to which a group with these relays invites: its first club server, unless that is on plain HTTP. */
export function clubSiteOf(relays: readonly string[]): string | null {
  return parseSite(clubServersIn(relays)[0]?.origin ?? '');
}

/** A relay's URL for a log or the screen. */
export function withoutPass(url: string): string {
  return url.replace(RELAY_URL, 'ws$1');
}
