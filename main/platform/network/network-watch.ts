/**
 * Detects network changes, such as a switch from Wi-Fi to cable, a VPN that starts or stops, or another Wi-Fi. There is
 * no notification for them, so one timer polls the interfaces for all groups of this process.
 */
import { defaultRouteSource } from './default-route.ts';
import {
  advertisedHosts,
  hasSeveralNetworks,
  type Interfaces,
  listInterfaces,
  machineHosts,
} from './interfaces.ts';
import { NETWORK_POLL_MS } from '../../peer/network/limits.ts';
import { SharedTimer } from '../../peer/network/shared-timer.ts';

type Listener = (hosts: readonly string[]) => void;

interface WatchOptions {
  /** Also reports that the same network is back. */
  readonly reportsReturn?: boolean;
  /** Keeps {@link currentHosts} in step with the default route, and also reports a change of their order. */
  readonly followsRoute?: boolean;
}

const listeners = new Map<Listener, WatchOptions>();
const pollTimer = new SharedTimer(NETWORK_POLL_MS);
let stopPolling = (): void => undefined;
/** As of the last poll. Listing them is synchronous, and takes milliseconds on Windows. */
let interfaces: Interfaces = {};
let hosts: readonly string[] = [];
let isOffline = false;
/** The default route's source addresses, newest first. Earlier ones tell which network a VPN has taken the route from. */
let routeSources: readonly string[] = [];
/** {@link currentHosts} as the listeners that follow the route know them. */
let reportedOrder = '';

/** The addresses to show and to advertise, the best first. Call {@link readRoute} once, then watch with `followsRoute`. */
export function currentHosts(): string[] {
  return advertisedHosts(routeSources, latestInterfaces());
}

/** This machine's interfaces, at most one poll old. */
export function latestInterfaces(): Interfaces {
  return listeners.size === 0 ? listInterfaces() : interfaces;
}

/** Looks the default route up, if there is a choice of networks. */
export async function readRoute(): Promise<void> {
  interfaces = listInterfaces();
  const present = machineHosts(interfaces);
  const source = hasSeveralNetworks(interfaces) ? await defaultRouteSource() : present[0];
  routeSources = [...new Set([source ?? '', ...routeSources])].filter((host) =>
    present.includes(host),
  );
}

/** Calls `listener` with this machine's addresses whenever they change. Returns a function that unsubscribes. */
export function watchNetwork(listener: Listener, options: WatchOptions = {}): () => void {
  if (listeners.size === 0) {
    interfaces = listInterfaces();
    hosts = machineHosts(interfaces);
    stopPolling = pollTimer.add(() => void poll());
  }
  if (options.followsRoute === true && !isRouteFollowed()) reportedOrder = currentHosts().join();
  listeners.set(listener, options);
  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) stopPolling();
  };
}

function isRouteFollowed(): boolean {
  return [...listeners.values()].some(({ followsRoute }) => followsRoute === true);
}

async function poll(): Promise<void> {
  if (isRouteFollowed()) await readRoute();
  else interfaces = listInterfaces();
  const now = machineHosts(interfaces);
  const wasOffline = isOffline;
  isOffline = now.length === 0;
  // Going offline is not reported: the same network may be back in a moment.
  if (isOffline) return;
  const hasChanged = now.join() !== hosts.join();
  hosts = now;
  const order = isRouteFollowed() ? currentHosts().join() : '';
  const isReordered = order !== reportedOrder;
  reportedOrder = order;
  for (const [listener, { followsRoute = false, reportsReturn = false }] of listeners)
    if (hasChanged || (wasOffline && reportsReturn) || (isReordered && followsRoute)) listener(now);
}
