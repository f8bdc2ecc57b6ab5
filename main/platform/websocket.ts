/** `WebSockets` on the `ws` package, which is loaded by the first connection. */
import { once } from 'node:events';
import type { WebSocket } from 'ws';
import { trackConnectError } from './connect-attempts.ts';
import { watchNetwork } from './network/network-watch.ts';
import { routeTo, USER_AGENT } from './route.ts';
import { type Trust, withSystemAuthorities } from './system-authorities.ts';
import type {
  WebSocketClient,
  WebSocketEnd,
  WebSocketListener,
  WebSocketOptions,
  WebSockets,
} from '../peer/platform/websocket.ts';

/** A connection that was silent for this long is pinged: that keeps its NAT mapping, and detects a dead one. */
const KEEPALIVE_MS = 100_000;
/** Ends the connection to a server that does not read, for example while it floods pings. */
const UNSENT_BYTES_MAX = 4 * 1024 * 1024;
/** How long a closing connection may take to send what is left. */
const CLOSE_MS = 1_000;

export const webSockets: WebSockets = {
  hasKeepalive: true,
  watchNetwork: (listener) => watchNetwork(listener, { reportsReturn: true }),
  connect: (url, options, listener) => new NodeWebSocket(url, options, listener),
};

class NodeWebSocket implements WebSocketClient {
  readonly #listener: WebSocketListener;
  #socket: WebSocket | null = null;
  #keepalive: NodeJS.Timeout | undefined;
  #isPinged = false;
  readonly #closed = new AbortController();

  constructor(url: string, options: WebSocketOptions, listener: WebSocketListener) {
    this.#listener = listener;
    withSystemAuthorities((trust) => this.#connect(url, options, trust)).catch((error: unknown) => {
      trackConnectError(error);
      this.#end('lost');
    });
  }

  get #isClosed(): boolean {
    return this.#closed.signal.aborted;
  }

  send(text: string): void {
    const socket = this.#socket;
    if (socket === null || socket.readyState !== socket.OPEN) return;
    socket.send(text);
    this.#checkUnsent(socket);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#closed.abort();
    clearTimeout(this.#keepalive);
    const socket = this.#socket;
    if (socket === null) return;
    socket.close(1000);
    setTimeout(() => socket.terminate(), CLOSE_MS).unref();
  }

  async #connect(
    text: string,
    { isPublicOnly, messageBytesMax, origin }: WebSocketOptions,
    trust: Trust,
  ): Promise<void> {
    const { WebSocket: Client } = await import('ws');
    const url = new URL(text);
    const route = await routeTo(url, 'wss:', { isPublicOnly, signal: this.#closed.signal });
    if (route === null) this.#end('forbidden');
    if (route === null || this.#isClosed) return;
    const socket = new Client(url, {
      origin,
      headers: USER_AGENT,
      maxPayload: messageBytesMax,
      followRedirects: false,
      perMessageDeflate: false,
      // One message per turn of the event loop: TCP then slows a flooding server down.
      allowSynchronousEvents: false,
      ...route,
      ...trust,
    });
    this.#socket = socket;
    socket.on('open', () => {
      for (const event of ['error', 'close']) socket.on(event, () => this.#end('lost'));
      this.#keepalive = setTimeout(() => this.#ping(socket), KEEPALIVE_MS).unref();
      this.#listener.opened();
    });
    socket.on('message', (data: Buffer, isBinary) => {
      this.#onActivity(socket);
      if (isBinary) this.#end('lost');
      if (!this.#isClosed) this.#listener.message(data.toString());
    });
    for (const event of ['ping', 'pong']) socket.on(event, () => this.#onActivity(socket));
    // Until it opens, every failure is an `error` event, which rejects this.
    await once(
      socket.on('error', () => undefined),
      'open',
    );
  }

  #onActivity(socket: WebSocket): void {
    if (this.#isClosed) return;
    this.#isPinged = false;
    this.#keepalive?.refresh();
    this.#checkUnsent(socket);
  }

  #ping(socket: WebSocket): void {
    if (this.#isPinged) {
      this.#end('lost');
      return;
    }
    this.#isPinged = true;
    socket.ping();
    this.#keepalive?.refresh();
  }

  #checkUnsent(socket: WebSocket): void {
    if (socket.bufferedAmount > UNSENT_BYTES_MAX) this.#end('lost');
  }

  #end(cause: WebSocketEnd): void {
    if (this.#isClosed) return;
    this.#closed.abort();
    clearTimeout(this.#keepalive);
    this.#socket?.terminate();
    this.#listener.ended(cause);
  }
}
