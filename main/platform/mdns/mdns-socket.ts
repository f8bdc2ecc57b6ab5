/**
 * The IPv4 multicast socket for mDNS (RFC 6762), on all of this machine's networks. Datagrams that are too large or
 * over the rate limit are dropped before they are parsed.
 */
import { createSocket, type Socket } from 'node:dgram';
import { networkInterfaces } from 'node:os';
import { watchNetwork } from '../network/network-watch.ts';
import type { Logger } from '../../util/logger.ts';
import { SourceRateLimiter } from './rate-limit.ts';

const PORT = 5353;
const MULTICAST_GROUP = '224.0.0.251';
/** The IP TTL that RFC 6762 prescribes. Routers do not forward this multicast group anyway. */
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

/** This machine's address in one subnet. */
interface LocalSubnet {
  readonly address: string;
  readonly netmask: string;
}

export class MdnsSocket implements MulticastSocket {
  readonly #options: MdnsSocketOptions;
  readonly #listener: MulticastListener;
  readonly #limiter = new SourceRateLimiter(DATAGRAMS_PER_SECOND);
  readonly #unwatch: () => void;
  #networks: readonly LocalSubnet[] = [];
  /** Null while the port can't be bound. */
  #socket: Socket | null = null;
  #retry: NodeJS.Timeout | undefined;
  /** The last bind error, so that it is logged only once. */
  #failure = '';

  constructor(options: MdnsSocketOptions, listener: MulticastListener) {
    this.#options = options;
    this.#listener = listener;
    this.#unwatch = watchNetwork(() => listener.ready());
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
      if (to !== undefined && !isInSubnet(network, to)) continue;
      try {
        if (broadcast === null) socket.setMulticastInterface(network.address);
        socket.send(write(network.address), PORT, broadcast ?? MULTICAST_GROUP, failed);
      } catch (error) {
        // The interface has disappeared since it was listed.
        failed(error as Error);
      }
    }
  }

  close(): void {
    this.#unwatch();
    clearTimeout(this.#retry);
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
  }

  #open(): void {
    const socket = createSocket({
      type: 'udp4',
      reuseAddr: true,
      // A synchronous lookup, so that a datagram leaves at once, through the interface that was just selected.
      lookup: (address, _options, done) => done(null, address, 4),
    });
    this.#socket = socket;
    socket.on('error', (error) => this.#onError(socket, error.message));
    socket.on('message', (datagram, { address }) => this.#handleDatagram(datagram, address));
    socket.bind(PORT, () => {
      this.#failure = '';
      socket.setBroadcast(true);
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
    this.#networks = Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ family }) => family === 'IPv4')
      .filter((subnet) => (broadcast === null ? !subnet.internal : isInSubnet(subnet, broadcast)));
    if (broadcast !== null) return;
    for (const { address } of this.#networks) {
      try {
        socket.addMembership(MULTICAST_GROUP, address);
      } catch {
        // Already joined, or the interface has no multicast, like some VPNs.
      }
    }
  }

  #handleDatagram(datagram: Buffer, from: string): void {
    if (datagram.length > DATAGRAM_BYTES_MAX || !datagram.includes(SERVICE_LABEL)) return;
    if (
      !this.#networks.some((network) => isInSubnet(network, from)) ||
      !this.#limiter.tryTake(from)
    )
      return;
    this.#listener.received(datagram, from);
  }
}

function isInSubnet({ address, netmask }: LocalSubnet, host: string): boolean {
  return ((ipv4ToNumber(address) ^ ipv4ToNumber(host)) & ipv4ToNumber(netmask)) === 0;
}

function ipv4ToNumber(ipv4: string): number {
  return ipv4.split('.').reduce((number, part) => number * 256 + Number(part), 0);
}
