/**
 * Probes an address for diagnostics: connects as a peer would, and classifies any failure. It sends nothing after the
 * TLS handshake.
 */
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { AddressProbeResult } from '../../../shared/diagnostics/findings.ts';
import type { Address } from '../../util/addresses.ts';
import { CONNECT_MS, WINDOWS_CONNECT_MS } from '../../peer/network/limits.ts';
import { TlsTransport } from './tls-transport.ts';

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

export async function probePort(
  address: Address,
  platform: NodeJS.Platform = process.platform,
): Promise<AddressProbeResult> {
  const { host } = address;
  const transport = new TlsTransport(platform === 'win32' ? WINDOWS_CONNECT_MS : CONNECT_MS);
  const dialled = await transport.dial(address);
  if (dialled.ok) {
    dialled.value.stream.destroy();
    return 'answers';
  }
  const { kind, why } = dialled.error;
  if (kind === 'refused') return 'not-running';
  if (kind === 'cut' || kind === 'foreign') return 'other-program';
  if (why === 'ENOTFOUND' || why === 'EAI_AGAIN') return 'no-name';
  if (isIn(ownNetworks(), host)) {
    // macOS fails at once with this code if the app lacks the local network permission.
    return platform === 'darwin' && why === 'EHOSTUNREACH' ? 'kept-away' : 'silent';
  }
  return isIn(subnets(PRIVATE), host) ? 'other-network' : 'behind-router';
}

function ownNetworks(): BlockList {
  const addresses = Object.values(networkInterfaces()).flatMap((infos) => infos ?? []);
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
