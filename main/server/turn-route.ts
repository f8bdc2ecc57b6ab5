/** Hands out expiring credentials for the coturn beside the server, in the scheme of its `use-auth-secret`. */
import { createHmac } from 'node:crypto';
import {
  TURN_CREDENTIAL_MS,
  TURN_PATH,
  type TurnCredential,
} from '../../shared/mailbox/club-server.ts';
import { KeyedTokenBuckets } from '../../shared/util/token-bucket.ts';
import type { PageRoute } from '../platform/pages/page-route.ts';
import type { ServerState } from './server-state.ts';
import { isPass } from './stores/pass.ts';

/** Requests of one client, which may be a class behind one address. */
const CLIENT_RATE = { rate: 1, capacity: 60 };

/** A page on another site asks too. */
const HEADERS = { 'access-control-allow-origin': '*', 'cache-control': 'no-store' };

export function turnRoute(state: () => Pick<ServerState, 'pass' | 'turnSecret'>): PageRoute {
  const rates = new KeyedTokenBuckets<string>(CLIENT_RATE);
  return {
    answer({ method, url = '' }, response, client) {
      if (!url.startsWith(TURN_PATH)) return false;
      const { pass, turnSecret } = state();
      const refuse = (status: number): void =>
        void response.writeHead(status, { ...HEADERS, connection: 'close' }).end();
      // The pass comes first, so that a stranger who shares a member's address can't use up its rate.
      if (!isPass(url.slice(TURN_PATH.length), pass)) refuse(403);
      else if (method !== 'GET') refuse(405);
      else if (!rates.tryTake(client, 1, performance.now())) refuse(429);
      else if (turnSecret === undefined) response.writeHead(204, HEADERS).end();
      else
        response
          .writeHead(200, { ...HEADERS, 'content-type': 'application/json' })
          .end(JSON.stringify(turnCredentialOf(turnSecret, client, Date.now())));
      return true;
    },
  };
}

/** Coturn counts `user-quota` by the part after the colon. That is a pseudonym of the client's address, since user names travel in clear. */
export function turnCredentialOf(secret: string, client: string, now: number): TurnCredential {
  const user = createHmac('sha256', secret).update(client).digest('hex').slice(0, 16);
  const username = `${Math.floor((now + TURN_CREDENTIAL_MS) / 1_000)}:${user}`;
  return { username, credential: createHmac('sha1', secret).update(username).digest('base64') };
}
