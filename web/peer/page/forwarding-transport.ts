/** The browser peer's push transport: it sends push notifications through the forwarder (main/platform/web-push/forwarder.ts). */
import type {
  PushReply,
  PushStatus,
  PushTransport,
  SealedPush,
} from '../../../shared/push/transport.ts';

/** Request timeout. It exceeds the sum of the forwarder's own timeouts, for reading the request and for the push services. */
const TIMEOUT_MS = 26_000;
/** A browser fails a `keepalive` request if all those under way exceed 64 KiB together. */
const KEEPALIVE_BYTES_MAX = 64_000;

/** Without a schema library: this file is part of the page's first script. */
function isPushStatus(value: unknown): value is PushStatus {
  return Number.isInteger(value) || value === 'forbidden' || value === 'unreachable';
}

/** Share one transport across all groups: it tracks the browser's quota for `keepalive` requests. */
export function forwardingTransport(url: string): PushTransport {
  let keepaliveBytes = 0;

  async function post(pushes: readonly SealedPush[], keepalive: boolean): Promise<PushReply> {
    if (pushes.length === 0) return { statuses: [], serverTime: null };
    const body = bodyOf(pushes);
    if (keepalive) keepaliveBytes += body.length;
    try {
      const response = await fetch(url, {
        method: 'POST',
        // Needs no CORS preflight.
        headers: { 'content-type': 'text/plain' },
        body,
        keepalive,
        credentials: 'omit',
        referrerPolicy: 'no-referrer',
        redirect: 'error',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      const answer: unknown = await response.json();
      const statuses = Array.isArray(answer) && answer.every(isPushStatus) ? answer : [];
      if (!response.ok || statuses.length !== pushes.length) return unreachable(pushes);
      return { statuses, serverTime: Date.parse(response.headers.get('date') ?? '') || null };
    } catch {
      return unreachable(pushes);
    } finally {
      if (keepalive) keepaliveBytes -= body.length;
    }
  }

  // A `keepalive` request outlives a page that is closed right after sending, so it takes as many pushes as the quota allows. The others
  // leave at once too: the page may not live until the quota is free.
  return async (pushes) => {
    const fits = (count: number): boolean =>
      keepaliveBytes + bodyOf(pushes.slice(0, count)).length <= KEEPALIVE_BYTES_MAX;
    let count = 0;
    while (count < pushes.length && fits(count + 1)) count += 1;
    const [kept, rest] = await Promise.all([
      post(pushes.slice(0, count), true),
      post(pushes.slice(count), false),
    ]);
    return {
      statuses: [...kept.statuses, ...rest.statuses],
      serverTime: kept.serverTime ?? rest.serverTime,
    };
  };
}

function bodyOf(pushes: readonly SealedPush[]): Uint8Array<ArrayBuffer> {
  return new TextEncoder().encode(JSON.stringify(pushes));
}

/** The reply if the request fails. The forwarder's own HTTP status is not passed on, because it says nothing about any subscription. */
function unreachable(pushes: readonly SealedPush[]): PushReply {
  return { statuses: pushes.map(() => 'unreachable'), serverTime: null };
}
