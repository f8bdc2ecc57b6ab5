/** This machine's network interfaces, and which of their addresses it advertises. */
import { BlockList } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
// A namespace import, so that even the bundle looks up `networkInterfaces` at each call, and window tests can replace it.
import * as os from 'node:os';

/** Interface names of host-only networks for containers and virtual machines. */
const HOST_ONLY =
  /^(?:docker|br-|veth|virbr|vnet|vmnet|vboxnet|lxc|lxd|incus|podman|cni|cali|flannel|bridge1\d\d$|vethernet|vmware|virtualbox)/i;

/** Windows calls many virtual adapters just “Ethernet 2”. These are the MAC addresses of VirtualBox's and VMware's on the host. */
const HOST_ONLY_MAC = /^(?:0a:00:27|00:50:56:c0):/i;

/** Interface names of VPNs, which only peers in the same VPN can reach. */
const TUNNEL =
  /^(?:tun|tap|utun|wg|ppp|ipsec|zt|tailscale)|vpn|wireguard|zerotier|hamachi|nordlynx|warp/i;

/** No MAC address, as on a point-to-point link, or that of TAP-Windows, AnyConnect, FortiClient or GlobalProtect. */
const TUNNEL_MAC =
  /^(?:00:00:00:00:00:00|00:ff:|00:05:9a:3c:|00:09:0f:(?:aa|fe):00:|02:50:41:00:)/i;

/**
 * Check Point's adapter is called “Ethernet” with a number. Its MAC address starts with 54, is random in the middle, and ends with a
 * small number. The rare real adapter that matches only follows the other networks.
 */
const CHECK_POINT_MAC = /^54:.*:[01].$/;

/**
 * IPv4 addresses that are unlikely to be reachable: link-local ones (RFC 3927), and those that every machine has in an
 * IPv6-only network (RFC 7335).
 */
const UNROUTABLE = /^(?:169\.254|192\.0\.0)\./;

export type Interfaces = NodeJS.Dict<NetworkInterfaceInfo[]>;

export function listInterfaces(): Interfaces {
  return os.networkInterfaces();
}

/** All of this computer's addresses that another one could dial, IPv4 first. */
export function machineHosts(interfaces = os.networkInterfaces()): string[] {
  const usable = Object.values(interfaces).flatMap((addresses = []) => addresses.filter(isUsable));
  return [...ofFamily(usable, 'IPv4'), ...ofFamily(usable, 'IPv6')].map(({ address }) => address);
}

/** The names by which the local network knows this computer, in lower case. */
export function machineNames(): string[] {
  const name = os.hostname().toLowerCase();
  const short = name.replace(/\..*/, '');
  return [name, short, `${short}.local`];
}

/** Whether more than one interface has an address to advertise. */
export function hasSeveralNetworks(interfaces = os.networkInterfaces()): boolean {
  return Object.values(interfaces).filter((addresses) => addresses?.some(isUsable)).length > 1;
}

/**
 * The addresses to advertise, the best first, because people are shown the first and an invite link has room for only a
 * few. The interface with the default route leads, unless it is a VPN: those follow the local networks. Every interface
 * gets one address before any gets a second, and host-only networks come last.
 *
 * `routeSources`: the source addresses that the default route has had, the current one first.
 */
export function advertisedHosts(
  routeSources: readonly string[],
  interfaces = os.networkInterfaces(),
  isNewestFirst = process.platform === 'linux',
): string[] {
  const routeRankOf = ({ address }: NetworkInterfaceInfo): number =>
    routeSources.includes(address) ? routeSources.indexOf(address) : routeSources.length;
  const hosts = Object.entries(interfaces).flatMap(([name, addresses = []]) => {
    const usable = addresses.filter(isUsable);
    const routeRank = Math.min(...usable.map(routeRankOf));
    // A bridge with the default route contains the real adapter, as Hyper-V's external switch does.
    const isUnrouted = routeRank === routeSources.length;
    const isHostOnly =
      isUnrouted && (HOST_ONLY.test(name) || usable.some(({ mac }) => HOST_ONLY_MAC.test(mac)));
    const isTunnel = isTunnelInterface(name, usable);
    const v6 = ofFamily(usable, 'IPv6');
    const advertised = [
      ...ofFamily(usable, 'IPv4').toSorted((a, b) => routeRankOf(a) - routeRankOf(b)),
      ...firstPerSubnet(isNewestFirst ? v6.toReversed() : v6),
    ];
    return advertised
      .map(({ address }) => ({ address, isLast: isHostOnly || UNROUTABLE.test(address) }))
      .toSorted((a, b) => Number(a.isLast) - Number(b.isLast))
      .map(({ address, isLast }, round) => ({ address, isLast, round, isTunnel, routeRank }));
  });
  return hosts
    .toSorted(
      (a, b) =>
        Number(a.isLast) - Number(b.isLast) ||
        a.round - b.round ||
        Number(a.isTunnel) - Number(b.isTunnel) ||
        a.routeRank - b.routeRank,
    )
    .map(({ address }) => address);
}

/** An interface whose IPv4 addresses are all /32 has no neighbours. */
function isTunnelInterface(name: string, addresses: readonly NetworkInterfaceInfo[]): boolean {
  const v4 = ofFamily(addresses, 'IPv4');
  return (
    TUNNEL.test(name) ||
    addresses.some(({ mac }) => TUNNEL_MAC.test(mac)) ||
    (name.startsWith('Ethernet') && addresses.some(({ mac }) => CHECK_POINT_MAC.test(mac))) ||
    (v4.length > 0 && v4.every(({ netmask }) => netmask === '255.255.255.255'))
  );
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
