/** Finds the client of a request that may have come through a reverse proxy. */
import { isIP } from 'node:net';
import { sourceNameOf } from '../../peer/network/connection-limiter.ts';
import { isLoopbackHost } from '../../util/addresses.ts';

/** Only a proxy on this machine is believed. */
export function isLocalProxy(socketAddress: string): boolean {
  return socketAddress === '::1' || isLoopbackHost({ host: sourceNameOf(socketAddress) });
}

/** The client's IPv4 address or IPv6 /64 prefix. The proxy writes the last hop of `X-Forwarded-For`; the client may have written the others. */
export function clientOf(socketAddress: string, forwardedFor: string | string[] = ''): string {
  const lastHop = String(forwardedFor).split(',').at(-1)?.trim() ?? '';
  return sourceNameOf(isLocalProxy(socketAddress) && isIP(lastHop) !== 0 ? lastHop : socketAddress);
}
