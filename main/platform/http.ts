/** `httpRequest` on `node:http` and `node:https`. */
import { Agent, type IncomingMessage, request as plainRequest } from 'node:http';
import { Agent as SecureAgent, request as secureRequest } from 'node:https';
import type { HttpFailure, HttpOutcome, HttpRequest } from '../peer/platform/http.ts';
import { trackConnectError } from './connect-attempts.ts';
import { routeTo, USER_AGENT } from './route.ts';
import { isCertificateError, type Trust, withSystemAuthorities } from './system-authorities.ts';

/** The parts of one transfer share a connection. Node's global agents may hold sockets that no SSRF guard has checked. */
const POOL = { keepAlive: true, timeout: 2_000 };
const plainAgent = new Agent(POOL);
const secureAgent = new SecureAgent(POOL);

export function httpRequest(request: HttpRequest): Promise<HttpOutcome> {
  return withSystemAuthorities((trust) => send(request, trust)).catch(failureOf);
}

function failureOf(error: NodeJS.ErrnoException | undefined): HttpFailure {
  trackConnectError(error);
  const code = error?.code ?? '';
  if (code === 'ENOTFOUND') return 'no-name';
  // A proxy that has no certificate for the name ends the handshake, which is EPROTO.
  return isCertificateError(error) || /^ERR_SSL|^EPROTO$/.test(code) ? 'certificate' : 'lost';
}

async function send(request: HttpRequest, trust: Trust): Promise<HttpOutcome> {
  const { body, headers, isPublicOnly, method, onData, responseBytesMax, signal } = request;
  const url = new URL(request.url);
  const route = await routeTo(url, 'https:', { isPublicOnly, signal });
  if (route === null) return 'forbidden';
  const options = { headers: { ...USER_AGENT, ...headers }, method, signal, ...route, ...trust };
  const outgoing =
    url.protocol === 'https:'
      ? secureRequest(url, { agent: secureAgent, ...options })
      : plainRequest(url, { agent: plainAgent, ...options });
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    outgoing.on('response', resolve).on('error', reject).on('close', reject).end(body);
  });
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    if ((length += chunk.length) > responseBytesMax) return 'lost';
    chunks.push(chunk);
    onData(chunk.length);
  }
  // A server may answer without reading the body.
  if (!outgoing.writableFinished) outgoing.destroy();
  const status = response.statusCode ?? 0;
  if (status >= 300 && status < 400) return 'redirect';
  return { status, date: Date.parse(response.headers.date ?? ''), body: Buffer.concat(chunks) };
}
