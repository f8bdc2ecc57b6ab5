/** A WebSocket as a `MessagePipe`, in a browser and on Node. */
import type { MessagePipe } from '../noise/message-pipe.ts';
import { NOISE_WINDOW_BYTES } from '../noise/noise-stream.ts';

/** The path of the page server's WebSocket, the same for all groups. */
export const PEER_SOCKET_PATH = '/peer';

/** Limit of the send buffer. Only a misbehaving peer, which grants flow-control credit for bytes it has not read, can reach it. */
const UNSENT_BYTES_MAX = 4 * NOISE_WINDOW_BYTES;

/** What the browser's WebSocket and that of the package `ws` have in common. */
export interface BinaryWebSocket {
  binaryType: string;
  readonly bufferedAmount: number;
  addEventListener(type: 'open' | 'close' | 'error', listener: () => void): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  send(message: Uint8Array<ArrayBuffer>): void;
  close(): void;
  /** Closes without the closing handshake; browsers don't have it. */
  terminate?(): void;
}

/** `socket` is open. A text message closes it. */
export function webSocketPipe(socket: BinaryWebSocket): MessagePipe {
  let isOpen = true;
  const close = ({ flush }: { readonly flush: boolean }): void => {
    isOpen = false;
    if (flush || socket.terminate === undefined) socket.close();
    else socket.terminate();
  };
  socket.binaryType = 'arraybuffer';
  return {
    listen({ closed, message }) {
      socket.addEventListener('message', ({ data }) => {
        if (typeof data === 'string') close({ flush: false });
        else if (isOpen) message(new Uint8Array(data as ArrayBuffer));
      });
      // Errors need no handling, because `close` follows. But `ws` throws if its `error` event has no listener.
      socket.addEventListener('error', () => undefined);
      socket.addEventListener('close', () => {
        isOpen = false;
        closed();
      });
    },
    send(message) {
      if (socket.bufferedAmount > UNSENT_BYTES_MAX) close({ flush: false });
      if (isOpen) socket.send(message as Uint8Array<ArrayBuffer>);
    },
    close,
  };
}
