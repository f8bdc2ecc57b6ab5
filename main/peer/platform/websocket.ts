/** A WebSocket client for text messages, imported as `#platform/websocket`. */

export interface WebSocketOptions {
  /**
   * SSRF guard: connect only to a `wss://` URL whose host resolves to public addresses only. A platform that can't see the resolved
   * addresses relies on the certificate check.
   */
  readonly isPublicOnly: boolean;
  /** A larger message ends the connection. */
  readonly messageBytesMax: number;
  /** The `Origin` header. A browser always sends its page's. */
  readonly origin?: string;
}

/** `forbidden`: the SSRF guard refused, and no connection was attempted. */
export type WebSocketEnd = 'forbidden' | 'lost';

/** Never called during `connect`, nor after `close` or `ended`. */
export interface WebSocketListener {
  readonly opened: () => void;
  /** A binary message ends the connection instead. */
  readonly message: (text: string) => void;
  readonly ended: (cause: WebSocketEnd) => void;
}

export interface WebSocketClient {
  /** Ignored unless the connection is open. */
  readonly send: (text: string) => void;
  readonly close: () => void;
}

export interface WebSockets {
  /** Whether the platform detects and closes a connection that has died silently. A browser doesn't, because it can't send pings. */
  readonly hasKeepalive: boolean;
  /** Reports that the network has changed or returned, until the returned function is called. In a browser the page does that. */
  readonly watchNetwork?: (listener: () => void) => () => void;
  /** Never throws, and follows no redirect. */
  readonly connect: (
    url: string,
    options: WebSocketOptions,
    listener: WebSocketListener,
  ) => WebSocketClient;
}

export declare const webSockets: WebSockets;
