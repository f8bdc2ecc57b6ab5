/** The Nostr relay: admits the connections that present the pass, forwards new events to them, and bounds their memory. */
import { type IncomingMessage, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import { RELAY_PATH, SENDS_PASS_QUERY } from '../../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import type { NostrEvent } from '../../peer/mailbox/nostr/event.ts';
import { ConnectionLimiter, sourceNameOf } from '../../peer/network/connection-limiter.ts';
import { forwardedAddressOf } from '../../platform/pages/client-address.ts';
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

interface ClientInfo {
  readonly source: string;
  /** Uploads from `source` need no pass while this client is connected. */
  readonly vouchesForSource: boolean;
}

export class Relay {
  readonly #thread: StoreThread;
  readonly #pass: string | null;
  readonly #isProxied: boolean;
  readonly #clients = new Map<RelayClient, ClientInfo>();
  readonly #limiter = new ConnectionLimiter(() => performance.now(), RELAY_CONNECTIONS);
  readonly #events = new KeyedTokenBuckets<string>(EVENTS_PER_SOURCE);
  readonly #webSockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: FRAME_BYTES_MAX,
    ...FRAME_PIECES,
  });
  readonly #pings = setInterval(() => {
    for (const client of this.#clients.keys()) client.ping();
  }, PING_INTERVAL_MS);

  constructor(thread: StoreThread, pass: string | null, isProxied: boolean) {
    this.#thread = thread;
    this.#pass = pass;
    this.#isProxied = isProxied;
  }

  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer, address: string): boolean {
    const { url = '' } = request;
    if (this.#pass !== null) {
      if (!url.startsWith(RELAY_PATH)) return false;
      const [presented = ''] = url.slice(RELAY_PATH.length).split(/[/?]/);
      if (!isPass(presented, this.#pass)) return refuse(socket, 403);
    }
    const slot = this.#limiter.enter(address, () => socket.destroy());
    if (slot === null) return refuse(socket, 429);
    socket.once('close', () => slot.release());
    const vouchesForSource = !url.endsWith(SENDS_PASS_QUERY) && this.#checkAddress(request);
    const info = { source: sourceNameOf(address), vouchesForSource };
    this.#webSockets.handleUpgrade(request, socket, head, (opened) => this.#accept(opened, info));
    return true;
  }

  /** Whether an app whose uploads lack the pass is connected from this address. */
  hasOlderAppAt(address: string): boolean {
    const wanted = sourceNameOf(address);
    return [...this.#clients.values()].some(
      ({ source, vouchesForSource }) => vouchesForSource && source === wanted,
    );
  }

  close(): void {
    clearInterval(this.#pings);
    this.#webSockets.close();
    for (const client of this.#clients.keys()) client.close();
  }

  /** False, with a warning, if only the proxy's address is known, which every stranger shares. */
  #checkAddress({ headers, socket }: IncomingMessage): boolean {
    const forwarded = forwardedAddressOf(socket.remoteAddress ?? '', headers['x-forwarded-for']);
    if (!this.#isProxied || forwarded !== null) return true;
    this.#thread.warn(
      'client-address-unknown',
      'older apps can upload only through a proxy on loopback that sets X-Forwarded-For',
    );
    return false;
  }

  #accept(socket: WebSocket, info: ClientInfo): void {
    const client: RelayClient = new RelayClient(socket, {
      thread: this.#thread,
      tryTakeEvent: () => this.#events.tryTake(info.source, 1, performance.now()),
      onAccepted: (event) => this.#forward(event),
      onSubscribed: () => void this.#shedLoad(),
      onClosed: () => void this.#clients.delete(client),
    });
    this.#clients.set(client, info);
  }

  #forward(event: NostrEvent): void {
    const json = JSON.stringify(event);
    let held = this.#shedLoad();
    for (const client of this.#clients.keys()) {
      held -= client.heldBytes;
      client.forward(event, json);
      held += client.heldBytes;
      if (held > HELD_BYTES_MAX) held = this.#shedLoad();
    }
  }

  /** Disconnects the largest holders of memory until the rest fit. Returns what those hold. */
  #shedLoad(): number {
    for (;;) {
      const clients = [...this.#clients.keys()];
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
