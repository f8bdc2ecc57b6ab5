/** Classifies IP addresses by the network that they are in. */
import { BlockList, isIP } from 'node:net';
import type { Whereabouts } from '../../../shared/status/peer.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { type Interfaces, listInterfaces, machineHosts } from './interfaces.ts';

/** Private, link-local and VPN (shared) address ranges. */
const PRIVATE = [
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '169.254.0.0/16',
  '100.64.0.0/10',
  'fc00::/7',
  'fe80::/10',
];

const privateNetworks = lazy(() => subnets(PRIVATE));

export function isPrivateHost(host: string): boolean {
  return isIn(privateNetworks(), host);
}

/** Loopback counts too. */
export function isInOwnSubnet(host: string): boolean {
  return isIn(ownNetworks(), host);
}

/** Where a socket's remote address is, without its zone or the prefix of a mapped IPv4 address. */
export function originOf(remoteAddress: string): {
  readonly host: string;
  readonly isLocal: boolean;
} {
  const host = remoteAddress.replace(/^::ffff:(?=\d+\.)/i, '').replace(/%.*$/, '');
  return { host, isLocal: isPrivateHost(host) || isInOwnSubnet(host) };
}

/** See `Whereabouts`. `hosts` has the best address of each other peer. */
export function whereaboutsOf(hosts: readonly string[], interfaces: Interfaces): Whereabouts {
  if (machineHosts(interfaces).length === 0) return 'no-network';
  if (hosts.length === 0 || !hosts.every(isPrivateHost)) return 'unknown';
  const own = ownNetworks(interfaces);
  return hosts.some((host) => isIn(own, host)) ? 'unknown' : 'other-network';
}

function ownNetworks(interfaces: Interfaces = listInterfaces()): BlockList {
  const addresses = Object.values(interfaces).flatMap((infos) => infos ?? []);
  return subnets(addresses.flatMap(({ cidr }) => (cidr === null ? [] : [cidr])));
}

function subnets(cidrs: readonly string[]): BlockList {
  const list = new BlockList();
  for (const cidr of cidrs) {
    const [network = '', bits] = cidr.split('/');
    list.addSubnet(network, Number(bits), typeOf(network));
  }
  return list;
}

function isIn(list: BlockList, host: string): boolean {
  return isIP(host) !== 0 && list.check(host, typeOf(host));
}

function typeOf(host: string): 'ipv4' | 'ipv6' {
  return isIP(host) === 6 ? 'ipv6' : 'ipv4';
}
