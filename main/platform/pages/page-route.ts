/** A service that shares the page server's port, such as a club server's relay. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';

/**
 * Each method returns false, and touches nothing, if the request is not the route's. `client` is the IP address that limits count: the
 * socket's, or the one that a proxy on loopback has forwarded. Of an IPv6 address it is the /64 prefix.
 */
export interface PageRoute {
  readonly answer?: (request: IncomingMessage, response: ServerResponse, client: string) => boolean;
  /** A route that returns true owns the socket, and limits such connections itself. */
  readonly upgrade?: (
    request: IncomingMessage,
    socket: Duplex,
    head: Buffer,
    client: string,
  ) => boolean;
}
