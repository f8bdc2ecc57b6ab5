/** The Nostr relay: admits the connections that present the pass, forwards new events to them, and bounds their memory. */
import { type IncomingMessage, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { RELAY_PATH } from '../../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import type { NostrEvent } from '../../peer/mailbox/nostr/event.ts';
import { ConnectionLimiter, sourceNameOf } from '../../peer/network/connection-limiter.ts';
import {
  EVENTS_PER_SOURCE,
  FRAME_BYTES_MAX,
  FRAME_PIECES,
  HELD_BYTES_MAX,
  PING_INTERVAL_MS,
  RELAY_CONNECTIONS,
} from './limits.ts';
import { isPass } from './pass.ts';
import { RelayClient } from './relay-client.ts';
import type { StoreThread } from './store-thread.ts';

export class Relay {
  readonly #thread: StoreThread;
  readonly #pass: string | null;
  readonly #clients = new Set<RelayClient>();
  readonly #limiter = new ConnectionLimiter(() => performance.now(), RELAY_CONNECTIONS);
  readonly #events = new KeyedTokenBuckets<string>(EVENTS_PER_SOURCE);
  readonly #webSockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: FRAME_BYTES_MAX,
    ...FRAME_PIECES,
  });
  readonly #pings = setInterval(() => {
    for (const client of this.#clients) client.ping();
  }, PING_INTERVAL_MS);

  constructor(thread: StoreThread, pass: string | null) {
    this.#thread = thread;
    this.#pass = pass;
  }

  /** Tells a client whose WebSocket has failed whether its pass or the upgrade is at fault. A browser sees that only over plain HTTP. */
  answer({ url = '' }: IncomingMessage, response: ServerResponse): boolean {
    if (!url.startsWith(RELAY_PATH)) return false;
    const headers = { 'access-control-allow-origin': '*', 'cache-control': 'no-store' };
    response.writeHead(this.#admits(url) ? 426 : 403, { ...headers, connection: 'close' }).end();
    return true;
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, address: string): boolean {
    const { url = '' } = request;
    if (this.#pass !== null && !url.startsWith(RELAY_PATH)) return false;
    if (!this.#admits(url)) return refuse(socket, 403);
    const slot = this.#limiter.enter(address, () => socket.destroy());
    if (slot === null) return refuse(socket, 429);
    socket.once('close', () => slot.release());
    const source = sourceNameOf(address);
    this.#webSockets.handleUpgrade(request, socket, head, (opened) => this.#accept(opened, source));
    return true;
  }

  close(): void {
    clearInterval(this.#pings);
    this.#webSockets.close();
    for (const client of this.#clients) client.close();
  }

  #admits(url: string): boolean {
    const [presented = ''] = url.slice(RELAY_PATH.length).split(/[/?]/);
    return this.#pass === null || isPass(presented, this.#pass);
  }

  #accept(socket: WebSocket, source: string): void {
    const client: RelayClient = new RelayClient(socket, {
      thread: this.#thread,
      tryTakeEvent: () => this.#events.tryTake(source, 1, performance.now()),
      onAccepted: (event) => this.#forward(event),
      onSubscribed: () => void this.#shedLoad(),
      onClosed: () => void this.#clients.delete(client),
    });
    this.#clients.add(client);
  }

  #forward(event: NostrEvent): void {
    const json = JSON.stringify(event);
    let held = this.#shedLoad();
    for (const client of this.#clients) {
      held -= client.heldBytes;
      client.forward(event, json);
      held += client.heldBytes;
      if (held > HELD_BYTES_MAX) held = this.#shedLoad();
    }
  }

  /** Disconnects the largest holders of memory until the rest fit. Returns what those hold. */
  #shedLoad(): number {
    for (;;) {
      const clients = [...this.#clients];
      const held = clients.reduce((sum, { heldBytes }) => sum + heldBytes, 0);
      if (held <= HELD_BYTES_MAX) return held;
      this.#thread.warn('relay-overloaded');
      clients.reduce((a, b) => (b.heldBytes > a.heldBytes ? b : a)).close();
    }
  }
}

function refuse(socket: Duplex, status: number): true {
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`;
  socket.on('error', () => undefined).end(head, () => socket.destroy());
  return true;
}
