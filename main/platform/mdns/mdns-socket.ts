/**
 * Datagrams to and from all computers in the same networks: the port and the address of mDNS (RFC 6762), by IPv4. What
 * is too large, or comes too fast, is dropped before anybody reads it.
 */
import { createSocket, type Socket } from 'node:dgram';
import { networkInterfaces } from 'node:os';
import { watchNetwork } from '../network/network-watch.ts';
import type { Logger } from '../../peer/logger.ts';
import { SourceRateLimiter } from './rate-limit.ts';

const PORT = 5353;
const EVERYBODY = '224.0.0.251';
/** As RFC 6762 has it. A router passes none of it on. */
const HOPS = 255;
/** The longest message of mDNS, bytes (RFC 6762). */
const DATAGRAM_BYTES_MAX = 9_000;
/** Datagrams are for Lockstep if this is in them. Printers and televisions say a lot. */
const FOR_LOCKSTEP = '_lockstep';
/**
 * Datagrams within a second, from one computer and from all. A newcomer among fifty others hears them all at once, and says
 * something to each. What is dropped among more of them is said again a second later.
 */
const DATAGRAMS_A_SECOND = { fromOne: 50, fromAll: 200 };
/** Another program may hold the port for itself. So often it is tried again, milliseconds. */
const RETRY_MS = 5_000;

/** Who listens to a radio. */
export interface Listener {
  /** From now on others can be heard, in these networks for the first time. */
  readonly tuned: () => void;
  /** `from`: the address of a computer in one of the networks of this one. */
  readonly heard: (datagram: Uint8Array, from: string) => void;
}

/** A way to talk to all computers in the same networks. */
export interface Air {
  /**
   * Says something in every network; with `to` only where that computer is. `write` gets the address that this computer
   * has there.
   */
  readonly say: (write: (host: string) => Uint8Array, to?: string) => void;
  readonly close: () => void;
}

interface RadioOptions {
  readonly log: Logger;
  /** A broadcast address in place of mDNS, for tests that stay on this computer. */
  readonly broadcast: string | null;
}

/** A network that this computer is in. */
interface Network {
  readonly address: string;
  readonly netmask: string;
}

export class MdnsSocket implements Air {
  readonly #options: RadioOptions;
  readonly #listener: Listener;
  readonly #quota = new SourceRateLimiter(DATAGRAMS_A_SECOND);
  readonly #unwatch: () => void;
  #networks: readonly Network[] = [];
  /** Null while the port can't be had. */
  #socket: Socket | null = null;
  #retry: NodeJS.Timeout | undefined;
  /** Why the port could not be had the last time. */
  #failure = '';

  constructor(options: RadioOptions, listener: Listener) {
    this.#options = options;
    this.#listener = listener;
    this.#unwatch = watchNetwork(() => listener.tuned());
    this.#open();
  }

  say(write: (host: string) => Uint8Array, to?: string): void {
    const socket = this.#socket;
    if (socket === null) return;
    if (to === undefined) this.#join(socket);
    const { broadcast, log } = this.#options;
    const failed = (error: Error | null): void => {
      if (error !== null) log.debug('nearby-not-said', { why: error.message });
    };
    for (const network of this.#networks) {
      if (to !== undefined && !isIn(network, to)) continue;
      try {
        if (broadcast === null) socket.setMulticastInterface(network.address);
        socket.send(write(network.address), PORT, broadcast ?? EVERYBODY, failed);
      } catch (error) {
        // This network is gone since the last look.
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
      // Addresses are no names to look up. This way a datagram leaves at once, by the interface that was just chosen.
      lookup: (address, _options, done) => done(null, address, 4),
    });
    this.#socket = socket;
    socket.on('error', (error) => this.#failed(socket, error.message));
    socket.on('message', (datagram, { address }) => this.#hear(datagram, address));
    socket.bind(PORT, () => {
      this.#failure = '';
      socket.setBroadcast(true);
      socket.setMulticastTTL(HOPS);
      this.#join(socket);
      this.#listener.tuned();
    });
  }

  #failed(socket: Socket, why: string): void {
    if (this.#socket !== socket) return;
    this.#socket = null;
    socket.close();
    if (why !== this.#failure) this.#options.log.warn('nearby-failed', { why });
    this.#failure = why;
    this.#retry = setTimeout(() => this.#open(), RETRY_MS);
  }

  /** Listens in every network that this computer is in now. */
  #join(socket: Socket): void {
    const { broadcast } = this.#options;
    this.#networks = Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ family }) => family === 'IPv4')
      .filter((each) => (broadcast === null ? !each.internal : isIn(each, broadcast)));
    if (broadcast !== null) return;
    for (const { address } of this.#networks) {
      try {
        socket.addMembership(EVERYBODY, address);
      } catch {
        // It listens there already, or this network has nothing of the kind, as some VPNs.
      }
    }
  }

  #hear(datagram: Buffer, from: string): void {
    if (datagram.length > DATAGRAM_BYTES_MAX || !datagram.includes(FOR_LOCKSTEP)) return;
    if (!this.#networks.some((network) => isIn(network, from)) || !this.#quota.take(from)) return;
    this.#listener.heard(datagram, from);
  }
}

/** Whether a computer with this address is in the network. */
function isIn({ address, netmask }: Network, host: string): boolean {
  return ((numberOf(address) ^ numberOf(host)) & numberOf(netmask)) === 0;
}

function numberOf(ipv4: string): number {
  return ipv4.split('.').reduce((number, part) => number * 256 + Number(part), 0);
}
