/** The push forwarder on the page server's port. It takes no pass, since it stores nothing and reaches only push services. */
import { FORWARDER_PATH } from '../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../shared/util/token-bucket.ts';
import { ConnectionLimiter } from '../peer/network/connection-limiter.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';
import { answerPushRequest } from '../platform/web-push/forwarder-server.ts';
import type { PostPush } from '../platform/web-push/forwarder.ts';
import { postPush } from '../platform/web-push/transport.ts';

/** Requests of one client, which may be a class behind one address. */
const CLIENT_RATE = { rate: 10, capacity: 120 };
/** Bounds the memory, and the connections to push services. A further request displaces the busiest client's oldest. */
const RUNNING = {
  atOnce: 64,
  atOncePerSource: 32,
  aSecond: 500,
  aSecondPerSource: CLIENT_RATE.capacity,
};

export function forwarderRoute(): PageRoute {
  const rates = new KeyedTokenBuckets<string>(CLIENT_RATE);
  const limiter = new ConnectionLimiter(() => performance.now(), RUNNING);
  return {
    answer(request, response, client) {
      if (request.url !== FORWARDER_PATH) return false;
      const displaced = new AbortController();
      const displace = (): void => {
        displaced.abort();
        response.destroy();
      };
      // Unlike `fetch`, `postPush` honours `https_proxy`.
      const post: PostPush = async (push, timeout, setting) =>
        (await postPush(push, setting, AbortSignal.any([timeout, displaced.signal]))).status;
      const slot = rates.tryTake(client, 1, performance.now())
        ? limiter.enter(client, displace)
        : null;
      if (slot === null) response.writeHead(429, { connection: 'close' }).end('too many pushes\n');
      else
        void answerPushRequest(request, response, post)
          .catch(() => response.destroy())
          .finally(() => slot.release());
      return true;
    },
  };
}
