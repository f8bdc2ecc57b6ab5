/** Posts a push. Another member has named the endpoint, so only the known push services are contacted. */
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { request as httpRequest, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { PAYLOAD_BYTES_MAX } from '../../../shared/push/notification.ts';
import { isPublicIpAddress } from '../../link-preview/ssrf-guard.ts';
import type { PushOutcome, PushRequest } from '../../peer/platform/push.ts';
import { pinnedLookup } from '../websocket.ts';
import { encryptPush, vapidAuthorization } from './encryption.ts';

/** Those of Chrome and its relatives, Firefox, Safari and Edge. */
const PUSH_SERVICES =
  /^https:\/\/(?:fcm\.googleapis\.com|updates\.push\.services\.mozilla\.com|[a-z0-9-]+\.push\.apple\.com|[a-z0-9-]+\.notify\.windows\.com)$/;
/** How long a push service keeps a push for a phone that is offline. */
const TTL_SECONDS = 86_400;
const TIMEOUT_MS = 15_000;

/**
 * `setting` is `LOCKSTEP_PUSH`: empty for the known services, or else the only origins to contact, separated by commas.
 * So `off`, like any malformed value, allows none.
 */
export function verdictOn(endpoint: URL, setting: string): 'known' | 'own' | 'forbidden' {
  if (!/^https?:$/.test(endpoint.protocol) || endpoint.username + endpoint.password !== '')
    return 'forbidden';
  if (setting === '') return PUSH_SERVICES.test(endpoint.origin) ? 'known' : 'forbidden';
  return setting.split(',').some((own) => own.trim() === endpoint.origin) ? 'own' : 'forbidden';
}

export async function postPush(
  request: PushRequest,
  setting: string,
  resolve: (host: string) => Promise<LookupAddress[]> = (host) => lookup(host, { all: true }),
): Promise<PushOutcome> {
  const prepared = prepare(request);
  if (prepared === null) return 'forbidden';
  const { body, headers, url } = prepared;
  const verdict = verdictOn(url, setting);
  if (verdict === 'forbidden') return verdict;
  if (verdict === 'own') return post(url, { headers }, body);
  const addresses = await resolve(url.hostname).catch(() => []);
  // Not `forbidden`: a captive portal answers with a private address for a while.
  if (addresses.length === 0 || !addresses.every(({ address }) => isPublicIpAddress(address)))
    return 'failed';
  return post(url, { headers, lookup: pinnedLookup(addresses) }, body);
}

/** Null if an address or a key is invalid, or the payload too long. */
function prepare({ page, payload, target, topic }: PushRequest) {
  if (payload.length > PAYLOAD_BYTES_MAX) return null;
  try {
    const url = new URL(target.endpoint);
    const headers = {
      authorization: vapidAuthorization(target.vapidKey, url.origin, new URL(page).origin),
      'content-encoding': 'aes128gcm',
      'content-type': 'application/octet-stream',
      topic,
      ttl: TTL_SECONDS,
      urgency: 'high',
    };
    return { url, headers, body: encryptPush(target, payload) };
  } catch {
    return null;
  }
}

function post(url: URL, options: RequestOptions, body: Buffer): Promise<PushOutcome> {
  const request = url.protocol === 'https:' ? httpsRequest : httpRequest;
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  return new Promise((resolve) => {
    request(url, { ...options, method: 'POST', agent: false, signal }, (response) => {
      const status = response.statusCode ?? 0;
      if (status === 404 || status === 410) resolve('gone');
      else resolve(status >= 200 && status < 300 ? 'sent' : 'failed');
      response.destroy();
    })
      // A push under way must not keep a peer from quitting.
      .on('socket', (socket) => socket.unref())
      .on('error', () => resolve('failed'))
      .end(body);
  });
}
