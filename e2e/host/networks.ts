/**
 * Local networks behind routers, between which a computer can move. A computer is named by the host that it starts with. That address is
 * public: every network reaches it until the computer moves.
 */
import type { NetworkInterfaceInfo } from 'node:os';
import type { Interfaces } from '../../main/platform/network/interfaces.ts';
import { releaseHeld } from './outages.ts';

export interface Lan {
  /** The first three bytes of its addresses. Two networks may have the same. */
  readonly subnet: string;
  /** Its router lets nothing through to the DHT. */
  readonly blocksUdp?: true;
}

/** A computer that is `offline` has no address, but still reaches relays and file servers, which can't tell their clients apart. */
export type Place = Lan | 'public' | 'offline';

export const OFFICE: Lan = { subnet: '10.0.0' };

/** A new network. All homes have the same addresses. */
export function newHome(router: Partial<Lan> = {}): Lan {
  return { subnet: '192.168.1', ...router };
}

const places = new Map<string, Place>();
const watchers = new Set<{ readonly computer: string; readonly onMove: () => void }>();

export function resetNetworks(): void {
  places.clear();
  watchers.clear();
}

export function placeOf(computer: string): Place {
  return places.get(computer) ?? 'public';
}

/** Its connections stand still until it is back. */
export function moveTo(computer: string, place: Place): void {
  if (place === placeOf(computer)) return;
  places.set(computer, place);
  releaseHeld();
  for (const watcher of watchers) if (watcher.computer === computer) watcher.onMove();
}

/** Returns the function that unsubscribes. */
export function watchMoves(computer: string, onMove: () => void): () => void {
  const watcher = { computer, onMove };
  watchers.add(watcher);
  return () => void watchers.delete(watcher);
}

/** The computer's current address, which keeps its last byte in every network. */
export function hostOf(computer: string): string | null {
  const place = placeOf(computer);
  if (place === 'offline') return null;
  return place === 'public' ? computer : place.subnet + computer.slice(computer.lastIndexOf('.'));
}

export function interfacesOf(computer: string): Interfaces {
  const address = hostOf(computer);
  const info = { address, cidr: `${address}/24`, family: 'IPv4', internal: false, mac: '' };
  return address === null ? {} : { wlan0: [info as NetworkInterfaceInfo] };
}

/** Whether `from` can open a TCP connection to `to`. */
export function hasRoute(from: string, to: string): boolean {
  const [here, there] = [placeOf(from), placeOf(to)];
  return from === to || (here !== 'offline' && (there === here || there === 'public'));
}

export function hasUdp(computer: string): boolean {
  const place = placeOf(computer);
  return place === 'public' || (place !== 'offline' && place.blocksUdp !== true);
}
