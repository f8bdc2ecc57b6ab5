/** The club's relays and file servers on the host: two public ones of each, and those of the club server. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { parseStoredFile } from '../../main/peer/keys/stored-file.ts';
import { FakeRelay } from '../../main/peer/mailbox/nostr/testing/fake-relays.ts';
import type { PeerOptions } from '../../main/peer/peer-options.ts';
import type { PageRoute } from '../../main/platform/pages/page-route.ts';
import { BLOB_KEPT_MS } from '../../main/server/stores/limits.ts';
import type { StoreDatabase } from '../../main/server/stores/store-database.ts';
import type { StoreThread } from '../../main/server/stores/store-thread.ts';
import { RECOVERY_PATH } from '../../shared/mailbox/club-server.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { ok } from '../../shared/util/result.ts';
import { relays } from '../host/relays.ts';

export const SERVER_HOST = '192.0.2.200';
export const SERVER_ORIGIN = 'https://club.test';
export const SERVER_RELAY = SERVER_ORIGIN.replace('http', 'ws');
export const RELAYS = ['wss://relay0.test', 'wss://relay1.test'] as const;
export const FILE_SERVERS = ['https://files0.test', 'https://files1.test'];

/** The club server dials its own stores on loopback. */
const SERVER_PORT = 8_601;
const KEPT_MS = 14 * DAY_MS;

export const downOrigins = new Set<string>();
/** The club server's other routes by URL. Each returns its status code. */
export const routes = new Map<string, (body: string) => number>();
/** The club server's routes that run as they are. */
export const realRoutes = new Map<string, PageRoute>();
/** By URL. */
export const blobs = new Map<string, { readonly bytes: Uint8Array; readonly until: number }>();

let clubRelays: readonly FakeRelay[] = [];

/** All begin empty. */
export function startServices(): void {
  clubRelays = [...RELAYS, SERVER_RELAY].map((url) => new FakeRelay(url, {}));
  for (const url of RELAYS) relays.set(url, relayAt(url));
  blobs.clear();
  const serverOf = (origin: string): ReturnType<typeof createServer> =>
    createServer((request, response) => {
      const route = downOrigins.has(origin) ? undefined : realRoutes.get(origin);
      if (route?.answer?.(request, response, SERVER_HOST) === true) return;
      serveFiles(origin, request, response).catch(() => response.destroy());
    });
  for (const origin of [...FILE_SERVERS, SERVER_ORIGIN])
    serverOf(origin).listen(443, new URL(origin).host);
  serverOf(SERVER_ORIGIN).listen(SERVER_PORT, '127.0.0.1');
}

export function relayAt(url: string): FakeRelay {
  return must(
    clubRelays.find((relay) => relay.url === url),
    `${url} is a relay`,
  );
}

/** From now on the server's relay answers only at this URL, which has its pass. */
export function setServerPass(relayUrl: string): void {
  const relay = relayAt(SERVER_RELAY);
  for (const [url, other] of relays) if (other === relay) relays.delete(url);
  relays.set(relayUrl, relay);
  relays.set(relayUrl.replace(SERVER_RELAY, `ws://127.0.0.1:${SERVER_PORT}`), relay);
}

/** The club server's table of recovery files. They are among the {@link blobs}, and so in each snapshot and backup. */
export function recoveryStore(): Pick<StoreThread, 'call'> {
  const prefix = SERVER_ORIGIN + RECOVERY_PATH;
  const methods: Partial<StoreDatabase> = {
    listRecoveryFiles: () =>
      [...blobs]
        .filter(([url]) => url.startsWith(prefix))
        .map(([url, { bytes }]) => ({
          id: url.slice(prefix.length),
          invite: parseStoredFile(bytes).invite,
        })),
    readRecoveryFile: (id) => blobs.get(prefix + id)?.bytes ?? null,
    putRecoveryFile({ id }, bytes) {
      blobs.set(prefix + id, { bytes, until: Infinity });
      return 'stored';
    },
    deleteRecoveryFile: (id) => void blobs.delete(prefix + id),
  };
  return {
    call: (method, args) =>
      Promise.resolve(Reflect.apply(must(methods[method], method), null, args)),
  };
}

/** Keeps a peer from the user's folder, and counts its pushes. `pushed` gets the endpoint of each. */
export function fakeServices(pushed: string[], isKilled: () => boolean): Partial<PeerOptions> {
  return {
    inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
    pushTransport: (pushes) => {
      if (!isKilled()) pushed.push(...pushes.map(({ endpoint }) => endpoint));
      return Promise.resolve({ statuses: pushes.map(() => 201), serverTime: null });
    },
  };
}

async function serveFiles(
  origin: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { headers, method = '' } = request;
  const [url, body] = [origin + request.url, await buffer(request)];
  if (downOrigins.has(origin)) return void response.destroy();
  const routed = routes.get(url)?.(body.toString());
  if (routed !== undefined) return void response.writeHead(routed).end();
  if (method === 'PUT')
    blobs.set(`${origin}/${String(headers['x-sha-256'])}`, {
      bytes: body,
      until: Date.now() + (origin === SERVER_ORIGIN ? BLOB_KEPT_MS : KEPT_MS),
    });
  if (method === 'DELETE' || (blobs.get(url)?.until ?? 0) < Date.now()) blobs.delete(url);
  const status = ['GET', 'HEAD'].includes(method) && !blobs.has(url) ? 404 : 200;
  response.writeHead(status).end(blobs.get(url)?.bytes);
}
