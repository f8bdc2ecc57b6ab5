/** Dials a page server from a test, with the headers that a browser sends. */
import { WebSocket } from 'ws';
import { type Address, formatAddress } from '../../../util/addresses.ts';
import { PEER_SOCKET_PATH } from '../../../peer/network/pages/websocket-pipe.ts';
import { WebSocketTransport } from '../../../peer/network/pages/websocket-transport.ts';

/** The browser's transport on Node. `localAddress`: the address that it dials from. */
export function pageTransport(gateway: Address, localAddress?: string): WebSocketTransport {
  return new WebSocketTransport(gateway, (to) => {
    const host = formatAddress(to);
    return new WebSocket(`ws://${host}${PEER_SOCKET_PATH}`, {
      origin: `http://${host}`,
      localAddress,
    });
  });
}
