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
  return async (pushes: readonly SealedPush[]): Promise<PushReply> => {
    const body = new TextEncoder().encode(JSON.stringify(pushes));
    // The request then outlives a page that is closed right after sending.
    const keepalive = keepaliveBytes + body.length <= KEEPALIVE_BYTES_MAX;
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
  };
}

/** The reply if the request fails. The forwarder's own HTTP status is not passed on, because it says nothing about any subscription. */
function unreachable(pushes: readonly SealedPush[]): PushReply {
  return { statuses: pushes.map(() => 'unreachable'), serverTime: null };
}
