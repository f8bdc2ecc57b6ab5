/** Finds the client of a request that may have come through a reverse proxy. */
import { isIP } from 'node:net';
import { sourceNameOf } from '../../peer/network/connection-limiter.ts';
import { isLoopbackHost } from '../../util/addresses.ts';

/** Only a proxy on this machine is believed. */
export function isLocalProxy(socketAddress: string): boolean {
  return socketAddress === '::1' || isLoopbackHost({ host: sourceNameOf(socketAddress) });
}

/** Null unless a local proxy has named the client. The proxy writes the last hop of `X-Forwarded-For`; the client may have written the others. */
function forwardedAddressOf(
  socketAddress: string,
  forwardedFor: string | string[] = '',
): string | null {
  const lastHop = String(forwardedFor).split(',').at(-1)?.trim() ?? '';
  return isLocalProxy(socketAddress) && isIP(lastHop) !== 0 ? lastHop : null;
}

/** The client's IPv4 address or IPv6 /64 prefix. */
export function clientOf(socketAddress: string, forwardedFor?: string | string[]): string {
  return sourceNameOf(forwardedAddressOf(socketAddress, forwardedFor) ?? socketAddress);
}
