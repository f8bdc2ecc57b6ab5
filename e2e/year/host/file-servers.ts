/** Stands in for `#platform/http`: Blossom servers in memory. */
import type { HttpOutcome, HttpRequest } from '../../../main/peer/platform/http.ts';
import { BLOB_KEPT_MS } from '../../../main/server/stores/limits.ts';
import { sleep } from '../../../main/util/clock.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';

const LATENCY_MS = 20;
const KEPT_MS = 14 * DAY_MS;

export const FILE_SERVERS = ['https://files0.test', 'https://files1.test'];
export const SERVER_ORIGIN = 'https://club.test';

export const downOrigins = new Set<string>();

/** The club server dials its own stores on loopback. */
export function publicUrlOf(url: string): string {
  return url.replace('://127.0.0.1:8601', SERVER_ORIGIN.replace('http', ''));
}

/** The club server's other routes by URL. Each returns its status code. */
export const routes = new Map<string, (body: string) => number>();

/** By URL. */
export const blobs = new Map<string, { readonly bytes: Uint8Array; readonly until: number }>();

export async function httpRequest(request: HttpRequest): Promise<HttpOutcome> {
  const { body, headers, method } = request;
  const url = publicUrlOf(request.url);
  await sleep(LATENCY_MS);
  if (downOrigins.has(new URL(url).origin)) return 'lost';
  const routed = routes.get(url)?.(new TextDecoder().decode(body));
  if (routed !== undefined) return { status: routed, date: Date.now(), body: new Uint8Array() };
  if (body !== undefined)
    blobs.set(`${new URL(url).origin}/${headers['X-SHA-256']}`, {
      bytes: Uint8Array.from(body),
      until: Date.now() + (url.startsWith(SERVER_ORIGIN) ? BLOB_KEPT_MS : KEPT_MS),
    });
  if (method === 'DELETE' || (blobs.get(url)?.until ?? 0) < Date.now()) blobs.delete(url);
  const status = ['GET', 'HEAD'].includes(method) && !blobs.has(url) ? 404 : 200;
  return { status, date: Date.now(), body: Uint8Array.from(blobs.get(url)?.bytes ?? []) };
}
