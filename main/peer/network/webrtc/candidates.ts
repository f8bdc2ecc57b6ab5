/** A session description names addresses to which its reader sends packets, so a stranger's is trimmed first. */
import { isIPv4, isIPv6 } from '../../ip.ts';

const CANDIDATES_MAX = 12;

/**
 * Keeps the first UDP candidates with an IP address. A host name would be resolved; a browser that hides behind one in the
 * local network is found by its own connectivity checks.
 */
export function trimCandidates(sdp: string): string {
  let kept = 0;
  const isKept = (line: string): boolean => {
    if (!/candidate:/i.test(line)) return true;
    const host = /^a=candidate:\S+ \d+ udp \d+ (\S+) /i.exec(line)?.[1] ?? '';
    return (isIPv4(host) || isIPv6(host)) && ++kept <= CANDIDATES_MAX;
  };
  return sdp
    .split(/[\r\n]+/)
    .filter(isKept)
    .join('\r\n');
}
