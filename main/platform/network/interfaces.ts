/** This machine's network interfaces, and which of their addresses it advertises. */
import { BlockList } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
// A namespace import, so that even the bundle looks up `networkInterfaces` at each call, and window tests can replace it.
import * as os from 'node:os';

/** Interface names of host-only networks for containers and virtual machines. */
const HOST_ONLY =
  /^(?:docker|br-|veth|virbr|vnet|vmnet|vboxnet|lxc|lxd|incus|podman|cni|cali|flannel|bridge1\d\d$|vethernet|vmware|virtualbox)/i;

/** Interface names of VPNs, which only peers in the same VPN can reach. */
const TUNNEL =
  /^(?:tun|tap|utun|wg|ppp|ipsec|zt|tailscale)|vpn|wireguard|zerotier|hamachi|nordlynx|warp/i;

/**
 * IPv4 addresses that are unlikely to be reachable: link-local ones (RFC 3927), and those that every machine has in an
 * IPv6-only network (RFC 7335).
 */
const UNROUTABLE = /^(?:169\.254|192\.0\.0)\./;

/** All of this computer's addresses that another one could dial, IPv4 first. */
export function machineHosts(interfaces = os.networkInterfaces()): string[] {
  const usable = Object.values(interfaces).flatMap((addresses = []) => addresses.filter(isUsable));
  return [...ofFamily(usable, 'IPv4'), ...ofFamily(usable, 'IPv6')].map(({ address }) => address);
}

/**
 * The addresses to advertise, the best first, because an invite link has room for only a few. Every interface gets one
 * before any gets a second, and host-only networks come last.
 */
export function advertisedHosts(
  interfaces = os.networkInterfaces(),
  isNewestFirst = process.platform === 'linux',
): string[] {
  const hosts = Object.entries(interfaces).flatMap(([name, addresses = []]) => {
    const usable = addresses.filter(isUsable);
    const v6 = ofFamily(usable, 'IPv6');
    const advertised = [
      ...ofFamily(usable, 'IPv4'),
      ...firstPerSubnet(isNewestFirst ? v6.toReversed() : v6),
    ];
    return advertised.map(({ address }, round) => {
      const isLast = HOST_ONLY.test(name) || UNROUTABLE.test(address);
      return { address, isLast, round, isTunnel: TUNNEL.test(name) };
    });
  });
  return hosts
    .toSorted(
      (a, b) =>
        Number(a.isLast) - Number(b.isLast) ||
        a.round - b.round ||
        Number(a.isTunnel) - Number(b.isTunnel),
    )
    .map(({ address }) => address);
}

function isUsable({ address, internal }: NetworkInterfaceInfo): boolean {
  return !internal && !address.startsWith('fe80:');
}

function ofFamily(
  addresses: readonly NetworkInterfaceInfo[],
  family: 'IPv4' | 'IPv6',
): readonly NetworkInterfaceInfo[] {
  return addresses.filter((address) => address.family === family);
}

/**
 * The first address of each /64. With privacy extensions a machine takes a new IPv6 address every day and keeps it for
 * a week; only the oldest one is stable. Linux lists that last, other systems first.
 */
function firstPerSubnet(
  addresses: readonly NetworkInterfaceInfo[],
): readonly NetworkInterfaceInfo[] {
  const networks = new BlockList();
  return addresses.filter(({ address }) => {
    if (networks.check(address, 'ipv6')) return false;
    networks.addSubnet(address, 64, 'ipv6');
    return true;
  });
}
