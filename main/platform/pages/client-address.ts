/** Finds the client of a request that may have come through a reverse proxy. */
import type { IncomingHttpHeaders } from 'node:http';
import { isPublicIpAddress } from '../ssrf-guard.ts';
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

/** Headers that a CDN or a tunnel adds. Caddy passes them on, although it drops the earlier hops of `X-Forwarded-For`. */
const EARLIER_HOP = /^(?:cdn-loop|forwarded|.*-(?:client|connecting)-ip)$/;

/** Whether {@link clientOf} may name a hop that many clients share: anything but one public address, named by a local proxy alone. */
export function isSharedHop(socketAddress: string, headers: IncomingHttpHeaders): boolean {
  const forwardedFor = headers['x-forwarded-for'];
  const address = forwardedAddressOf(socketAddress, forwardedFor);
  if (address === null || address !== forwardedFor || !isPublicIpAddress(address)) return true;
  return (
    (headers['x-real-ip'] ?? address) !== address ||
    Object.keys(headers).some((name) => EARLIER_HOP.test(name))
  );
}
