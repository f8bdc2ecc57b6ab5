/** The SQLite log store with its server in the test's thread, which saves the start of a worker. */
import { type WorkerPort, workers } from '#platform/workers';
import type { LogStoreOpener } from '../log-store.ts';
import { openSqliteLogStore } from '../sqlite-log-store.ts';
import type { StorageReply, StorageRequest } from '../storage-messages.ts';
import { serveStorage } from '../storage-server.ts';
import { vi } from 'vitest';

export const openLocalStore: LogStoreOpener = (options) => {
  vi.spyOn(workers, 'startStorage').mockImplementationOnce(async (folder, tail) => {
    const [requests, replies] = [pipe<StorageRequest>(), pipe<StorageReply>()];
    const closed = new Promise<void>((resolve) => {
      const close = (): void => void setImmediate(resolve);
      serveStorage({ post: replies.post, listen: requests.listen, close }, folder, tail);
    });
    return { post: requests.post, listen: replies.listen, closed, terminate: () => undefined };
  });
  return openSqliteLogStore(options);
};

function pipe<Message>(): WorkerPort<Message, Message> {
  let listener: ((message: Message) => void) | undefined;
  return {
    post: (message) => void setImmediate((copy) => listener?.(copy), structuredClone(message)),
    listen: (next) => void (listener = next),
  };
}
