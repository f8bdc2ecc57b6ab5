/** The ways in which one link of a host fails silently. */
import type { Host, HostPair, NetworkDirection } from '../host.ts';

/** Which frames stop arriving, as that host sees them. */
export type LinkCut = 'none' | 'inbound' | 'outbound' | 'both';

export function directionsOf(pair: HostPair, host: Host, cut: LinkCut): NetworkDirection[] {
  return [
    ...(cut === 'inbound' || cut === 'both' ? [pair.directionTo(host)] : []),
    ...(cut === 'outbound' || cut === 'both' ? [pair.directionFrom(host)] : []),
  ];
}
