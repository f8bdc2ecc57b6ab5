/** IP address syntax checks that give the same results as Node's `net.isIPv4` and `net.isIPv6`. */

const OCTET = /^(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/;
const HEX_GROUP = /^[\dA-Fa-f]{1,4}$/;
const ZONE = /%[\dA-Za-z.:-]+$/;

/** Dotted decimal, without leading zeros. */
export function isIPv4(text: string): boolean {
  const octets = text.split('.');
  return octets.length === 4 && octets.every((octet) => OCTET.test(octet));
}

/** Without brackets. It may end in an IPv4 address, and have a zone (`%eth0`). */
export function isIPv6(text: string): boolean {
  const address = text.replace(ZONE, '');
  const lastAt = address.lastIndexOf(':') + 1;
  const inHex = isIPv4(address.slice(lastAt)) ? `${address.slice(0, lastAt)}0:0` : address;
  const halves = inHex.split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  if (!groups.every((group) => HEX_GROUP.test(group))) return false;
  return halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
}
