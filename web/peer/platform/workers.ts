/** `Workers` without further threads: only one worker can open the OPFS pool, so the storage and view servers run on its thread. */
import type { WorkerPort, Workers } from '../../../main/peer/platform/workers.ts';
import type { StorageReply, StorageRequest } from '../../../main/peer/storage/storage-messages.ts';
import { serveStorage } from '../../../main/peer/storage/storage-server.ts';
import { waitAtMost } from '../../../main/util/wait-at-most.ts';
import type { ViewReply, ViewRequest } from '../../../main/view/view-messages.ts';
import { serveViews } from '../../../main/view/view-server.ts';
import { files } from './files.ts';
import { runtime } from './runtime.ts';
import { mounted } from './storage/mount.ts';

/** One direction of a channel. Messages are not copied: neither end changes what it has posted or received. */
function pipe<Message>(): WorkerPort<Message, Message> {
  let listener: ((message: Message) => void) | null = null;
  const early: Message[] = [];
  const post = (message: Message): void => {
    if (listener === null) early.push(message);
    else runtime.setImmediate(() => listener?.(message));
  };
  return {
    post,
    listen(next) {
      listener = next;
      for (const message of early.splice(0)) post(message);
    },
  };
}

/** A peer that is reopened on a slow phone may start before its predecessor has closed the log. */
const LOCK_WAIT_MS = 3_000;
/** By folder: resolves when its newest storage server has closed. */
const closings = new Map<string, Promise<void>>();

export const workers: Workers = {
  async startStorage(folder, tail) {
    const { databases, tree } = mounted();
    await waitAtMost(closings.get(folder) ?? Promise.resolve(), LOCK_WAIT_MS);
    await databases.reserveFor(folder, [...tree.ids('database', folder)]);
    const requests = pipe<StorageRequest>();
    const replies = pipe<StorageReply>();
    const closed = new Promise<void>((resolve) => {
      // In a later task, so that the last replies arrive first.
      const close = (): void => runtime.setImmediate(resolve);
      serveStorage({ post: replies.post, listen: requests.listen, close }, folder, tail);
    });
    closings.set(folder, closed);
    return { post: requests.post, listen: replies.listen, closed, terminate: () => undefined };
  },
  startViews() {
    const requests = pipe<ViewRequest>();
    const replies = pipe<ViewReply>();
    // Verify lazily: a signature check takes milliseconds here, so a long history would keep the worker busy for minutes.
    serveViews({ post: replies.post, listen: requests.listen }, { verifiesLazily: true });
    return { post: requests.post, listen: replies.listen, terminate: () => Promise.resolve() };
  },
  absolutePath: (folder) => files.join('/', folder),
};
