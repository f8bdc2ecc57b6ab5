/** A message pipe in memory, for tests of what runs over one. */
import type { MessagePipe, PipeListener } from '../message-pipe.ts';

/** Two connected in-memory pipes. `alter` intercepts each message that the first one sends, and returns what is delivered instead. */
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
