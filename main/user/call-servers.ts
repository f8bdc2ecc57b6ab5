/**
 * Chooses the STUN and TURN servers of a call. It follows what the group's peer uses at that moment, so a call contacts no kind of server
 * that the group's choice, *Stay out* or a missing consent keeps the peer from.
 */
import { httpRequest } from '#platform/http';
import * as v from 'valibot';
import type { GroupRef } from '../../shared/ipc/contract.ts';
import { relayUrlsOf, usesMailbox } from '../../shared/mailbox/availability.ts';
import {
  type ClubServer,
  clubServersIn,
  TURN_CREDENTIAL_MS,
  TURN_PATH,
  TURN_PORT,
  type TurnCredential,
} from '../../shared/mailbox/club-server.ts';
import { decodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import { parseJson } from '../../shared/util/parse-json.ts';
import type { CallServers, IceServer } from '../../shared/webrtc/call-servers.ts';
import type { GroupManagerDeps } from '../groups/group-manager.ts';
import { wallNow } from '../util/clock.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
import type { ServiceDeps } from './common/lazy-service.ts';

/** A call starts without a server that takes longer. */
const TIMEOUT_MS = { club: 5_000, stunName: 2_000 };
/** Room for a proxy's error page. */
const RESPONSE_BYTES_MAX = 65_536;

const field = v.pipe(v.string(), v.nonEmpty(), v.maxLength(128));
const credentialSchema = v.object({ username: field, credential: field });

export interface IceOptions {
  /** The public STUN servers, as `host:port`. */
  readonly stunServers: readonly string[];
  /** The hosts to write into ICE URLs in place of a name. None if it has no address, or the SSRF guard refuses it. */
  readonly resolve: (name: string, isPublicOnly: boolean) => Promise<readonly string[]>;
}

export interface CallServerFinderDeps
  extends Pick<ServiceDeps, 'manager'>, Pick<GroupManagerDeps, 'mailServerProvider'> {
  /** Without it, calls work only within one network. */
  readonly ice?: IceOptions;
}

export class CallServerFinder {
  readonly #deps: CallServerFinderDeps;
  /** By origin. Coturn may still run while the club server doesn't answer. */
  readonly #lastCredentials = new Map<string, { value: TurnCredential; until: number }>();

  constructor(deps: CallServerFinderDeps) {
    this.#deps = deps;
  }

  async find(group: GroupRef): Promise<CallServers> {
    const { ice, manager } = this.#deps;
    const status = manager.get(group)?.peerHandle?.status();
    if (ice === undefined || status === undefined || status.staysOut === true)
      return { iceServers: [], privateOnly: true };
    const relays = usesMailbox(status) ? relayUrlsOf(status) : [];
    const clubs = clubServersIn(relays);
    const own = (await Promise.all(clubs.map((club) => this.#serversOfClub(club, ice)))).flat();
    if (own.length > 0) return { iceServers: own, privateOnly: false };
    const usesPublicServers = status.natTraversal !== 'off' || relays.length > clubs.length;
    const stunServers = usesPublicServers ? ice.stunServers : [];
    const found = await Promise.all(stunServers.map((server) => stunServerAt(server, ice)));
    return { iceServers: found.flat(), privateOnly: clubs.length + stunServers.length === 0 };
  }

  /** The server names no host, so it can't direct a member's packets at a third party. */
  async #serversOfClub(club: ClubServer, ice: IceOptions): Promise<IceServer[]> {
    const { origin } = club;
    if (!URL.canParse(origin)) return [];
    const allowed = this.#deps.mailServerProvider?.fileServers.allowed ?? [];
    const isOwn = allowed instanceof RegExp ? allowed.test(origin) : allowed.includes(origin);
    const [credential, hosts] = await Promise.all([
      this.#credentialOf(club, !isOwn),
      inTime(ice.resolve(new URL(origin).hostname, !isOwn), TIMEOUT_MS.club, []),
    ]);
    if (credential === null || hosts.length === 0) return [];
    const places = hosts.map((host) => `${host}:${TURN_PORT}`);
    const turnUrls = places.flatMap((place) => [`turn:${place}`, `turn:${place}?transport=tcp`]);
    return [{ urls: places.map((place) => `stun:${place}`) }, { urls: turnUrls, ...credential }];
  }

  async #credentialOf(
    { origin, pass }: ClubServer,
    isPublicOnly: boolean,
  ): Promise<TurnCredential | null> {
    const abort = new AbortController();
    const asking = httpRequest({
      url: origin + TURN_PATH + pass,
      method: 'GET',
      headers: {},
      isPublicOnly,
      responseBytesMax: RESPONSE_BYTES_MAX,
      signal: abort.signal,
      onData: () => undefined,
    });
    const answer = await inTime(asking, TIMEOUT_MS.club, 'lost');
    abort.abort();
    if (typeof answer !== 'string' && answer.status < 429) {
      const parsed = v.safeParse(credentialSchema, parseJson(decodeUtf8(answer.body) ?? ''));
      const until = wallNow() + TURN_CREDENTIAL_MS;
      if (parsed.success) this.#lastCredentials.set(origin, { value: parsed.output, until });
      else this.#lastCredentials.delete(origin);
    }
    const last = this.#lastCredentials.get(origin);
    return last !== undefined && wallNow() < last.until ? last.value : null;
  }
}

async function stunServerAt(server: string, ice: IceOptions): Promise<IceServer[]> {
  const [name = '', port] = server.split(':');
  const hosts = await inTime(ice.resolve(name, false), TIMEOUT_MS.stunName, []);
  return hosts.length === 0 ? [] : [{ urls: hosts.map((host) => `stun:${host}:${port}`) }];
}

/** An abort signal alone would not end a DNS lookup. */
async function inTime<Value>(work: Promise<Value>, ms: number, fallback: Value): Promise<Value> {
  let result = fallback;
  await waitAtMost(
    work.then((value) => (result = value)),
    ms,
  );
  return result;
}
