/**
 * Parses and formats peer addresses: `[ID:]HOST:PORT`, IPv6 in brackets, several separated by commas. It resolves no
 * names and opens no sockets.
 */
import { PEER_ID_MAX, type PeerId } from '../../shared/model.ts';
import { ADDRESS_BYTES_MAX } from '../../shared/protocol/wire/codec.ts';
import { encodeUtf8 } from '../../shared/protocol/wire/utf8.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { isIPv4, isIPv6 } from './ip.ts';

/** The app listens on all interfaces, because the other members are on other computers. */
export const ALL_INTERFACES = '0.0.0.0';

/** The first port that the app proposes for a new group. */
export const FIRST_PROPOSED_PORT = 6001;

export interface Address {
  /** Name or IP address, without brackets. */
  readonly host: string;
  /** 1 … 65535. */
  readonly port: number;
}

/** An address, with the id of the peer that is expected there. */
export interface SeedAddress extends Address {
  readonly id: PeerId | null;
}

const FORM = /^(?:(?<id>\d+):)?(?:\[(?<v6>[^\]]*)\]|(?<name>[^:[\]]*)):(?<port>\d{1,5})$/;
const HOST_NAME = /^(?!\d+$)[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?$/;

/** A HyperDHT public key in place of a host name. Names below `.alt` are never in the DNS (RFC 9476). */
const DHT_HOST = /^([0-9a-f]{64})\.dht\.alt$/;

/** Reads `[ID:]HOST:PORT`; the error says what is wrong with it. */
export function parseAddress(text: string): Result<SeedAddress, string> {
  const groups = FORM.exec(text.trim())?.groups;
  if (groups === undefined) {
    return err(`"${text}" is not HOST:PORT or ID:HOST:PORT (IPv6 in brackets)`);
  }
  const { id, v6, name } = groups;
  const host = v6 ?? name ?? '';
  const isValidName = /^[\d.]+$/.test(host) ? isIPv4(host) : HOST_NAME.test(host);
  if (!(v6 === undefined ? isValidName : isIPv6(host))) return err(`"${text}" has no valid host`);
  const port = Number(groups['port']);
  if (port < 1 || port > 65_535) return err(`"${text}" has no valid port`);
  const peer = id === undefined ? null : Number(id);
  if (peer !== null && (peer < 1 || peer > PEER_ID_MAX)) return err(`"${text}" has no valid id`);
  return ok({ id: peer, host, port });
}

/** Parses the list that a peer advertises, and skips invalid items. */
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

/** Strips the brackets of an IPv6 address. */
export function bareHost(host: string): string {
  return host.startsWith('[') && host.endsWith(']') ? host.slice(1, -1) : host;
}

/** Whether listening on this host means all interfaces. */
export function isEveryInterface(host: string): boolean {
  return host === '0.0.0.0' || host === '::' || host === '';
}

/**
 * The address list that a peer advertises: the one it listens on, or this machine's addresses if it listens on all
 * interfaces (loopback only if there is no other).
 */
export function advertisedAddress(listening: Address, machine: readonly string[]): string {
  const { host, port } = listening;
  if (!isEveryInterface(host)) return formatAddress(listening);
  const hosts = machine.length === 0 ? ['127.0.0.1'] : machine;
  const addresses = hosts.map((host) => formatAddress({ host, port }));
  while (addresses.join().length > ADDRESS_BYTES_MAX) addresses.pop();
  return addresses.join();
}

/** The pseudo-address of the peer with this DHT key. */
export function dhtAddress(publicKey: string): Address {
  return { host: `${publicKey}.dht.alt`, port: 1 };
}

/** The DHT key in a pseudo-address, in hex; null for an IP address or a host name. */
export function dhtKeyOf({ host }: Address): string | null {
  return DHT_HOST.exec(host)?.[1] ?? null;
}

/** Whether a comma-separated list of `[ID:]HOST:PORT` contains a DHT pseudo-address. */
export function hasDhtAddress(addressList: string): boolean {
  return parseAddressList(addressList).some((address) => dhtKeyOf(address) !== null);
}

/** The first DHT key in an address list; null if it has none. */
export function dhtKeyIn(addressList: string): string | null {
  return parseAddressList(addressList).flatMap((address) => dhtKeyOf(address) ?? [])[0] ?? null;
}

/** The address list with these DHT keys in place of its own. It may be too long to advertise. */
export function withDhtKeys(addressList: string, keys: readonly string[]): string {
  const hosts = parseAddressList(addressList).filter((address) => dhtKeyOf(address) === null);
  return [...hosts, ...keys.map(dhtAddress)].map(formatAddress).join();
}

/** The address list `known`, with the DHT address of the list `newer` if that has one. */
export function withDhtAddressOf(known: string, newer: string): string {
  const key = dhtKeyIn(newer);
  if (key === null) return known;
  const [hosts, dht] = [withDhtKeys(known, []), formatAddress(dhtAddress(key))];
  return hosts === '' ? dht : joinAddresses(hosts, dht);
}

/** Concatenates two address lists. If the result is too long, the last addresses of `first` are dropped. */
export function joinAddresses(first: string, second: string): string {
  let kept = first;
  while (encodeUtf8(`${kept},${second}`).length > ADDRESS_BYTES_MAX) {
    kept = kept.slice(0, Math.max(0, kept.lastIndexOf(',')));
  }
  return `${kept},${second}`;
}

/** Whether dialling `address` would reach the listener at `listening`. `machine`: this machine's addresses. */
export function isOwnAddress(
  address: Address,
  listening: Address,
  machine: readonly string[],
): boolean {
  if (address.port !== listening.port) return false;
  const host = resolveLocalhost(address.host.toLowerCase());
  const own = resolveLocalhost(listening.host.toLowerCase());
  if (host === own || isEveryInterface(host)) return true;
  return isEveryInterface(own) && (/^127\.|^::1$/.test(host) || machine.includes(host));
}

/** Whether this is a loopback host, which no other machine can dial. */
export function isLoopbackHost({ host }: Pick<Address, 'host'>): boolean {
  return /^(?:127\.|::1$|localhost$)/.test(host);
}

/** Whether `host`, the local address of a socket, still belongs to this machine. `machine`: this machine's addresses. */
export function isLocalAddress(host: string, machine: readonly string[]): boolean {
  const bare = host.replace(/^::ffff:/, '');
  return /^127\.|^::1$|^fe80:/.test(bare) || machine.includes(bare);
}

function resolveLocalhost(host: string): string {
  return host === 'localhost' ? '127.0.0.1' : host;
}
