/**
 * Detects network changes, such as a switch from Wi-Fi to cable, a VPN that starts or stops, or another Wi-Fi. There is
 * no notification for them, so one timer polls the interfaces for all groups of this process.
 */
import { machineHosts } from './interfaces.ts';
import { NETWORK_POLL_MS } from '../../peer/network/limits.ts';
import { SharedTimer } from '../../peer/network/shared-timer.ts';

type Listener = (hosts: readonly string[]) => void;

const listeners = new Set<Listener>();
const pollTimer = new SharedTimer(NETWORK_POLL_MS);
let stopPolling = (): void => undefined;
let hosts: readonly string[] = [];

/** Calls `listener` with this machine's addresses whenever they change. Returns a function that unsubscribes. */
export function watchNetwork(listener: Listener): () => void {
  if (listeners.size === 0) {
    hosts = machineHosts();
    stopPolling = pollTimer.add(poll);
  }
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) stopPolling();
  };
}

function poll(): void {
  const now = machineHosts();
  // Going offline is not reported: the same network may be back in a moment.
  if (now.length === 0 || now.join() === hosts.join()) return;
  hosts = now;
  for (const listener of listeners) listener(now);
}
