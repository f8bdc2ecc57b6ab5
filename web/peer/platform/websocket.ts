/** Implements `WebSockets` with the browser's WebSocket. A page cannot resolve names, so its SSRF guard judges the URL alone. */
import type { WebSocketEnd, WebSockets } from '../../../main/peer/platform/websocket.ts';
import { isPublicName } from '../../../main/util/public-name.ts';
import { runtime } from './runtime.ts';

/** Whether the URL uses TLS and a public-looking host name. A browser can't see the resolved IP, so only TLS blocks a private one. */
export function looksPublic(text: string, secureProtocol: string): boolean {
  try {
    const { hostname, protocol } = new URL(text);
    return protocol === secureProtocol && isPublicName(hostname);
  } catch {
    return false;
  }
}

function open(url: string): WebSocket | null {
  try {
    return new WebSocket(url);
  } catch {
    // A malformed URL, or `ws://` from an https page.
    return null;
  }
}

export const webSockets: WebSockets = {
  hasKeepalive: false,
  connect(url, { isPublicOnly, messageBytesMax }, listener) {
    const isForbidden = isPublicOnly && !looksPublic(url, 'wss:');
    const socket = isForbidden ? null : open(url);
    const lifetime = new AbortController();
    const { signal } = lifetime;
    const close = (): void => {
      lifetime.abort();
      socket?.close();
    };
    const end = (cause: WebSocketEnd): void => {
      if (signal.aborted) return;
      close();
      listener.ended(cause);
    };
    const receive = ({ data }: MessageEvent<unknown>): void => {
      if (typeof data === 'string' && runtime.utf8Length(data) <= messageBytesMax) {
        listener.message(data);
      } else end('lost');
    };
    if (socket === null) runtime.setImmediate(() => end(isForbidden ? 'forbidden' : 'lost'));
    socket?.addEventListener('open', () => listener.opened(), { signal });
    socket?.addEventListener('message', receive, { signal });
    // A socket that the page's CSP blocks, as to a club's former server, may get no `close`.
    for (const type of ['close', 'error'])
      socket?.addEventListener(type, () => end('lost'), { signal });
    return {
      send(text) {
        if (socket?.readyState === WebSocket.OPEN) socket.send(text);
      },
      close,
    };
  },
};
