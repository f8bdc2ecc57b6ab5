/**
 * The multicast sockets for mDNS (RFC 6762), one per IP version, on all of this machine's networks. Datagrams that
 * are too large or over the rate limit are dropped before they are parsed.
 */
import { createSocket, type Socket } from 'node:dgram';
import { BlockList, isIPv4, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { advertisedHosts } from '../network/interfaces.ts';
import { watchNetwork } from '../network/network-watch.ts';
import type { Logger } from '../../util/logger.ts';
import { SourceRateLimiter } from './rate-limit.ts';

const PORT = 5353;
const MULTICAST_GROUPS = { IPv4: '224.0.0.251', IPv6: 'ff02::fb' } as const;
/** The IP TTL that RFC 6762 prescribes. Routers do not forward these multicast groups anyway. */
const MULTICAST_TTL = 255;
/** The longest message of mDNS, bytes (RFC 6762). */
const DATAGRAM_BYTES_MAX = 9_000;
/** A cheap filter: datagrams without this string, such as those of printers and televisions, are ignored. */
const SERVICE_LABEL = '_lockstep';
/**
 * Maximum datagrams per second, per host and in total. An app that starts among fifty others receives all their answers at
 * once, and replies to each. In a larger network some are dropped, and the query is repeated a second later.
 */
const DATAGRAMS_PER_SECOND = { fromOne: 50, fromAll: 200 };
/** How often binding is retried: another program may hold the port exclusively. */
const RETRY_MS = 5_000;

export interface MulticastListener {
  /** The socket has opened, or the network has changed. */
  readonly ready: () => void;
  /** `from`: the sender's address, which is in one of this machine's subnets. */
  readonly received: (datagram: Uint8Array, from: string) => void;
}

/** Sends to all hosts in this machine's networks. Tests have a fake of it. */
export interface MulticastSocket {
  /**
   * Multicasts in every network, or only in the one that contains `to`. `write` gets this machine's address in that
   * network.
   */
  readonly send: (write: (host: string) => Uint8Array, to?: string) => void;
  readonly close: () => void;
}

interface MdnsSocketOptions {
  readonly logger: Logger;
  /** A broadcast address in place of mDNS, for tests that stay on this computer. */
  readonly broadcast: string | null;
}

type Family = 'IPv4' | 'IPv6';

/** This machine's address in one subnet. */
interface LocalSubnet {
  readonly address: string;
  /** The interface, as the socket options for multicast name it. */
  readonly multicastInterface: string;
  readonly contains: (host: string) => boolean;
}

export class MdnsSocket implements MulticastSocket {
  readonly #options: MdnsSocketOptions;
  readonly #listener: MulticastListener;
  readonly #sockets = new Map<Family, FamilySocket>();
  readonly #unwatch: () => void;

  constructor(options: MdnsSocketOptions, listener: MulticastListener) {
    this.#options = options;
    this.#listener = listener;
    this.#unwatch = watchNetwork(() => {
      this.#open();
      listener.ready();
    });
    this.#open();
  }

  send(write: (host: string) => Uint8Array, to?: string): void {
    for (const socket of this.#sockets.values()) socket.send(write, to);
  }

  close(): void {
    this.#unwatch();
    for (const socket of this.#sockets.values()) socket.close();
  }

  /** IPv6 waits for its first address, since a system may lack it. */
  #open(): void {
    const hasIPv6 = this.#options.broadcast === null && ipv6Subnets().length > 0;
    for (const family of hasIPv6 ? (['IPv4', 'IPv6'] as const) : (['IPv4'] as const))
      if (!this.#sockets.has(family))
        this.#sockets.set(family, new FamilySocket(family, this.#options, this.#listener));
  }
}

class FamilySocket implements MulticastSocket {
  readonly #family: Family;
  readonly #options: MdnsSocketOptions;
  readonly #listener: MulticastListener;
  readonly #limiter = new SourceRateLimiter(DATAGRAMS_PER_SECOND);
  #networks: readonly LocalSubnet[] = [];
  /** Null while the port can't be bound. */
  #socket: Socket | null = null;
  #retry: NodeJS.Timeout | undefined;
  /** The last bind error, so that it is logged only once. */
  #failure = '';

  constructor(family: Family, options: MdnsSocketOptions, listener: MulticastListener) {
    this.#family = family;
    this.#options = options;
    this.#listener = listener;
    this.#open();
  }

  send(write: (host: string) => Uint8Array, to?: string): void {
    const socket = this.#socket;
    if (socket === null) return;
    if (to === undefined) this.#join(socket);
    const { broadcast, logger } = this.#options;
    const failed = (error: Error | null): void => {
      if (error !== null) logger.debug('nearby-not-said', { why: error.message });
    };
    for (const network of this.#networks) {
      if (to !== undefined && !network.contains(to)) continue;
      const datagram = write(network.address);
      if (this.#family === 'IPv6') {
        sendByIPv6(network, datagram, failed);
        continue;
      }
      try {
        if (broadcast === null) socket.setMulticastInterface(network.multicastInterface);
        socket.send(datagram, PORT, broadcast ?? MULTICAST_GROUPS.IPv4, failed);
      } catch (error) {
        // The interface has disappeared since it was listed.
        failed(error as Error);
      }
    }
  }

  close(): void {
    clearTimeout(this.#retry);
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
  }

  #open(): void {
    const socket = socketOf(this.#family);
    this.#socket = socket;
    socket.on('error', (error) => this.#onError(socket, error.message));
    socket.on('message', (datagram, { address }) => this.#handleDatagram(datagram, address));
    socket.bind(PORT, () => {
      this.#failure = '';
      if (this.#family === 'IPv4') socket.setBroadcast(true);
      socket.setMulticastTTL(MULTICAST_TTL);
      this.#join(socket);
      this.#listener.ready();
    });
  }

  #onError(socket: Socket, why: string): void {
    if (this.#socket !== socket) return;
    this.#socket = null;
    socket.close();
    if (why !== this.#failure) this.#options.logger.warn('nearby-failed', { why });
    this.#failure = why;
    this.#retry = setTimeout(() => this.#open(), RETRY_MS);
  }

  /** Joins the multicast group on every current interface. */
  #join(socket: Socket): void {
    const { broadcast } = this.#options;
    this.#networks = this.#family === 'IPv4' ? ipv4Subnets(broadcast) : ipv6Subnets();
    if (broadcast !== null) return;
    for (const { multicastInterface } of this.#networks) {
      try {
        socket.addMembership(MULTICAST_GROUPS[this.#family], multicastInterface);
      } catch {
        // Already joined, or the interface has no multicast, like some VPNs.
      }
    }
  }

  #handleDatagram(datagram: Buffer, from: string): void {
    if (datagram.length > DATAGRAM_BYTES_MAX || !datagram.includes(SERVICE_LABEL)) return;
    if (!this.#networks.some((network) => network.contains(from)) || !this.#limiter.tryTake(from))
      return;
    this.#listener.received(datagram, from);
  }
}

function socketOf(family: Family): Socket {
  return createSocket({
    type: family === 'IPv4' ? 'udp4' : 'udp6',
    ipv6Only: family === 'IPv6',
    reuseAddr: true,
    // A synchronous lookup, so that a datagram leaves at once, through the interface that was just selected.
    lookup: (address, _options, done) => done(null, address, family === 'IPv4' ? 4 : 6),
  });
}

/**
 * Sends from a socket that is bound to the subnet's address. The system would choose the link-local one, but a beacon holds only for its
 * source address, which the receiver dials and passes on to other members.
 */
function sendByIPv6(
  { address, multicastInterface }: LocalSubnet,
  datagram: Uint8Array,
  done: (error: Error | null) => void,
): void {
  const socket = socketOf('IPv6');
  const end = (error: Error | null): void => {
    socket.close();
    done(error);
  };
  socket.once('error', end);
  socket.bind(PORT, address, () => {
    try {
      socket.setMulticastInterface(multicastInterface);
      socket.setMulticastTTL(MULTICAST_TTL);
      socket.send(datagram, PORT, MULTICAST_GROUPS.IPv6, end);
    } catch (error) {
      end(error as Error);
    }
  });
}

function ipv4Subnets(broadcast: string | null): LocalSubnet[] {
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && (broadcast !== null || !internal))
    .map(({ address, netmask }) => ({
      address,
      multicastInterface: address,
      contains: (host: string) =>
        isIPv4(host) &&
        ((ipv4ToNumber(address) ^ ipv4ToNumber(host)) & ipv4ToNumber(netmask)) === 0,
    }))
    .filter(({ contains }) => broadcast === null || contains(broadcast));
}

/** One for each advertised address. A subnet is a /64 whatever the netmask says: DHCPv6 assigns a /128. */
function ipv6Subnets(): LocalSubnet[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) => {
    // Windows names an interface by its index, which is the scope of its link-local address.
    const zone =
      process.platform === 'win32' ? addresses.find(({ scopeid }) => scopeid)?.scopeid : name;
    return advertisedHosts([], { [name]: addresses })
      .filter((address) => isIPv6(address))
      .map((address) => {
        const subnet = new BlockList();
        subnet.addSubnet(address, 64, 'ipv6');
        return {
          address,
          multicastInterface: `::%${zone ?? 0}`,
          contains: (host: string) => isIPv6(host) && subnet.check(host, 'ipv6'),
        };
      });
  });
}

function ipv4ToNumber(ipv4: string): number {
  return ipv4.split('.').reduce((number, part) => number * 256 + Number(part), 0);
}
