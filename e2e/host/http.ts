/**
 * HTTP in memory. Every `http.Server` listens here, and the product's own clients reach it: this file stands in for
 * main/platform/route.ts. No request leaves the process.
 */
import { once } from 'node:events';
import { Agent, type IncomingMessage, request, Server } from 'node:http';
import { buffer } from 'node:stream/consumers';
import type { Route } from '../../main/platform/route.ts';
import { isPublicName } from '../../main/util/public-name.ts';
import { connectedStreams, LOOPBACK } from './connections.ts';
import { behindLine } from './slow-line.ts';

export { USER_AGENT } from '../../main/platform/route.ts';

/** By `host:port`. */
const servers = new Map<string, Server>();
let lastPort = 0;

export function installHttp(): void {
  servers.clear();
  lastPort = 20_000;
  Object.assign(Server.prototype, { listen });
  Object.assign(globalThis, { fetch: fetchInMemory });
}

export function nextPort(): number {
  return ++lastPort;
}

function listen(this: Server, wanted: number, host: string): Server {
  const port = wanted || nextPort();
  servers.set(`${host}:${port}`, this);
  this.address = () => ({ address: host, family: 'IPv4', port });
  this.once('close', () => servers.delete(`${host}:${port}`));
  // Node's own header has the real time.
  this.prependListener('request', (_, response) =>
    response.setHeader('Date', new Date().toUTCString()),
  );
  process.nextTick(() => this.emit('listening'));
  return this;
}

/** The SSRF guard, without DNS. */
export function passesGuard({ hostname, protocol }: URL): boolean {
  return ['https:', 'wss:'].includes(protocol) && isPublicName(hostname);
}

export function routeTo(
  url: URL,
  _secureProtocol: string,
  { isPublicOnly }: { readonly isPublicOnly: boolean },
): Promise<Route | null> {
  return Promise.resolve(isPublicOnly && !passesGuard(url) ? null : { agent: agentFor(url) });
}

/** TLS is left out. */
function agentFor({ hostname, port, protocol }: URL): Agent {
  const createConnection = (): unknown => {
    const [near, far] = connectedStreams(LOOPBACK, LOOPBACK);
    const server = servers.get(`${hostname}:${port || 443}`);
    if (server === undefined) far.destroy();
    else server.emit('connection', far);
    return behindLine(near);
  };
  return Object.assign(new Agent(), { createConnection, protocol });
}

/** As much of `fetch` as a page needs for the forwarder. */
async function fetchInMemory(address: string, init: RequestInit = {}): Promise<Response> {
  const url = new URL(address);
  const { body, headers, method, signal } = init;
  const outgoing = request(url, { agent: agentFor(url), headers, method, signal } as object);
  const [incoming] = (await once(outgoing.end(body), 'response')) as [IncomingMessage];
  return new Response(new Uint8Array(await buffer(incoming)), {
    status: incoming.statusCode ?? 0,
    headers: incoming.headers as Record<string, string>,
  });
}
