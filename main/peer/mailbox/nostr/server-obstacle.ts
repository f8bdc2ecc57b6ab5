/** Finds out why a WebSocket to a club server has failed. Browsers don't say, so it requests the relay's URL over plain HTTP. */
import { type HttpFailure, httpRequest } from '#platform/http';
import type { ServerObstacle } from '../../../../shared/status/mailbox.ts';
import { waitAtMost } from '../../../util/wait-at-most.ts';
import type { RelayEndpoint } from './relay-socket.ts';

const TIMEOUT_MS = 4_000;
/** Room for a proxy's error page. */
const RESPONSE_BYTES_MAX = 256 * 1024;

const FAILURES: Readonly<Record<HttpFailure, ServerObstacle>> = {
  certificate: 'certificate',
  forbidden: 'private-address',
  lost: 'no-answer',
  'no-name': 'no-name',
  redirect: 'other-site',
};

export async function findObstacle(
  { isPublicOnly, url }: Pick<RelayEndpoint, 'isPublicOnly' | 'url'>,
  abort: AbortController = new AbortController(),
): Promise<ServerObstacle> {
  let obstacle: ServerObstacle = 'no-answer';
  const asking = httpRequest({
    url: url.replace(/^ws/, 'http'),
    method: 'GET',
    headers: {},
    isPublicOnly,
    responseBytesMax: RESPONSE_BYTES_MAX,
    signal: abort.signal,
    onData: () => undefined,
  }).then(
    (answer) =>
      (obstacle = typeof answer === 'string' ? FAILURES[answer] : obstacleOf(answer.status)),
  );
  // A signal alone would not end a DNS lookup.
  await waitAtMost(asking, TIMEOUT_MS);
  abort.abort();
  return obstacle;
}

function obstacleOf(status: number): ServerObstacle {
  if (status === 426) return 'no-upgrade';
  if (status === 429) return 'no-answer';
  if (status === 401 || status === 403) return 'refused';
  return status >= 500 ? 'not-running' : 'other-site';
}
