/** `WebSockets` on the browser's own. A page cannot see addresses, so the certificate check is its only SSRF guard. */
import type { WebSocketEnd, WebSockets } from '../../../main/peer/platform/websocket.ts';
import { runtime } from './runtime.ts';

function open(url: string): WebSocket | null {
  try {
    return new WebSocket(url);
  } catch {
    // A malformed URL, or `ws://` from an https page.
    return null;
  }
}

export const webSockets: WebSockets = {
  connect(url, { isPublicOnly, messageBytesMax }, listener) {
    const isForbidden = isPublicOnly && !url.startsWith('wss://');
    const socket = isForbidden ? null : open(url);
    const over = new AbortController();
    const { signal } = over;
    const close = (): void => {
      over.abort();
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
    socket?.addEventListener('close', () => end('lost'), { signal });
    return {
      send(text) {
        if (socket?.readyState === WebSocket.OPEN) socket.send(text);
      },
      close,
    };
  },
};
