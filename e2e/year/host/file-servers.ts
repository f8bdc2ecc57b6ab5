/** Stands in for `#platform/http`: Blossom servers in memory. */
import type { HttpOutcome, HttpRequest } from '../../../main/peer/platform/http.ts';
import { sleep } from '../../../main/util/clock.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';

const LATENCY_MS = 20;
const KEPT_MS = 14 * DAY_MS;

export const FILE_SERVERS = ['https://files0.test', 'https://files1.test'];

/** By URL. */
export const blobs = new Map<string, { readonly bytes: Uint8Array; readonly until: number }>();

export async function httpRequest({
  body,
  headers,
  method,
  url,
}: HttpRequest): Promise<HttpOutcome> {
  await sleep(LATENCY_MS);
  if (body !== undefined)
    blobs.set(`${new URL(url).origin}/${headers['X-SHA-256']}`, {
      bytes: Uint8Array.from(body),
      until: Date.now() + KEPT_MS,
    });
  if (method === 'DELETE' || (blobs.get(url)?.until ?? 0) < Date.now()) blobs.delete(url);
  const status = ['GET', 'HEAD'].includes(method) && !blobs.has(url) ? 404 : 200;
  return { status, date: Date.now(), body: Uint8Array.from(blobs.get(url)?.bytes ?? []) };
}
