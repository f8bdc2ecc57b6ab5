/**
 * Where peers listen, as text: `[ID:]HOST:PORT`, IPv6 in brackets, several separated by commas. It
 * decides what an address is and what others are told; it resolves no names and opens nothing.
 */
import { PEER_ID_MAX, type PeerId } from '../../../shared/model.ts';
import { ADDRESS_BYTES_MAX } from '../../../shared/protocol/wire/codec.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { machineHosts } from '../../platform/network/interfaces.ts';
import { isIPv4, isIPv6 } from './ip.ts';

/** The first port that the app proposes for a new group. */
export const FIRST_PORT = 6001;

/** One place to dial. */
export interface Address {
  /** Name or IP address, without brackets. */
  readonly host: string;
  /** 1 … 65535. */
  readonly port: number;
}

/** A place to dial with a hint at who is there. */
export interface SeedAddress extends Address {
  readonly id: PeerId | null;
}

const FORM = /^(?:(?<id>\d+):)?(?:\[(?<v6>[^\]]*)\]|(?<name>[^:[\]]*)):(?<port>\d{1,5})$/;
const HOST_NAME = /^(?!\d+$)[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?$/;

/** A key in the public network of HyperDHT, in place of a machine. Names below `.alt` are never in the DNS (RFC 9476). */
const DHT_HOST = /^([0-9a-f]{64})\.dht\.alt$/;

/** Reads `[ID:]HOST:PORT`; the error says what is wrong with it. */
export function parseAddress(text: string): Result<SeedAddress, string> {
  const groups = FORM.exec(text.trim())?.groups;
  if (groups === undefined) {
    return err(`"${text}" is not HOST:PORT or ID:HOST:PORT (IPv6 in brackets)`);
  }
  const { id, v6, name } = groups;
  const host = v6 ?? name ?? '';
  if (v6 === undefined ? !HOST_NAME.test(host) : !isIPv6(host)) {
    return err(`"${text}" has no valid host`);
  }
  if (v6 === undefined && /^[\d.]+$/.test(host) && !isIPv4(host)) {
    return err(`"${text}" has no valid host`);
  }
  const port = Number(groups['port']);
  if (port < 1 || port > 65_535) return err(`"${text}" has no valid port`);
  const peer = id === undefined ? null : Number(id);
  if (peer !== null && (peer < 1 || peer > PEER_ID_MAX)) return err(`"${text}" has no valid id`);
  return ok({ id: peer, host, port });
}

/** The places in a list as a peer tells it; what cannot be read is left out. */
export function parseAddressList(list: string): Address[] {
  return list.split(',').flatMap((text) => {
    const parsed = parseAddress(text);
    return parsed.ok ? [{ host: parsed.value.host, port: parsed.value.port }] : [];
  });
}

/** `host:port`, IPv6 in brackets. */
export function formatAddress({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** A host as the operating system takes it: brackets off. */
export function bareHost(host: string): string {
  return host.startsWith('[') && host.endsWith(']') ? host.slice(1, -1) : host;
}

/** Whether listening on this host means all interfaces. */
export function isEveryInterface(host: string): boolean {
  return host === '0.0.0.0' || host === '::' || host === '';
}

/**
 * What others are told by a peer that listens here: the place itself, or this machine's addresses
 * when it listens everywhere (loopback only if there is no other).
 */
export function toldAddress(listening: Address, machine: readonly string[]): string {
  const { host, port } = listening;
  if (!isEveryInterface(host)) return formatAddress(listening);
  const hosts = machine.length === 0 ? ['127.0.0.1'] : machine;
  let told = '';
  for (const each of hosts) {
    const longer = told + (told === '' ? '' : ',') + formatAddress({ host: each, port });
    if (longer.length > ADDRESS_BYTES_MAX) break;
    told = longer;
  }
  return told;
}

/** Where the holder of this key is found in the public network, wherever its computer is. */
export function dhtAddress(publicKey: string): Address {
  return { host: `${publicKey}.dht.alt`, port: 1 };
}

/** The key that an address stands for, hex; null for that of a machine. */
export function dhtKeyOf({ host }: Address): string | null {
  return DHT_HOST.exec(host)?.[1] ?? null;
}

/** Whether only the public network leads to this place, `[ID:]HOST:PORT`. */
export function isElsewhere(place: string): boolean {
  return parseAddressList(place).some((address) => dhtKeyOf(address) !== null);
}

/** One list of two. Where it gets too long the last places of the first one make room. */
export function joinAddresses(first: string, second: string): string {
  let kept = first;
  while (kept.length + 1 + second.length > ADDRESS_BYTES_MAX) {
    kept = kept.slice(0, Math.max(0, kept.lastIndexOf(',')));
  }
  return `${kept},${second}`;
}

/** Whether dialling `address` would reach the listener at `listening` on this machine. */
export function isOwn(address: Address, listening: Address, machine = machineHosts()): boolean {
  if (address.port !== listening.port) return false;
  const [host, own] = [numeric(address.host), numeric(listening.host)];
  if (host === own || isEveryInterface(host)) return true;
  return isEveryInterface(own) && (/^127\.|^::1$/.test(host) || machine.includes(host));
}

/** Whether nobody on another computer can dial this place. */
export function isForItself({ host }: Pick<Address, 'host'>): boolean {
  return /^(?:127\.|::1$|localhost$)/.test(host);
}

/** Whether a connection can go on that left from this address. */
export function isOfMachine(host: string, machine: readonly string[]): boolean {
  const bare = host.replace(/^::ffff:/, '');
  return /^127\.|^::1$|^fe80:/.test(bare) || machine.includes(bare);
}

function numeric(host: string): string {
  return host === 'localhost' ? '127.0.0.1' : host;
}
