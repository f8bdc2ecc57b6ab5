/**
 * Two man-in-the-middle proxies: one records, alters, injects and replays raw bytes; the other terminates TLS on both
 * sides.
 */
import { once } from 'node:events';
import { type AddressInfo, type Server, type Socket, connect, createServer } from 'node:net';
import type { Duplex } from 'node:stream';
import { ConnectionLimiter } from '../../main/peer/network/connection-limiter.ts';
import { TlsTransport } from '../../main/platform/network/tls-transport.ts';
import { loopback, type TestNetwork } from './test-network.ts';

/** Transforms an intercepted chunk; the default forwards it unchanged. */
export type ChunkTamper = (piece: Buffer) => readonly Buffer[];

const untouched: ChunkTamper = (piece) => [piece];

/** A proxy in front of one port. */
export class Wiretap {
  /** All intercepted bytes, in both directions. */
  readonly heard: Buffer[] = [];
  touch = untouched;
  /** The forwarding target. */
  target = 0;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor() {
    this.#server = createServer({ noDelay: true }, (from) => {
      const to = connect({ host: '127.0.0.1', port: this.target, noDelay: true });
      this.#pass(from, to);
      this.#pass(to, from);
    });
  }

  static async open(): Promise<Wiretap> {
    const tap = new Wiretap();
    tap.#server.listen(0, '127.0.0.1');
    await once(tap.#server, 'listening');
    return tap;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  #pass(from: Socket, to: Socket): void {
    this.#sockets.add(from);
    from.on('error', () => undefined);
    from.on('data', (piece: Buffer) => {
      this.heard.push(piece);
      for (const each of this.touch(piece)) if (!to.destroyed) to.write(each);
    });
    from.on('close', () => {
      this.#sockets.delete(from);
      to.destroy();
    });
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}

/** Terminates TLS with both peers, posing as the other to each, and forwards the plaintext. */
export class TlsInterceptor {
  /** The intercepted plaintext. */
  readonly words: Buffer[] = [];
  target = 0;
  readonly #carrier = new TlsTransport();
  readonly #gate = new ConnectionLimiter(() => performance.now());
  #port = 0;

  static async open(): Promise<TlsInterceptor> {
    const impostor = new TlsInterceptor();
    await impostor.#listen();
    return impostor;
  }

  get port(): number {
    return this.#port;
  }

  async #listen(): Promise<void> {
    const at = { host: '127.0.0.1', port: 0 };
    const listening = await this.#carrier.listen(at, {
      enter: (from, close) => this.#gate.enter(from, close),
      accepted: ({ stream }) => void this.#passOn(stream),
      onAddressChanged: () => undefined,
      onDhtReachability: () => undefined,
      failed: () => undefined,
    });
    if (!listening.ok) throw listening.error;
    this.#port = listening.value.port;
  }

  async #passOn(stream: Duplex): Promise<void> {
    const other = await this.#carrier.dial({ host: '127.0.0.1', port: this.target });
    if (!other.ok) {
      stream.destroy();
      return;
    }
    for (const one of [stream, other.value.stream]) {
      one.on('data', (piece: Buffer) => this.words.push(piece));
    }
    stream.pipe(other.value.stream).pipe(stream);
  }

  close(): void {
    void this.#carrier.close();
  }
}

/** A network in which every peer is reached through its own man in the middle. */
export class InterceptedNetwork<Tap extends Wiretap | TlsInterceptor> implements TestNetwork {
  readonly taps: ReadonlyMap<number, Tap>;
  readonly hostOf = loopback.hostOf;
  readonly portOf = loopback.portOf;
  readonly wrapOf = loopback.wrapOf;

  private constructor(taps: ReadonlyMap<number, Tap>) {
    this.taps = taps;
  }

  static async open<Tap extends Wiretap | TlsInterceptor>(
    ids: readonly number[],
    openTap: () => Promise<Tap>,
  ): Promise<InterceptedNetwork<Tap>> {
    const taps = new Map<number, Tap>();
    for (const id of ids) taps.set(id, await openTap());
    return new InterceptedNetwork(taps);
  }

  argsOf(id: number): readonly string[] {
    const others = [...this.taps].filter(([other]) => other !== id);
    return others.flatMap(([other, { port }]) => ['--dial', `${other}=127.0.0.1:${port}`]);
  }

  listening(id: number, port: number): void {
    const tap = this.taps.get(id);
    if (tap !== undefined) tap.target = port;
  }

  close(): Promise<void> {
    for (const tap of this.taps.values()) tap.close();
    return Promise.resolve();
  }
}
