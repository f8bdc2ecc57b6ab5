/**
 * SSRF guard: link previews, relays, file servers and push services are contacted only at public IP addresses. Any other address
 * leads to this computer, to its local network or nowhere, and an untrusted URL must not reach those. Pure: it only inspects the address.
 */
import { BlockList, isIP } from 'node:net';

/** IANA's special-purpose IPv4 ranges (RFC 6890 and later). */
export const SPECIAL_4: readonly (readonly [from: string, bits: number])[] = [
  ['0.0.0.0', 8],
  ['10.0.0.0', 8],
  ['100.64.0.0', 10],
  ['127.0.0.0', 8],
  ['169.254.0.0', 16],
  ['172.16.0.0', 12],
  ['192.0.0.0', 24],
  ['192.0.2.0', 24],
  ['192.31.196.0', 24],
  ['192.52.193.0', 24],
  ['192.88.99.0', 24],
  ['192.168.0.0', 16],
  ['192.175.48.0', 24],
  ['198.18.0.0', 15],
  ['198.51.100.0', 24],
  ['203.0.113.0', 24],
  // Multicast, and the reserved range above it.
  ['224.0.0.0', 3],
];

/** IPv6 global unicast. IPv4-mapped addresses lie outside it. */
const GLOBAL_6 = ['2000::', 3] as const;

/**
 * Special-purpose ranges within global unicast: Teredo and others, documentation, and 6to4, which embeds an IPv4
 * address.
 */
export const SPECIAL_6: readonly (readonly [from: string, bits: number])[] = [
  ['2001::', 23],
  ['2001:db8::', 32],
  ['2002::', 16],
  ['2620:4f:8000::', 48],
  ['3fff::', 20],
];

/** The NAT64 prefix; the last 32 bits hold the IPv4 address (RFC 6052). */
const NAT64 = '64:ff9b::';

const special = new BlockList();
for (const [from, bits] of SPECIAL_4) special.addSubnet(from, bits, 'ipv4');
for (const [from, bits] of SPECIAL_6) special.addSubnet(from, bits, 'ipv6');
for (const [from, bits] of SPECIAL_4) special.addSubnet(`${NAT64}${from}`, 96 + bits, 'ipv6');
const global6 = new BlockList();
global6.addSubnet(NAT64, 96, 'ipv6');
global6.addSubnet(...GLOBAL_6, 'ipv6');

/** False for a string that is not an IP address. */
export function isPublicIpAddress(address: string): boolean {
  switch (isIP(address)) {
    case 4:
      return !special.check(address, 'ipv4');
    case 6:
      // An address with a zone id is scoped to one network interface.
      return (
        !address.includes('%') && global6.check(address, 'ipv6') && !special.check(address, 'ipv6')
      );
    default:
      return false;
  }
}
