/** `Network` in a browser's worker: one WebSocket to the server of the page, and nothing else. */
import { bareHost } from '../../../main/util/addresses.ts';
import { PEER_SOCKET_PATH } from '../../../main/peer/network/pages/websocket-pipe.ts';
import { WebSocketTransport } from '../../../main/peer/network/pages/websocket-transport.ts';
import type { OpenTunnel } from '../../../main/peer/network/tunnel.ts';
import type { Network } from '../../../main/peer/platform/network.ts';
import { err } from '../../../shared/util/result.ts';

function newTransport(): WebSocketTransport {
  const { host, hostname, port, protocol } = location;
  const isSecure = protocol === 'https:';
  const server = { host: bareHost(hostname), port: Number(port) || (isSecure ? 443 : 80) };
  const url = `${isSecure ? 'wss' : 'ws'}://${host}${PEER_SOCKET_PATH}`;
  return new WebSocketTransport(server, () => new WebSocket(url));
}

/** The transport of the next peer that starts, if it has dialled ahead. */
let prepared: WebSocketTransport | null = null;

/** Connects to the page's server for a peer that is about to start. */
export function dialAhead(): void {
  (prepared ??= newTransport()).dialAhead();
}

function createTransport(): WebSocketTransport {
  const transport = prepared ?? newTransport();
  prepared = null;
  return transport;
}

/** Relayed connections use TLS, which a browser peer cannot run. It follows the leader through the peer that serves the page instead. */
const refuseTunnel: OpenTunnel = (carrier) => {
  let isDestroyed = false;
  const destroy = (): void => {
    if (isDestroyed) return;
    isDestroyed = true;
    carrier.destroyed(false);
    queueMicrotask(carrier.closed);
  };
  return { connect: destroy, accept: destroy, push: () => true, destroy };
};

export const network: Network = {
  createTransport,
  createTunnelOpener: () => refuseTunnel,
  machineHosts: () => [],
  machineNames: () => [],
  probePort: () => Promise.resolve('silent'),
  firewallCommand: () => null,
  nextFreePort: (_host, from) => Promise.resolve(from),
  openLocalDiscovery: () => {
    throw new Error('a browser has no local discovery');
  },
  requestInvite: () => Promise.resolve(err('unreachable')),
};
