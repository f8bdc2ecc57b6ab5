/** A message pipe in memory, for tests of what runs over one. */
import type { MessagePipe, PipeListener } from '../message-pipe.ts';

/** Two pipes in memory. `alter` sees each message of the first on its way, and returns what arrives in its place. */
export function pipePair(
  alter: (message: Uint8Array) => Uint8Array[] = (message) => [message],
): readonly [MessagePipe, MessagePipe] {
  const listeners: PipeListener[] = [];
  const end = (own: number): MessagePipe => ({
    listen: (listener) => void (listeners[own] = listener),
    send(message) {
      for (const each of own === 0 ? alter(message) : [message]) {
        queueMicrotask(() => listeners[1 - own]?.message(each));
      }
    },
    close: () => queueMicrotask(() => listeners[1 - own]?.closed()),
  });
  return [end(0), end(1)];
}
