/** The worker's push transport. The page makes the requests: see page/forwarding-transport.ts. */
import type { PushReply, PushTransport } from '../../../shared/push/transport.ts';
import type { WorkerMessage } from '../messages.ts';

export class PagePushes {
  readonly #post: (message: WorkerMessage) => void;
  readonly #waiting = new Map<number, (reply: PushReply) => void>();
  #lastId = 0;

  constructor(post: (message: WorkerMessage) => void) {
    this.#post = post;
  }

  readonly transport: PushTransport = (pushes) =>
    new Promise((resolve) => {
      this.#waiting.set(++this.#lastId, resolve);
      this.#post({ kind: 'push', id: this.#lastId, pushes });
    });

  receive(id: number, reply: PushReply): void {
    this.#waiting.get(id)?.(reply);
    this.#waiting.delete(id);
  }
}
