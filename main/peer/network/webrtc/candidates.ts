/** Filters the ICE candidates of an untrusted SDP, because WebRTC sends packets to every address that the SDP lists. */
import { isIPv4, isIPv6 } from '../../../util/ip.ts';

const CANDIDATES_MAX = 12;

/**
 * Keeps the first `CANDIDATES_MAX` UDP candidates that have an IP address. Host names are dropped, because they would be resolved. A
 * browser in the local network that hides its address behind an mDNS name is still discovered through its own ICE connectivity checks.
 */
export function trimCandidates(sdp: string): string {
  let candidateCount = 0;
  const isKept = (line: string): boolean => {
    if (!/candidate:/i.test(line)) return true;
    const host = /^a=candidate:\S+ \d+ udp \d+ (\S+) /i.exec(line)?.[1] ?? '';
    return (isIPv4(host) || isIPv6(host)) && ++candidateCount <= CANDIDATES_MAX;
  };
  return sdp
    .split(/[\r\n]+/)
    .filter(isKept)
    .join('\r\n');
}
