/** `httpRequest` on `fetch`. */
import { concatBytes } from '../../../main/util/bytes.ts';
import type { HttpOutcome, HttpRequest } from '../../../main/peer/platform/http.ts';
import { looksPublic } from './websocket.ts';

export function httpRequest(request: HttpRequest): Promise<HttpOutcome> {
  return send(request).catch(() => 'lost');
}

async function send(request: HttpRequest): Promise<HttpOutcome> {
  const { body, headers, isPublicOnly, method, onData, responseBytesMax, signal, url } = request;
  if (isPublicOnly && !looksPublic(url, 'https:')) return 'forbidden';
  const response = await fetch(url, {
    method,
    headers,
    signal,
    body: (body as Uint8Array<ArrayBuffer> | undefined) ?? null,
    // The cache would keep a deleted file, and hide that a server has lost one.
    cache: 'no-store',
    credentials: 'omit',
    redirect: 'error',
    referrerPolicy: 'no-referrer',
  });
  const chunks: Uint8Array[] = [];
  const reader = response.body?.getReader();
  let length = 0;
  for (let next = await reader?.read(); next?.done === false; next = await reader?.read()) {
    if ((length += next.value.length) > responseBytesMax) {
      await reader?.cancel();
      return 'lost';
    }
    chunks.push(next.value);
    onData(next.value.length);
  }
  const date = Date.parse(response.headers.get('date') ?? '');
  return { status: response.status, date, body: concatBytes(...chunks) };
}
