/** The `turnserver.conf` of the coturn beside a club server. */
import { TURN_PORT } from '../../shared/mailbox/club-server.ts';
import { SPECIAL_4, SPECIAL_6 } from '../platform/ssrf-guard.ts';

/** All but global unicast, so also IPv4-mapped and NAT64 addresses. Coturn would read a range from `::` as including all of IPv4. */
const NOT_GLOBAL_6 = ['::1-1fff' + ':ffff'.repeat(7), '4000::-ffff' + ':ffff'.repeat(7)];

/** It relays only to addresses that the SSRF guard would allow. */
export function coturnConfigOf(origin: string, secret: string): string {
  const denied = [...SPECIAL_4.map(range4), ...NOT_GLOBAL_6, ...SPECIAL_6.map(range6)];
  return `# Written by lockstep coturn.
listening-port=${TURN_PORT}
min-port=49152
max-port=50175
realm=${new URL(origin).hostname}
use-auth-secret
static-auth-secret=${secret}
fingerprint
syslog
no-cli
no-tls
no-dtls
no-software-attribute

# These keep answers small, against amplification.
no-rfc5780
no-stun-backward-compatibility
response-origin-only-with-rfc5780

# Allocations for one member's address and for all, and bytes a second for each. A device in a call of six takes ten or more.
user-quota=120
total-quota=1000
max-bps=500000

# Only UDP, and only to public addresses.
no-tcp-relay
no-multicast-peers
${denied.map((range) => `denied-peer-ip=${range}`).join('\n')}`;
}

type Subnet = readonly [from: string, bits: number];

function range4([from, bits]: Subnet): string {
  const last = withHostBitsSet(from.split('.').map(Number), 8, bits);
  return `${from}-${last.join('.')}`;
}

/** `from` ends in `::`. */
function range6([from, bits]: Subnet): string {
  const given = from.split(':');
  const groups = Array.from({ length: 8 }, (_, at) => Number(`0x0${given[at] ?? ''}`));
  const last = withHostBitsSet(groups, 16, bits);
  return `${from}-${last.map((group) => group.toString(16)).join(':')}`;
}

function withHostBitsSet(groups: readonly number[], width: number, bits: number): number[] {
  return groups.map((group, at) => {
    const hostBits = Math.min(Math.max((at + 1) * width - bits, 0), width);
    return group | (2 ** hostBits - 1);
  });
}
