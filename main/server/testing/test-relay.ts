/** The test relay on a WebSocket server on loopback. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { RelayCore, type RelayFaults } from './relay-core.ts';

const MESSAGE_BYTES_MAX = 128 * 1024;

export interface TestRelayOptions extends RelayFaults {
  /** Defaults to loopback. */
  readonly host?: string;
  /** Defaults to a free port. */
  readonly port?: number;
}

export interface TestRelay extends Pick<RelayCore, 'counters' | 'events' | 'faults' | 'lose'> {
  readonly url: string;
  /** Cuts all connections and refuses new ones. It keeps its port and its events. */
  readonly disappear: () => void;
  readonly reappear: () => void;
  readonly close: () => Promise<void>;
}

export async function startTestRelay({
  host = '127.0.0.1',
  port = 0,
  ...faults
}: TestRelayOptions = {}): Promise<TestRelay> {
  const core = new RelayCore(faults);
  let isGone = false;
  const server = new WebSocketServer({
    host,
    port,
    maxPayload: MESSAGE_BYTES_MAX,
    verifyClient: () => !isGone,
  });
  server.on('connection', (socket) => {
    const client = core.accept((text) => socket.send(text));
    socket.on('message', (data: Buffer) => client.receive(data.toString()));
    socket.on('close', client.close);
    socket.on('error', client.close);
  });
  await once(server, 'listening');
  const disappear = (): void => {
    isGone = true;
    for (const socket of server.clients) socket.terminate();
  };
  return {
    url: `ws://${host}:${(server.address() as AddressInfo).port}`,
    events: core.events,
    counters: core.counters,
    faults: core.faults,
    lose: (isLost) => core.lose(isLost),
    disappear,
    reappear: () => {
      isGone = false;
    },
    close: () => {
      disappear();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}
