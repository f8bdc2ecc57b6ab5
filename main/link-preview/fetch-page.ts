/**
 * Asks a web server for one page or picture, as far as a link that somebody has written may lead: over HTTPS, to the public
 * internet, without saying who asks. The name is looked up once. Each of its addresses is checked, and the connection goes
 * to one of these, so that no second answer can lead elsewhere.
 */
import { get, type IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { REDIRECT_CODES } from '../../shared/http-redirects.ts';
import { isPublic } from './ssrf-guard.ts';

/** One server: an internet address that was checked, and the name that its certificate has to have. */
export interface Server {
  readonly address: string;
  readonly name: string;
}

/** The ways to the internet. Tests have ways of their own, which lead to no other computer. */
export interface WaysOut {
  /** All internet addresses of a name. */
  readonly lookUp: (name: string) => Promise<readonly string[]>;
  /** Rejects if there is no server, or one that can't prove its name. */
  readonly connect: (server: Server, signal: AbortSignal) => Promise<Duplex>;
}

/** What a server answers. Whoever stops reading ends the connection, and so does the signal where nobody reads. */
export interface WebPage {
  /** Where redirects have led. */
  readonly address: URL;
  /** As in the header `content-type`. */
  readonly type: string;
  readonly body: AsyncIterable<Uint8Array>;
}

/** Most sites need one or two. */
const REDIRECTS_MAX = 4;

/** After this long the next address of a site is tried, milliseconds: many networks have IPv6 that leads nowhere. */
const NEXT_ADDRESS_MS = 2_000;

/** The same for everybody. No cookies, no referrer, no language. */
const HEADERS = {
  'user-agent': 'Mozilla/5.0 (compatible; Lockstep)',
  accept: '*/*',
  'accept-encoding': 'identity',
  connection: 'close',
};

/** Null if there is no page, or the app must not ask for it. Rejects if the network fails or the signal comes. */
export async function openWebPage(
  address: string,
  ways: WaysOut,
  signal: AbortSignal,
): Promise<WebPage | null> {
  let next: string | undefined = address;
  let from: URL | undefined;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
    if (next === undefined || !URL.canParse(next, from?.href)) return null;
    const url: URL = new URL(next, from);
    const answer = await ask(url, ways, signal);
    if (answer === null) return null;
    const { headers, statusCode = 0 } = answer;
    if (statusCode === 200 && isPlain(headers['content-encoding'])) {
      return { address: url, type: headers['content-type'] ?? '', body: answer };
    }
    answer.destroy();
    if (!REDIRECT_CODES.has(statusCode)) return null;
    next = headers.location;
    from = url;
  }
  return null;
}

function isPlain(encoding = 'identity'): boolean {
  return encoding === 'identity';
}

async function ask(
  url: URL,
  { connect, lookUp }: WaysOut,
  signal: AbortSignal,
): Promise<IncomingMessage | null> {
  if (!hasOnlyName(url)) return null;
  const name = url.hostname;
  const addresses = await Promise.race([lookUp(name), rejectionOf(signal)]);
  if (addresses.length === 0 || !addresses.every(isPublic)) return null;
  const connection = await connectToOne(addresses, name, connect, signal);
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

/** Tries the first address, then the first one of the other kind: IPv4 or IPv6. */
async function connectToOne(
  [first = '', ...others]: readonly string[],
  name: string,
  connect: WaysOut['connect'],
  signal: AbortSignal,
): Promise<Duplex> {
  const second = others.find((address) => isIP(address) !== isIP(first));
  if (second === undefined) return connect({ address: first, name }, signal);
  const early = AbortSignal.any([signal, AbortSignal.timeout(NEXT_ADDRESS_MS)]);
  try {
    return await connect({ address: first, name }, early);
  } catch {
    return connect({ address: second, name }, signal);
  }
}

/** Whether an address has a name for its server, and neither a port of its own nor a user. */
function hasOnlyName({ hostname, password, port, protocol, username }: URL): boolean {
  const isNamed = hostname.includes('.') && isIP(hostname) === 0;
  return protocol === 'https:' && port === '' && username === '' && password === '' && isNamed;
}

/** Looking a name up can't be stopped. Nobody waits for it any longer. */
function rejectionOf(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    const stop = (): void => reject(signal.reason as Error);
    if (signal.aborted) stop();
    else signal.addEventListener('abort', stop, { once: true });
  });
}
