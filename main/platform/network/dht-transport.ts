/**
 * Streams through the public network of HyperDHT. They reach peers behind routers, where no TCP connection
 * does: both ends punch a hole through their routers, or a member passes the sealed bytes on. Each peer is found by a key
 * of its own, which says nothing about its group. The streams are secret by the Noise protocol; what the
 * two ends prove themselves with is the hash of its handshake. The library is loaded when it is first needed.
 */
import type { Server as RelayServer } from 'blind-relay';
import type HyperDHT from 'hyperdht';
import type { KeyPair, Server, Stream } from 'hyperdht';
import { must } from '../../../shared/assert.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { err, ok, type Result } from '../../../shared/result.ts';
import { type Address, dhtAddress, dhtKeyOf, formatAddress } from '../../peer/network/addresses.ts';
import { hmac, type Identity, identityWith } from '../../peer/keys/identity.ts';
import type {
  Transport,
  TransportOwner,
  Channel,
  DialFailure,
  Listening,
  Route,
} from '../../peer/network/transport.ts';
import type { DhtOptions } from '../../peer/platform/network.ts';
import { withTimeout } from '../../peer/with-timeout.ts';
import { DhtStream } from './dht-stream.ts';
import { CLOSE_MS, FOUND_LOOK_MS, PUNCH_MS, RANDOM_PUNCH_MS } from '../../peer/network/limits.ts';

/** Makes a carrier. Nothing is loaded and opened before `listen` and `dial`. */
export function createDhtTransport(options: DhtOptions): Transport {
  const transport = new DhtTransport(options);
  return {
    listen: (_at, owner) => transport.listen(owner),
    dial: (to, linked = []) => transport.dial(to, linked),
    close: () => transport.close(),
  };
}

/** The library with what this peer does for others. */
interface Node {
  readonly dht: HyperDHT;
  readonly relay: RelayServer;
}

class DhtTransport {
  readonly #options: DhtOptions;
  /** Others find this peer by its public key. */
  readonly #place: Identity;
  readonly #dialling = new Set<Stream>();
  readonly #open = new Set<Stream>();
  /** Streams to peers that pass bytes on, with the keys of these. */
  readonly #relays = new Map<Stream, Uint8Array>();
  #node: Promise<Node> | null = null;
  #server: Server | null = null;
  #watching: NodeJS.Timeout | undefined;
  #isClosing = false;

  constructor(options: DhtOptions) {
    this.#options = options;
    this.#place = identityWith(hmac(options.privateKey, Buffer.from('lockstep place')));
  }

  /** Resolves at once; others find this peer as soon as the network has heard of it. */
  listen(owner: TransportOwner): Promise<Result<Listening, NodeJS.ErrnoException>> {
    void this.#join().then(
      (node) => this.#announce(node, owner).catch((error: Error) => owner.failed(error.message)),
      (error: Error) => owner.found(false, error.message),
    );
    const at = dhtAddress(this.#place.publicKey);
    return Promise.resolve(ok({ ...at, address: formatAddress(at) }));
  }

  async #announce({ dht, relay }: Node, owner: TransportOwner): Promise<void> {
    if (this.#isClosing) return;
    this.#server = dht.createServer({ reusableSocket: true }, (stream) => {
      stream.on('error', () => undefined);
      if (this.#isRelayed(stream)) {
        // The two whose bytes it passes on see for themselves when one of them is gone.
        relay.accept(stream, { id: stream.remotePublicKey }).on('error', () => undefined);
      } else {
        forgetLostWay(dht, stream, stream.remotePublicKey);
        this.#accept(stream, owner);
      }
    });
    await this.#server.listen(keyPairOf(this.#place));
    this.#watch(this.#server, dht, owner);
  }

  /** Tells whether the network knows this peer. While it does not, this peer asks again. */
  #watch(server: Server, dht: HyperDHT, owner: TransportOwner): void {
    let wasFound: boolean | null = null;
    const look = (): void => {
      if (this.#isClosing) return;
      const isFound = server.relayAddresses.length > 0 && dht.online;
      if (isFound !== wasFound) owner.found(isFound);
      wasFound = isFound;
      if (!isFound) server.refresh();
      this.#watching = setTimeout(look, FOUND_LOOK_MS);
    };
    look();
  }

  #accept(stream: Stream, owner: TransportOwner): void {
    const from = must(stream.rawStream, 'an open stream leads somewhere');
    const guest = owner.enter(from.remoteHost, () => stream.destroy());
    if (guest === null) {
      stream.destroy();
      return;
    }
    stream.once('close', () => guest.leave());
    const address = formatAddress({ host: from.remoteHost, port: from.remotePort });
    owner.accepted(this.#channelOf(stream, address), guest);
  }

  /**
   * Both ends try to get through their routers. Until they have, one of the peers that this one is linked with passes the
   * bytes on, so that nobody waits; where there is no way through, it goes on doing so.
   */
  async dial(to: Address, linked: readonly Address[]): Promise<Result<Channel, DialFailure>> {
    const key = must(dhtKeyOf(to), 'this carrier dials keys');
    const relays = linked.flatMap((address) => {
      const relay = dhtKeyOf(address);
      return relay === null || relay === key ? [] : [Buffer.from(relay, 'hex')];
    });
    const node = await this.#join().catch(missing);
    if (node === null) return err({ kind: 'silent', why: 'a part of Lockstep is missing' });
    if (this.#isClosing) return err({ kind: 'silent', why: 'this peer closes' });
    const { dht } = node;
    const stream = dht.connect(Buffer.from(key, 'hex'), {
      keyPair: keyPairOf(this.#place),
      relayThrough: relays.length === 0 ? null : relays,
    });
    forgetLostWay(dht, stream, Buffer.from(key, 'hex'));
    this.#dialling.add(stream);
    return new Promise((resolve) => {
      const timer = setTimeout(() => stream.destroy(), PUNCH_MS);
      const settle = (outcome: Result<Channel, DialFailure>): void => {
        clearTimeout(timer);
        this.#dialling.delete(stream);
        resolve(outcome);
      };
      stream.once('open', () => settle(ok(this.#channelOf(stream, formatAddress(to)))));
      stream.on('error', ({ code, message }: NodeJS.ErrnoException) => {
        const why = code === 'PEER_NOT_FOUND' ? 'not online' : (code ?? message);
        settle(err({ kind: 'silent', why }));
      });
      stream.once('close', () => settle(err({ kind: 'silent', why: 'no answer' })));
    });
  }

  #channelOf(stream: Stream, address: string): Channel {
    this.#open.add(stream);
    stream.once('close', () => this.#open.delete(stream));
    const binding = hmac(stream.handshakeHash, Buffer.from('lockstep binding'));
    const duplex = new DhtStream(stream);
    duplex.on('error', () => undefined);
    return { stream: duplex, binding, address, way: () => this.#wayOf(stream) };
  }

  /** Bytes that go where a relay is go through it, unless that is the peer itself. */
  #wayOf({ rawStream, remotePublicKey }: Stream): Route {
    for (const [relay, key] of this.#relays) {
      const isThere =
        relay.rawStream?.remoteHost === rawStream?.remoteHost &&
        relay.rawStream?.remotePort === rawStream?.remotePort;
      if (isThere && !bytesEqual(key, remotePublicKey)) {
        return { kind: 'relayed', key: Buffer.from(key).toString('hex') };
      }
    }
    return { kind: 'internet' };
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    clearTimeout(this.#watching);
    const node = await this.#node?.catch(missing);
    if (node === undefined || node === null) return;
    const { dht } = node;
    for (const stream of this.#dialling) stream.destroy();
    const gone = [...this.#open].map(
      (stream) => new Promise<void>((resolve) => stream.once('close', () => resolve())),
    );
    // The network forgets this peer, if it hears of it in time.
    await withTimeout(Promise.all([this.#server?.close(), ...gone]), CLOSE_MS);
    await dht.destroy({ force: true });
  }

  /** Rejects if the addons of the library are missing, or the system keeps them out. */
  #join(): Promise<Node> {
    this.#node ??= this.#load();
    return this.#node;
  }

  async #load(): Promise<Node> {
    const [{ default: Dht }, { Server }] = await Promise.all([
      import('hyperdht'),
      import('blind-relay'),
    ]);
    const { bootstrap } = this.#options;
    const isLocal = bootstrap?.every((node) => node.startsWith('127.')) === true;
    const dht = new Dht({
      ...(bootstrap !== null && { bootstrap }),
      ...(isLocal && { host: '127.0.0.1' }),
      // This peer serves its group, and is no node of the public network.
      ephemeral: true,
      randomPunchInterval: RANDOM_PUNCH_MS,
    });
    const connect = dht.connect.bind(dht);
    // The library calls relays by itself, and without options. They know a member by the keys of the group, and are reached
    // by the way through the routers that a link has found already.
    dht.connect = (key, options) => {
      const keyPair = this.#groups() ?? keyPairOf(this.#place);
      const stream = connect(key, { reusableSocket: isSafeAgain(dht, key), keyPair, ...options });
      if (options === undefined) {
        this.#relays.set(stream, key);
        stream.once('close', () => this.#relays.delete(stream));
      }
      return stream;
    };
    const createStream = (options: object): unknown =>
      dht.createRawStream({ ...options, framed: true });
    return { dht, relay: new Server({ createStream }) };
  }

  /** A caller with the keys of the group wants bytes passed on, to another peer of the group. */
  #isRelayed({ remotePublicKey }: Stream): boolean {
    const keys = this.#groups();
    return keys !== null && bytesEqual(keys.publicKey, remotePublicKey);
  }

  /** Everybody who has the key of the group has these. */
  #groups(): KeyPair | null {
    const key = this.#options.group();
    return key === null ? null : relayKeys(key);
  }
}

/** `listen` has told the reason. */
function missing(): null {
  return null;
}

/** With these keys a peer shows a member that it may ask to have bytes passed on. */
export function relayKeys(group: Uint8Array): KeyPair {
  return keyPairOf(identityWith(hmac(group, Buffer.from('lockstep relay'))));
}

function keyPairOf({ publicKey, privateKey }: Identity): KeyPair {
  const key = Buffer.from(publicKey, 'hex');
  return { publicKey: key, secretKey: Buffer.concat([privateKey, key]) };
}

/**
 * Whether a stream may take the way of an earlier one. If that led through no router, version 6.34 of the library
 * lets its failure escape, which would end this process.
 */
function isSafeAgain({ _socketPool: pool }: HyperDHT, key: Uint8Array): boolean {
  const way = pool.routes.get(key);
  return way === null || pool.lookup(way.socket) !== null;
}

/**
 * The library remembers the way that a stream to this key takes, for the next one. If the stream does not end in order, the
 * way may be gone, and trying it once more would take four seconds.
 */
function forgetLostWay({ _socketPool: pool }: HyperDHT, stream: Stream, key: Uint8Array): void {
  let isEnded = false;
  stream.once('end', () => (isEnded = true));
  stream.once('close', () => {
    if (!isEnded) pool.routes.get(key)?.gc();
  });
}
