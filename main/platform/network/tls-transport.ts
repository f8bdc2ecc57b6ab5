/**
 * TLS 1.3 over TCP. The certificates prove nothing, so that a stranger learns nothing from them; the exported
 * keying material of a session is what the two ends prove themselves with.
 */
import { connect as connectTcp, type Socket } from 'node:net';
import {
  connect,
  createServer as createTlsServer,
  type Server as TlsServer,
  type TLSSocket,
} from 'node:tls';
import { type Duplex, getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';
import { err, ok, type Result } from '../../../shared/result.ts';
import {
  type Address,
  dhtKeyOf,
  formatAddress,
  isOfMachine,
  toldAddress,
} from '../../peer/network/addresses.ts';
import { toldHosts } from './interfaces.ts';
import {
  BINDING_BYTES,
  type Transport,
  type TransportOwner,
  type Channel,
  type DialFailure,
  type Listening,
} from '../../peer/network/transport.ts';
import { createCertificate } from './certificate.ts';
import type { Guest } from '../../peer/network/connection-limiter.ts';
import { CONNECT_MS, READ_AHEAD_BYTES, SECURE_MS } from '../../peer/network/limits.ts';
import { Listener } from './listener.ts';
import { watchNetwork } from './network-watch.ts';

/** The one version that peers speak. */
export const TLS = { minVersion: 'TLSv1.3', maxVersion: 'TLSv1.3' } as const;
/** Names the use of the exported bytes, as RFC 5705 asks. */
const BINDING_LABEL = 'EXPORTER-lockstep';

/** What the system and OpenSSL say where nobody listens, and where somebody hangs up. */
const REFUSED: ReadonlySet<string> = new Set(['ECONNREFUSED']);
const CUT: ReadonlySet<string> = new Set(['ECONNRESET', 'EPIPE']);

/** Nobody is asked for such a name. */
const NO_MACHINE: DialFailure = { kind: 'silent', why: 'reached through the internet only' };

/** Makes a carrier. Nothing is opened before `listen` and `dial`. `connectMs`: how long a machine may take to accept. */
export function createTlsTransport(connectMs = CONNECT_MS): Transport<Duplex> {
  const transport = new TlsTransport(connectMs);
  return {
    listen: (at, owner) => transport.listen(at, owner),
    dial: (to) => transport.dial(to),
    close: () => transport.close(),
  };
}

class TlsTransport {
  readonly #connectMs: number;
  readonly #dialling = new Set<Socket>();
  /** The open sockets of both directions: dialled and accepted. */
  readonly #open = new Set<Socket>();
  #listener: Listener | null = null;
  #unwatch = (): void => undefined;

  constructor(connectMs: number) {
    this.#connectMs = connectMs;
  }

  async listen(
    at: Address,
    owner: TransportOwner<Duplex>,
  ): Promise<Result<Listening, NodeJS.ErrnoException>> {
    const listener = new Listener(this.#receiver(owner), owner);
    this.#listener = listener;
    const listening = await listener.listen(at);
    if (!listening.ok) return listening;
    const place = { host: at.host, port: listening.value };
    const told = (): string =>
      toldAddress(
        place,
        toldHosts().filter((each) => listener.hears(each)),
      );
    this.#unwatch = watchNetwork((hosts) => {
      owner.moved(told());
      this.#moved(hosts);
    });
    return ok({ ...place, address: told() });
  }

  /** Takes those who come in. Only guests that are let in are handed to TLS, so that those sent away cost no key exchange. */
  #receiver(owner: TransportOwner<Duplex>): (socket: Socket) => void {
    const secure = createTlsServer({
      ...TLS,
      ...createCertificate(),
      handshakeTimeout: SECURE_MS,
    });
    const guests = admitTo(secure, owner);
    return (socket) => {
      const guest = owner.enter(socket.remoteAddress ?? '', () => socket.destroy());
      if (guest === null) {
        socket.destroy();
        return;
      }
      this.#keep(socket);
      const from = placeOf(socket);
      guests.set(from, guest);
      socket.once('close', () => {
        guest.leave(socket.bytesRead);
        guests.delete(from);
      });
      readingLittleAhead(() => secure.emit('connection', socket));
    };
  }

  /**
   * This computer is in another network. The system goes on for minutes with connections that left from an address which
   * is gone, so these are closed, and the peers dial anew.
   */
  #moved(now: readonly string[]): void {
    for (const socket of this.#open) {
      if (!isOfMachine(socket.localAddress ?? '', now)) socket.destroy();
    }
  }

  #keep(socket: Socket): void {
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
  }

  dial(to: Address): Promise<Result<Channel<Duplex>, DialFailure>> {
    if (dhtKeyOf(to) !== null) return Promise.resolve(err(NO_MACHINE));
    return new Promise((resolve) => {
      const socket = connectTcp({ ...to, noDelay: true });
      this.#dialling.add(socket);
      let isConnected = false;
      let timer = setTimeout(() => socket.destroy(), this.#connectMs);
      const settle = (outcome: Result<Channel<Duplex>, DialFailure>): void => {
        clearTimeout(timer);
        this.#dialling.delete(socket);
        resolve(outcome);
      };
      const failed = (error: NodeJS.ErrnoException): void => {
        settle(err(failureOf(error, isConnected)));
      };
      // Most of those that are dialled are away, and what TLS prepares costs more than the question who is there.
      socket.once('connect', () => {
        isConnected = true;
        clearTimeout(timer);
        timer = setTimeout(() => socket.destroy(), SECURE_MS);
        const secure = beginTls(socket);
        secure.on('error', failed);
        secure.once('secureConnect', () => {
          this.#keep(secure);
          settle(ok(tlsChannel(secure, formatAddress(to))));
        });
      });
      socket.on('error', failed);
      socket.once('close', () => settle(err({ kind: 'silent', why: 'no answer' })));
    });
  }

  async close(): Promise<void> {
    this.#unwatch();
    for (const socket of this.#dialling) socket.destroy();
    await this.#listener?.close();
  }
}

/** Hands channels over as soon as they are secret. Guests are found by their `host:port`. */
function admitTo(secure: TlsServer, owner: TransportOwner<Duplex>): Map<string, Guest> {
  const guests = new Map<string, Guest>();
  secure.on('secureConnection', (socket) => {
    socket.on('error', () => undefined);
    const from = placeOf(socket);
    const guest = guests.get(from);
    if (guest === undefined) socket.destroy();
    else owner.accepted(tlsChannel(socket, from), guest);
  });
  secure.on('tlsClientError', (_error, socket) => socket.destroy());
  return guests;
}

/**
 * Sockets that are made meanwhile read no more than {@link READ_AHEAD_BYTES} while nobody takes it. A TLS server has no
 * option for that.
 */
export function readingLittleAhead<Made>(make: () => Made): Made {
  const usual = getDefaultHighWaterMark(false);
  setDefaultHighWaterMark(false, READ_AHEAD_BYTES);
  try {
    return make();
  } finally {
    setDefaultHighWaterMark(false, usual);
  }
}

/** The caller's end of a session over an open stream. No name of the host goes out in the clear. */
export function beginTls(socket: Duplex): TLSSocket {
  return readingLittleAhead(() =>
    connect({ socket, ...TLS, rejectUnauthorized: false, servername: '' }),
  );
}

/** The channel binding of a session whose handshake is complete (RFC 5705). */
export function bindingOf(socket: TLSSocket): Uint8Array {
  return socket.exportKeyingMaterial(BINDING_BYTES, BINDING_LABEL, Buffer.alloc(0));
}

function tlsChannel(socket: TLSSocket, address: string): Channel<Duplex> {
  return { stream: socket, binding: bindingOf(socket), address, way: () => ({ kind: 'direct' }) };
}

function placeOf({ remoteAddress = '', remotePort = 0 }: Socket): string {
  return formatAddress({ host: remoteAddress, port: remotePort });
}

function failureOf(error: NodeJS.ErrnoException, isConnected: boolean): DialFailure {
  const why = error.code ?? error.message;
  if (REFUSED.has(why)) return { kind: 'refused', why };
  if (CUT.has(why)) return { kind: 'cut', why };
  return { kind: isConnected ? 'foreign' : 'silent', why };
}
