/**
 * Tells when this computer is in another network: cable in place of Wi-Fi, a VPN that begins or ends, another café. No system tells a
 * program by itself, so one timer looks for all groups of this process.
 */
import { machineHosts } from './interfaces.ts';
import { NETWORK_LOOK_MS } from '../../peer/network/limits.ts';
import { SharedTimer } from '../../peer/network/shared-timer.ts';

type Listener = (hosts: readonly string[]) => void;

const listeners = new Set<Listener>();
const looks = new SharedTimer(NETWORK_LOOK_MS);
let stopLooking = (): void => undefined;
let hosts: readonly string[] = [];

/** Calls `listener` with this machine's addresses whenever there are others; returns what ends that. */
export function watchNetwork(listener: Listener): () => void {
  if (listeners.size === 0) {
    hosts = machineHosts();
    stopLooking = looks.add(look);
  }
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) stopLooking();
  };
}

function look(): void {
  const now = machineHosts();
  // A computer without any network has nothing to tell, and may be back in the same one in a moment.
  if (now.length === 0 || now.join() === hosts.join()) return;
  hosts = now;
  for (const listener of listeners) listener(now);
}
