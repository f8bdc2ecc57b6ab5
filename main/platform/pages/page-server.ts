/**
 * The page server: serves the web client over HTTP, and accepts WebSockets from browser peers. It knows nothing of groups, and passes
 * every channel to its owner. Import it dynamically.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { type ServerOptions, type WebSocket, WebSocketServer } from 'ws';
import { INVITATION_PAGE, withRestoredFragment } from '../../../shared/invites/link.ts';
import type { Result } from '../../../shared/util/result.ts';
import { TokenBucket } from '../../../shared/util/token-bucket.ts';
import type { Address } from '../../util/addresses.ts';
import { ConnectionLimiter, type LimiterSlot } from '../../peer/network/connection-limiter.ts';
import {
  CLOSE_MS,
  PAGE_CONNECTION_LIMITS,
  PAGE_READS_PER_SECOND,
} from '../../peer/network/limits.ts';
import { PIPE_MESSAGE_BYTES_MAX } from '../../peer/network/noise/message-pipe.ts';
import type { NoiseStream } from '../../peer/network/noise/noise-stream.ts';
import { securePipe } from '../../peer/network/noise/secure-pipe.ts';
import { PEER_SOCKET_PATH, webSocketPipe } from '../../peer/network/pages/websocket-pipe.ts';
import type { TransportOwner } from '../../peer/network/transport.ts';
import { machineHosts } from '../network/interfaces.ts';
import { TcpListener } from '../network/listener.ts';
import { remoteAddressOf } from '../network/tls-transport.ts';
import { clientOf, isLocalProxy } from './client-address.ts';
import { ENCODINGS, type PageFiles } from './page-files.ts';
import { originOf, securityHeaders } from './page-headers.ts';
import type { PageRoute } from './page-route.ts';
import { RequestGate } from './request-gate.ts';

export interface PageServerOptions {
  readonly at: Address;
  readonly files: PageFiles;
  /** The origin of a proxy in front of this server; null without one. */
  readonly publicOrigin: string | null;
  readonly owner: Pick<TransportOwner<NoiseStream>, 'enter' | 'accepted' | 'failed'>;
  /**
   * They are asked before the page's files. A server with routes expects a proxy, whose connections carry bodies and the requests of
   * many clients. So it has no {@link RequestGate}, and limits each client's requests instead.
   */
  readonly routes?: readonly PageRoute[] | undefined;
  /** A route whose URLs are secrets, and which may read a POST's body also behind a {@link RequestGate}. It must close each connection. */
  readonly hooks?: PageRoute | undefined;
}

/** Requests to a server with routes. Over HTTP/2, each phone of a class asks for dozens of files at once. */
const REQUEST_LIMITS = {
  atOncePerSource: 1_536,
  atOnce: 3_072,
  aSecondPerSource: 3_000,
  aSecond: 6_000,
};

/** The local proxy's connections, one for each running request. They exceed {@link REQUEST_LIMITS}, which single out the busiest client. */
const PROXY_LIMITS = {
  atOncePerSource: 4_096,
  atOnce: 4_096,
  aSecondPerSource: 12_000,
  aSecond: 12_000,
};

/** Longer than Caddy keeps an idle connection. Otherwise it could send an upload on one that is being closed. */
const PROXY_IDLE_MS = 130_000;

/**
 * An asset's name has the hash of its content. In a first load the page, its worker and the service worker request many of the same
 * files, and each revalidation would cost a round trip.
 */
const ASSET_CACHING = 'max-age=600';

/** Pings are not answered: browsers send none, and the answers would queue up outside the flow control. */
const SOCKET_OPTIONS: ServerOptions & { readonly closeTimeout: number } = {
  noServer: true,
  autoPong: false,
  clientTracking: false,
  closeTimeout: CLOSE_MS,
  maxPayload: PIPE_MESSAGE_BYTES_MAX,
};

export class PageServer {
  readonly #options: PageServerOptions;
  readonly #listener: TcpListener;
  readonly #http = createServer((request, response) => {
    this.#answer(request, response).catch(() => response.destroy());
  });
  readonly #webSockets = new WebSocketServer(SOCKET_OPTIONS);
  /** Limits HTTP connections. After a WebSocket upgrade, the limits of `options.owner` apply instead. */
  readonly #limiter = new ConnectionLimiter(() => performance.now(), PAGE_CONNECTION_LIMITS);
  readonly #proxyLimiter = new ConnectionLimiter(() => performance.now(), PROXY_LIMITS);
  readonly #requestLimiter = new ConnectionLimiter(() => performance.now(), REQUEST_LIMITS);
  readonly #slots = new Map<Socket, LimiterSlot>();
  readonly #sockets = new Set<Socket>();
  readonly #reads = TokenBucket.perSecond(PAGE_READS_PER_SECOND, performance.now());

  constructor(options: PageServerOptions) {
    this.#options = options;
    this.#listener = new TcpListener((socket) => this.#admit(socket), options.owner);
    this.#http.on('upgrade', (request, _socket, head) => this.#upgrade(request, head));
    if (options.routes === undefined) return;
    this.#http.timeout = PROXY_IDLE_MS;
    this.#http.keepAliveTimeout = PROXY_IDLE_MS;
  }

  /** Resolves with the port. */
  listen(): Promise<Result<number, NodeJS.ErrnoException>> {
    return this.#listener.listen(this.#options.at);
  }

  /** Also closes the channels that are open. */
  close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    return this.#listener.close();
  }

  #admit(socket: Socket): void {
    const { remoteAddress = '' } = socket;
    const hasRoutes = this.#options.routes !== undefined;
    const limiter = hasRoutes && isLocalProxy(remoteAddress) ? this.#proxyLimiter : this.#limiter;
    const slot = limiter.enter(remoteAddress, () => socket.destroy());
    if (slot === null) {
      socket.destroy();
      return;
    }
    this.#sockets.add(socket);
    this.#slots.set(socket, slot);
    socket.on('error', () => undefined);
    socket.once('close', () => {
      this.#sockets.delete(socket);
      this.#releaseSlot(socket);
    });
    const stream = hasRoutes ? socket : new RequestGate(socket, () => this.#delayOfRead());
    this.#http.emit('connection', stream);
  }

  #delayOfRead(): number {
    const missingTokens = 1 - this.#reads.left(performance.now());
    this.#reads.take(1);
    return (missingTokens / PAGE_READS_PER_SECOND) * 1_000;
  }

  #releaseSlot(socket: Socket): void {
    this.#slots.get(socket)?.release();
    this.#slots.delete(socket);
  }

  #originOf(request: IncomingMessage): string | null {
    const { headers } = request;
    const socket = gateOf(request)?.socket ?? request.socket;
    const { at, publicOrigin, routes } = this.#options;
    // A proxy may send any `Host`. DNS rebinding gains nothing: the routes are open to all sites, and `/peer` checks `Origin`.
    if (routes !== undefined && publicOrigin !== null) return publicOrigin;
    // The `Host` header usually equals the socket's local address. Checking that first avoids listing the network interfaces.
    const likelyHosts = [socket.localAddress ?? '', at.host.toLowerCase()];
    return (
      originOf(headers.host, { hosts: likelyHosts, publicOrigin }) ??
      originOf(headers.host, { hosts: machineHosts(), publicOrigin })
    );
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { headers, method, url = '' } = request;
    // A response without a socket belongs to a pipelined request. Browsers and proxies don't pipeline, so drop the connection.
    if (response.socket === null) return void request.socket.destroy();
    const origin = this.#originOf(request);
    const [path = ''] = url.split('?');
    const load = this.#options.files.get(path);
    if (this.#answerByRoute(request, response)) return;
    if (origin === null) return refuse(response, 421);
    if (method !== 'GET' && method !== 'HEAD') return refuse(response, 405);
    if ('transfer-encoding' in headers || Number(headers['content-length']) > 0)
      return refuse(response, 413);
    // Invite and pairing links have the paths of the static site. The redirect keeps the fragment, which is the link.
    if (path === `/${INVITATION_PAGE}` || path === '/app/')
      return void response.writeHead(302, { location: '/' }).end();
    const fragment = withRestoredFragment(url)?.split('#')[1];
    if (fragment !== undefined)
      return void response.writeHead(302, { location: `/#${fragment}` }).end();
    if (load === undefined) return void response.writeHead(404).end();
    const { encoded, etag, inlineScripts, plain, type } = await load();
    const common = {
      ...securityHeaders(this.#options.publicOrigin ?? origin, inlineScripts),
      'cache-control': path.startsWith('/assets/') ? ASSET_CACHING : 'no-cache',
      vary: 'accept-encoding',
      etag,
    };
    if (headers['if-none-match'] === etag) return void response.writeHead(304, common).end();
    const accepted = (headers['accept-encoding'] ?? '').split(/\W+/);
    const encoding = ENCODINGS.find((name) => accepted.includes(name));
    const body = encoding === undefined ? plain : await encoded[encoding]();
    response.writeHead(200, {
      ...common,
      ...(encoding && { 'content-encoding': encoding }),
      'content-length': body.length,
      'content-type': type,
    });
    response.end(body);
  }

  /** True if a route has taken the request, or the client's limit has refused it. */
  #answerByRoute(request: IncomingMessage, response: ServerResponse): boolean {
    const { hooks, routes } = this.#options;
    const gate = gateOf(request);
    const client = this.#clientOf(request, gate?.socket ?? request.socket);
    const takes = (route?: PageRoute): boolean =>
      route?.answer?.(request, response, client) === true;
    if (routes === undefined) {
      const isTaken = takes(hooks);
      if (request.readableFlowing === true) gate?.passBody();
      return isTaken;
    }
    const slot = this.#requestLimiter.enter(client, () => response.destroy());
    if (slot === null) {
      refuse(response, 429);
      return true;
    }
    response.once('close', () => slot.release());
    return takes(hooks) || (this.#originOf(request) !== null && routes.some(takes));
  }

  #clientOf({ headers }: IncomingMessage, { remoteAddress = '' }: Socket): string {
    return this.#options.routes === undefined
      ? remoteAddress
      : clientOf(remoteAddress, headers['x-forwarded-for']);
  }

  /** Browsers let any site open a WebSocket to any address, and name that site in `Origin`. */
  #upgrade(request: IncomingMessage, head: Buffer): void {
    const { headers, url } = request;
    const socket = gateOf(request)?.release() ?? request.socket.setTimeout(0);
    const { owner, publicOrigin, routes = [] } = this.#options;
    const ownOrigin = this.#originOf(request);
    const client = this.#clientOf(request, socket);
    const takes = (route: PageRoute): boolean =>
      route.upgrade?.(request, socket, head, client) === true;
    if (ownOrigin !== null && routes.some(takes)) return this.#releaseSlot(socket);
    const isOwnPage =
      ownOrigin !== null && (headers.origin === ownOrigin || headers.origin === publicOrigin);
    const slot =
      isOwnPage && url === PEER_SOCKET_PATH ? owner.enter(client, () => socket.destroy()) : null;
    if (slot === null) {
      socket.destroy();
      return;
    }
    this.#releaseSlot(socket);
    socket.once('close', () => slot.release(socket.bytesRead));
    const address = remoteAddressOf(socket);
    this.#webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      void this.#secure(webSocket, address, slot);
    });
  }

  async #secure(webSocket: WebSocket, address: string, slot: LimiterSlot): Promise<void> {
    const secured = await securePipe(webSocketPipe(webSocket), 'responder');
    if (!secured.ok) return;
    const route = () => ({ kind: 'direct' }) as const;
    this.#options.owner.accepted({ ...secured.value, address, route }, slot);
  }
}

function gateOf({ socket }: IncomingMessage): RequestGate | null {
  return socket instanceof RequestGate ? socket : null;
}

function refuse(response: ServerResponse, status: number): void {
  response.writeHead(status, { connection: 'close' }).end();
}
