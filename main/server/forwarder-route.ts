/** The push forwarder on the page server's port. It takes no pass, since it stores nothing and reaches only push services. */
import { FORWARDER_PATH } from '../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../shared/util/token-bucket.ts';
import { answerPushRequest } from '../../web/forwarder/node-server.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';

/** Requests of one client, which may be a class behind one address. */
const CLIENT_RATE = { rate: 10, capacity: 120 };
const AT_ONCE_PER_CLIENT = 32;
/** Bounds the memory, and the connections to push services. */
const AT_ONCE = 64;

export function forwarderRoute(): PageRoute {
  const rates = new KeyedTokenBuckets<string>(CLIENT_RATE);
  /** The client of each running request. */
  const running: string[] = [];
  const admits = (client: string): boolean =>
    running.length < AT_ONCE &&
    running.filter((other) => other === client).length < AT_ONCE_PER_CLIENT &&
    rates.tryTake(client, 1, performance.now());
  return {
    answer(request, response, client) {
      if (request.url !== FORWARDER_PATH) return false;
      if (admits(client)) {
        running.push(client);
        void answerPushRequest(request, response)
          .catch(() => response.destroy())
          .finally(() => running.splice(running.indexOf(client), 1));
      } else response.writeHead(429, { connection: 'close' }).end('too many pushes\n');
      return true;
    },
  };
}
