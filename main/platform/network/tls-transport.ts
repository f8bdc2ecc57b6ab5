/**
 * The transport over TCP with TLS 1.3. Certificates are anonymous, so that they reveal nothing to a scanner; the peers
 * authenticate with the session's exported keying material as the channel binding.
 */
import type { Socket } from 'node:net';
import {
  connect,
  createSecureContext,
  createServer,
  type SecureContext,
  type Server,
  type TLSSocket,
} from 'node:tls';
import { type Duplex, getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';
import type { Whereabouts } from '../../../shared/status/peer.ts';
import { lazy } from '../../../shared/util/lazy.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import {
  type Address,
  advertisedAddress,
  dhtKeyOf,
  formatAddress,
  isEveryInterface,
  isLocalAddress,
  isLoopbackHost,
} from '../../util/addresses.ts';
import {
  BINDING_BYTES,
  type Transport,
  type TransportOwner,
  type Channel,
  type DialFailure,
  type ListenAddress,
  NO_ANSWER,
} from '../../peer/network/transport.ts';
import { type Certificate, createCertificate } from './certificate.ts';
import type { LimiterSlot } from '../../peer/network/connection-limiter.ts';
import {
  CONNECT_MS,
  READ_AHEAD_BYTES,
  CRYPTO_HANDSHAKE_MS,
  SLOW_STEP_MS,
} from '../../peer/network/limits.ts';
import { type OverdueHandler, StepTimer } from '../../peer/network/step-timer.ts';
import { TcpListener } from './listener.ts';
import { currentHosts, latestInterfaces, readRoute, watchNetwork } from './network-watch.ts';
import { answerInviteRequest, INVITE_REQUEST_PROTOCOL } from './invite-request.ts';
import { isInOwnSubnet, originOf, whereaboutsOf } from './subnets.ts';
import { connectTcp } from './tcp-connect.ts';

/** The only version that peers accept. */
export const TLS = { minVersion: 'TLSv1.3', maxVersion: 'TLSv1.3' } as const;
/** The exporter label (RFC 5705). */
const BINDING_LABEL = 'EXPORTER-lockstep';

/** A DHT pseudo-address is never looked up in the DNS. */
const DHT_ONLY: DialFailure = { kind: 'silent', why: 'reached through the internet only' };

/** Opens nothing before `listen` or `dial`. */
export class TlsTransport implements Transport<Duplex> {
  readonly #connectMs: number;
  readonly #platform: NodeJS.Platform;
  /** Aborts each dial that is under way. */
  readonly #dialling = new Set<() => void>();
  /** The open sockets of both directions: dialled and accepted. */
  readonly #open = new Set<Socket>();
  /** The accepted sockets that carry an invite request. No connection owns them. */
  readonly #inviteRequests = new Set<Socket>();
  #listener: TcpListener | null = null;
  #isClosed = false;
  #acceptsOthers = false;
  #unwatch = (): void => undefined;

  /** `connectMs`: when a TCP connect is overdue. */
  constructor(connectMs = CONNECT_MS, platform: NodeJS.Platform = process.platform) {
    this.#platform = platform;
    this.#connectMs = connectMs;
  }

  async listen(
    at: Address,
    owner: TransportOwner<Duplex>,
  ): Promise<Result<ListenAddress, NodeJS.ErrnoException>> {
    const listener = new TcpListener(this.#createAcceptHandler(owner), owner);
    this.#listener = listener;
    const followsRoute = isEveryInterface(at.host);
    if (followsRoute) await readRoute();
    const listening = await listener.listen(at);
    if (!listening.ok) return listening;
    const bound = { host: at.host, port: listening.value };
    this.#acceptsOthers = !isLoopbackHost(at);
    const currentAddress = (): string =>
      advertisedAddress(
        bound,
        currentHosts().filter((host) => listener.accepts(host)),
      );
    const onChange = (hosts: readonly string[]): void => {
      owner.onAddressChanged(currentAddress());
      this.#closeStaleSockets(hosts);
    };
    if (!this.#isClosed) this.#unwatch = watchNetwork(onChange, { followsRoute });
    return ok({ ...bound, address: currentAddress() });
  }

  locate(addresses: readonly Address[]): Whereabouts | null {
    const hosts = addresses.map(({ host }) => host);
    return this.#acceptsOthers ? whereaboutsOf(hosts, latestInterfaces()) : null;
  }

  /**
   * The handler of inbound sockets. Only those that the limiter admits are handed to TLS, so a refused one costs no key
   * exchange.
   */
  #createAcceptHandler(owner: TransportOwner<Duplex>): (socket: Socket) => void {
    /** The TCP sockets and their limiter slots, by remote `host:port`. */
    const admitted = new Map<string, { readonly tcp: Socket; readonly slot: LimiterSlot }>();
    const onSecure = (socket: TLSSocket): void => {
      socket.on('error', () => undefined);
      const from = remoteAddressOf(socket);
      const inbound = admitted.get(from);
      if (inbound === undefined) socket.destroy();
      else if (socket.alpnProtocol === INVITE_REQUEST_PROTOCOL) this.#answer(socket, owner);
      else owner.accepted(tlsChannel(socket, from, inbound.tcp), inbound.slot);
    };
    // Its key and context take more than a millisecond, and nobody may call a silent group all day.
    const secure = lazy(() =>
      createTlsServer(createCertificate(), [INVITE_REQUEST_PROTOCOL])
        .on('secureConnection', onSecure)
        .on('tlsClientError', (_error, socket) => socket.destroy()),
    );
    return (socket) => {
      const slot = owner.enter(socket.remoteAddress ?? '', () => socket.destroy());
      if (slot === null) {
        socket.destroy();
        return;
      }
      this.#trackOpen(socket);
      const from = remoteAddressOf(socket);
      admitted.set(from, { tcp: socket, slot });
      socket.once('close', () => {
        slot.release(socket.bytesRead);
        admitted.delete(from);
      });
      const server = secure();
      withMinimalReadAhead(() => server.emit('connection', socket));
    };
  }

  /** The socket never authenticates, so it keeps its limiter slot until it closes. */
  #answer(
    socket: TLSSocket,
    { onInviteRequest = () => err('closed') }: TransportOwner<Duplex>,
  ): void {
    if (this.#isClosed) {
      socket.destroy();
      return;
    }
    this.#inviteRequests.add(socket);
    socket.once('close', () => this.#inviteRequests.delete(socket));
    const channel = tlsChannel(socket, remoteAddressOf(socket));
    void answerInviteRequest(channel, originOf(socket.remoteAddress ?? ''), onInviteRequest);
  }

  /**
   * After a network change, closes the sockets whose local address is gone, so that the peers redial; the system would
   * keep them for minutes.
   */
  #closeStaleSockets(hosts: readonly string[]): void {
    for (const socket of this.#open) {
      if (!isLocalAddress(socket.localAddress ?? '', hosts)) socket.destroy();
    }
  }

  #trackOpen(socket: Socket): void {
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
  }

  dial(
    to: Address,
    _linked?: readonly Address[],
    patienceMs = 0,
    onOverdue?: OverdueHandler,
  ): Promise<Result<Channel<Duplex>, DialFailure>> {
    return this.dialOffering(to, [], patienceMs, onOverdue);
  }

  /** Like `dial`, and offers these ALPN names. */
  dialOffering(
    to: Address,
    protocols: readonly string[],
    patienceMs = 0,
    onOverdue: OverdueHandler = () => false,
  ): Promise<Result<Channel<TLSSocket>, DialFailure>> {
    if (dhtKeyOf(to) !== null) return Promise.resolve(err(DHT_ONLY));
    return new Promise((resolve) => {
      let socket: Socket | null = null;
      const settle = (outcome: Result<Channel<TLSSocket>, DialFailure>): void => {
        steps.stop();
        this.#dialling.delete(abort);
        resolve(outcome);
      };
      const abort = (): void => {
        cancelConnect();
        socket?.destroy();
        settle(err(NO_ANSWER));
      };
      const failed = (error: NodeJS.ErrnoException): void => {
        settle(err(failureOf(error, socket !== null, this.#platform)));
      };
      const steps = new StepTimer(abort, onOverdue);
      const connectMs = this.#connectMs + Math.min(patienceMs, CONNECT_MS);
      // The system ends a lookup by itself, after it has tried each of its name servers.
      steps.begin(connectMs, Infinity);
      const cancelConnect = connectTcp(to, {
        onResolved: () => steps.begin(connectMs),
        // TLS starts only after TCP has connected: most dialled peers are offline, and setting it up costs more than the
        // attempt.
        onDone: (connected) => {
          if (!connected.ok) return failed(connected.error);
          socket = connected.value.on('error', failed).once('close', () => settle(err(NO_ANSWER)));
          steps.begin(CRYPTO_HANDSHAKE_MS + patienceMs);
          const secure = beginTls(socket, protocols);
          secure.on('error', failed);
          secure.once('secureConnect', () => {
            this.#trackOpen(secure);
            settle(ok(tlsChannel(secure, formatAddress(to), connected.value)));
          });
        },
      });
      this.#dialling.add(abort);
    });
  }

  async close(): Promise<void> {
    this.#unwatch();
    this.#isClosed = true;
    for (const abort of this.#dialling) abort();
    for (const socket of this.#inviteRequests) socket.destroy();
    await this.#listener?.close();
  }
}

/**
 * Sockets created inside `make` get {@link READ_AHEAD_BYTES} as their high-water mark. A TLS server has no option for
 * that.
 */
export function withMinimalReadAhead<Made>(make: () => Made): Made {
  const previousDefault = getDefaultHighWaterMark(false);
  setDefaultHighWaterMark(false, READ_AHEAD_BYTES);
  try {
    return make();
  } finally {
    setDefaultHighWaterMark(false, previousDefault);
  }
}

/** The server side of TLS. It listens on no port: its caller emits a `connection` for each open stream. */
export function createTlsServer(
  certificate: Certificate,
  protocols: readonly string[] = [],
): Server {
  return createServer({
    ...TLS,
    ...certificate,
    ...alpnOf(protocols),
    handshakeTimeout: CRYPTO_HANDSHAKE_MS + SLOW_STEP_MS,
  });
}

/** Shared by all dials, because a context costs as much as a key exchange. */
let clientContext: SecureContext | undefined;

/** Starts the client side of TLS over an open stream, without SNI, which would reveal the host name. */
export function beginTls(socket: Duplex, protocols: readonly string[] = []): TLSSocket {
  const secureContext = (clientContext ??= createSecureContext(TLS));
  return withMinimalReadAhead(() =>
    connect({
      socket,
      secureContext,
      ...alpnOf(protocols),
      rejectUnauthorized: false,
      servername: '',
    }),
  );
}

function alpnOf(protocols: readonly string[]): { readonly ALPNProtocols?: string[] } {
  return protocols.length === 0 ? {} : { ALPNProtocols: [...protocols] };
}

/** The channel binding of a session whose handshake is complete (RFC 5705). */
export function bindingOf(socket: TLSSocket): Uint8Array {
  return socket.exportKeyingMaterial(BINDING_BYTES, BINDING_LABEL, Buffer.alloc(0));
}

/** `counted`: the socket whose bytes count as arrived. A TLS socket counts only whole records, the TCP socket below it every byte. */
function tlsChannel(
  socket: TLSSocket,
  address: string,
  counted: Socket = socket,
): Channel<TLSSocket> {
  return {
    stream: socket,
    binding: bindingOf(socket),
    address,
    remoteHost: socket.remoteAddress,
    route: () => ({ kind: 'direct' }),
    countArrivedBytes: () => counted.bytesRead,
  };
}

/** The socket's remote `host:port`. */
export function remoteAddressOf({ remoteAddress = '', remotePort = 0 }: Socket): string {
  return formatAddress({ host: remoteAddress, port: remotePort });
}

function failureOf(
  error: NodeJS.ErrnoException & { readonly address?: string },
  isConnected: boolean,
  platform: NodeJS.Platform,
): DialFailure {
  const why = error.code ?? error.message;
  if (why === 'ECONNREFUSED') return { kind: 'refused', why };
  if (why === 'ECONNRESET' || why === 'EPIPE') return { kind: 'cut', why };
  if (platform === 'darwin' && why === 'EHOSTUNREACH' && isInOwnSubnet(error.address ?? ''))
    return { kind: 'kept-away', why };
  return { kind: isConnected ? 'foreign' : 'silent', why };
}
