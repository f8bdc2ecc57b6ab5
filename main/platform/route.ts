/** How a request reaches a relay, a file server or a push service: directly or through a proxy, and past the SSRF guard. */
import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';
import type { Agent } from 'node:http';
import { isPublicName } from '../util/public-name.ts';
import { waitAtMost } from '../util/wait-at-most.ts';
// oxlint-disable-next-line import/no-unassigned-import -- it sets Node's timeout for each address
import './connect-attempts.ts';
import { proxyFor } from './proxy.ts';
import { isPublicIpAddress } from './ssrf-guard.ts';

/** A network with a proxy may never answer DNS queries for outside names. */
const LOOKUP_BEHIND_PROXY_MS = 2_000;

/** Cloudflare challenges a request without this header. It has no version, which would help to tell members apart. */
export const USER_AGENT = { 'User-Agent': 'Lockstep' } as const;

/** Options for one request of `node:https` or `ws`. */
export interface Route {
  readonly agent?: Agent;
  readonly lookup?: LookupFunction;
}

/** Null if the SSRF guard refuses the URL. `signal` ends the wait for a proxy. Only TLS to a public host goes through one. */
export async function routeTo(
  url: URL,
  secureProtocol: 'https:' | 'wss:',
  { isPublicOnly, signal }: { readonly isPublicOnly: boolean; readonly signal: AbortSignal },
): Promise<Route | null> {
  const proxy = url.protocol === secureProtocol ? await proxyFor(url.host) : null;
  if (proxy !== null && (await seemsPublic(url, secureProtocol))) {
    const { TunnelAgent } = await import('./tunnel-agent.ts');
    return { agent: new TunnelAgent(proxy, signal) };
  }
  if (!isPublicOnly) return {};
  const addresses = proxy === null ? await publicAddressesOf(url, secureProtocol) : null;
  return addresses && { lookup: pinnedLookup(addresses) };
}

/** Judges a host by its addresses, or by its name if only the proxy can resolve that. Such a name may be an inside one, so it gets port 443 alone. */
async function seemsPublic(url: URL, secureProtocol: 'https:' | 'wss:'): Promise<boolean> {
  let isPublic = isPublicName(url.hostname) && url.port === '';
  const resolving = publicAddressesOf(url, secureProtocol).then(
    (addresses) => (isPublic = addresses !== null),
    () => undefined,
  );
  await waitAtMost(resolving, LOOKUP_BEHIND_PROXY_MS);
  return isPublic;
}

/** The addresses of the URL's host, or null if the SSRF guard refuses it. */
export async function publicAddressesOf(
  { hostname, protocol }: URL,
  secureProtocol: 'https:' | 'wss:',
  resolve = (host: string): Promise<LookupAddress[]> => lookup(host, { all: true }),
): Promise<LookupAddress[] | null> {
  if (protocol !== secureProtocol) return null;
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  const family = isIP(host);
  const found = family === 0 ? await resolve(host) : [{ address: host, family }];
  return found.length > 0 && found.every(({ address }) => isPublicIpAddress(address))
    ? found
    : null;
}

/** A `lookup` function that returns only the already checked addresses, so that DNS rebinding can't swap them. */
function pinnedLookup(addresses: LookupAddress[]): LookupFunction {
  const [{ address, family }] = addresses as [LookupAddress];
  return (_host, { all }, callback) => {
    process.nextTick(() =>
      all === true ? callback(null, addresses) : callback(null, address, family),
    );
  };
}
