/**
 * Fetches one page or picture for a link preview, with SSRF protection: HTTPS only, public addresses only, and no
 * identifying headers. The host name is resolved once, every address is checked, and the connection goes to a checked
 * address, which prevents DNS rebinding.
 */
import { get, type IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { REDIRECT_CODES } from '../../shared/util/http-redirects.ts';
import { isPublicIpAddress } from '../platform/ssrf-guard.ts';

/** A checked IP address, and the host name that its certificate must match. */
export interface CheckedServer {
  readonly address: string;
  readonly name: string;
}

/** DNS and TLS. Tests inject fakes that reach no other computer. */
export interface LinkPreviewNetwork {
  /** Resolves a host name to all its IP addresses. */
  readonly lookUp: (name: string) => Promise<readonly string[]>;
  /** Rejects if the server is unreachable or its certificate does not match. */
  readonly connect: (server: CheckedServer, signal: AbortSignal) => Promise<Duplex>;
}

/**
 * A response. The connection closes when the caller stops reading the body or, if it is never read, when the signal
 * aborts.
 */
export interface WebPage {
  /** The URL after redirects. */
  readonly address: URL;
  /** The Content-Type header. */
  readonly type: string;
  readonly body: AsyncIterable<Uint8Array>;
}

/** Most sites need only one or two redirects. */
const REDIRECTS_MAX = 4;

/** Delay before the next address is tried: many networks have broken IPv6. */
const NEXT_ADDRESS_MS = 2_000;

/** Identical for all users: no cookies, referrer or language. */
const HEADERS = {
  'user-agent': 'Mozilla/5.0 (compatible; Lockstep)',
  accept: '*/*',
  'accept-encoding': 'identity',
  connection: 'close',
};

/** Null if there is no page or the URL is not allowed. Rejects on a network failure or when the signal aborts. */
export async function openWebPage(
  address: string,
  network: LinkPreviewNetwork,
  signal: AbortSignal,
): Promise<WebPage | null> {
  let next: string | undefined = address;
  let from: URL | undefined;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
    if (next === undefined || !URL.canParse(next, from?.href)) return null;
    const url: URL = new URL(next, from);
    const response = await request(url, network, signal);
    if (response === null) return null;
    const { headers, statusCode = 0 } = response;
    if (statusCode === 200 && isUncompressed(headers['content-encoding'])) {
      return { address: url, type: headers['content-type'] ?? '', body: response };
    }
    response.destroy();
    if (!REDIRECT_CODES.has(statusCode)) return null;
    next = headers.location;
    from = url;
  }
  return null;
}

function isUncompressed(encoding = 'identity'): boolean {
  return encoding === 'identity';
}

async function request(
  url: URL,
  { connect, lookUp }: LinkPreviewNetwork,
  signal: AbortSignal,
): Promise<IncomingMessage | null> {
  if (!isAllowedUrl(url)) return null;
  const name = url.hostname;
  const addresses = await Promise.race([lookUp(name), rejectionOf(signal)]);
  if (addresses.length === 0 || !addresses.every(isPublicIpAddress)) return null;
  const connection = await connectWithFallback(addresses, name, connect, signal);
  return new Promise((resolve, reject) => {
    const options = {
      createConnection: () => connection,
      path: url.pathname + url.search,
      headers: { host: name, ...HEADERS },
      signal,
    };
    get(options, resolve).on('error', reject);
  });
}

/** Tries the first address, then the first one of the other IP family. */
async function connectWithFallback(
  [first = '', ...others]: readonly string[],
  name: string,
  connect: LinkPreviewNetwork['connect'],
  signal: AbortSignal,
): Promise<Duplex> {
  const second = others.find((address) => isIP(address) !== isIP(first));
  if (second === undefined) return connect({ address: first, name }, signal);
  const firstAttemptSignal = AbortSignal.any([signal, AbortSignal.timeout(NEXT_ADDRESS_MS)]);
  try {
    return await connect({ address: first, name }, firstAttemptSignal);
  } catch {
    return connect({ address: second, name }, signal);
  }
}

/** Whether the URL is HTTPS, has a host name rather than an IP address, and has no explicit port or credentials. */
function isAllowedUrl({ hostname, password, port, protocol, username }: URL): boolean {
  const isNamed = hostname.includes('.') && isIP(hostname) === 0;
  return protocol === 'https:' && port === '' && username === '' && password === '' && isNamed;
}

/** Rejects on abort. A DNS lookup cannot be cancelled, so it is raced against this. */
function rejectionOf(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const stop = (): void => reject(signal.reason as Error);
    if (signal.aborted) stop();
    else signal.addEventListener('abort', stop, { once: true });
  });
}
