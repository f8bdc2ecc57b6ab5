/**
 * The transport over HyperDHT, for peers behind NATs that TCP can't reach: both ends hole-punch, or a member relays the
 * encrypted bytes. A peer is found by its DHT keys, which reveal nothing about its group. Streams are encrypted
 * with the Noise protocol, and the channel binding is derived from its handshake hash.
 */
import type { Server as RelayServer } from 'blind-relay';
import type HyperDHT from 'hyperdht';
import type { KeyPair, Server, Stream } from 'hyperdht';
import { must } from '../../../shared/util/assert.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { SIGNATURE_BYTES } from '../../../shared/record/record.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import type { TweakedKeyPair } from '../../peer/keys/member-keys.ts';
import type { DhtKeys, KeyedTransport } from '../../peer/network/combined-transport.ts';
import { type Address, dhtAddress, dhtKeyOf, formatAddress } from '../../util/addresses.ts';
import { hmac, type Identity, identityFromPrivateKey } from '../../peer/keys/identity.ts';
import type {
  TransportOwner,
  Channel,
  DialFailure,
  ListenAddress,
  Route,
} from '../../peer/network/transport.ts';
import type { DhtOptions } from '../../peer/platform/network.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { DhtLease, DhtNodes } from './dht-nodes.ts';
import { DhtStream } from './dht-stream.ts';
import { CLOSE_MS, DHT_POLL_MS, PUNCH_MS } from '../../peer/network/limits.ts';

/** This peer's view of the shared DHT node, and the relay that it offers to other members. */
interface Node {
  readonly dht: HyperDHT;
  readonly relay: RelayServer;
  /** Needs the native library, which is loaded with the node. */
  readonly tweakedKeyPairOf: (keys: TweakedKeyPair) => KeyPair;
}

/** A node punches through a port-randomising NAT for one stream at a time, and aborts the others with these codes. */
const ABORTS: ReadonlySet<string | undefined> = new Set(['HOLEPUNCH_ABORTED', 'REMOTE_ABORTED']);

const CLOSING: DialFailure = { kind: 'silent', why: 'this peer closes' };

/** Loads and opens nothing before `listen` or `dial`. */
export class DhtTransport implements KeyedTransport {
  readonly #options: Omit<DhtOptions, 'dhtSwitch'>;
  readonly #nodes: DhtNodes;
  /** By public key. */
  readonly #servers = new Map<string, Server>();
  readonly #dialling = new Set<Stream>();
  readonly #open = new Set<Stream>();
  /** Open streams to relays, with each relay's key. */
  readonly #relays = new Map<Stream, Uint8Array>();
  /** The streams of members for which this peer relays. */
  readonly #relayed = new Set<Stream>();
  #lease: DhtLease | null = null;
  #node: Promise<Node> | null = null;
  #keys: DhtKeys;
  /** Null until `listen` has loaded the node. */
  #listener: { readonly node: Node; readonly owner: TransportOwner } | null = null;
  #pollTimer: NodeJS.Timeout | undefined;
  #isClosing = false;

  constructor(options: Omit<DhtOptions, 'dhtSwitch'>, keys: DhtKeys, nodes: DhtNodes) {
    this.#options = options;
    this.#nodes = nodes;
    this.#keys = keys;
  }

  /** Resolves at once; the peer becomes reachable when its announcement has succeeded. */
  listen(
    _at: Address,
    owner: TransportOwner,
  ): Promise<Result<ListenAddress, NodeJS.ErrnoException>> {
    void this.#loadOnce().then(
      (node) => {
        this.#listener = { node, owner };
        this.setKeys(this.#keys);
      },
      (error: Error) => owner.onDhtReachability(false, error.message),
    );
    const at = dhtAddress(this.#keys.member.publicKey);
    return Promise.resolve(ok({ ...at, address: formatAddress(at) }));
  }

  setKeys(keys: DhtKeys): void {
    this.#keys = keys;
    if (this.#listener === null || this.#isClosing) return;
    const { node, owner } = this.#listener;
    const wanted = new Map<string, KeyPair>([
      [keys.member.publicKey, node.tweakedKeyPairOf(keys.member)],
      ...keys.links.map((link) => [link.publicKey, keyPairOf(link)] as const),
    ]);
    for (const key of this.#servers.keys()) if (!wanted.has(key)) void this.#withdraw(key);
    for (const [key, keyPair] of wanted) {
      if (this.#servers.has(key)) continue;
      this.#announce(key, keyPair, node, owner).catch((error: Error) =>
        owner.failed(error.message),
      );
    }
  }

  async #announce(
    key: string,
    keyPair: KeyPair,
    { dht, relay }: Node,
    owner: TransportOwner,
  ): Promise<void> {
    const server = dht.createServer({ reusableSocket: true }, (stream) => {
      stream.on('error', () => undefined);
      if (this.#isRelayRequest(stream)) {
        this.#relayed.add(stream);
        stream.once('close', () => this.#relayed.delete(stream));
        // The two relayed peers detect a broken stream themselves.
        relay.accept(stream, { id: stream.remotePublicKey }).on('error', () => undefined);
      } else {
        forgetLostRoute(dht, stream, stream.remotePublicKey);
        this.#accept(stream, owner);
      }
    });
    this.#servers.set(key, server);
    await this.#nodes.whenWithdrawn(key);
    if (this.#servers.get(key) !== server) return;
    await server.listen(keyPair);
    if (key === this.#keys.member.publicKey) this.#watch(server, dht, owner);
  }

  #withdraw(key: string): Promise<void> {
    const server = must(this.#servers.get(key), 'the key is announced');
    this.#servers.delete(key);
    return this.#nodes.withdraw(key, server);
  }

  /** Reports whether the member key's `server` is announced, and announces each key again while it is not. */
  #watch(server: Server, dht: HyperDHT, owner: TransportOwner): void {
    clearTimeout(this.#pollTimer);
    let wasReachable: boolean | null = null;
    const poll = (): void => {
      if (this.#servers.get(this.#keys.member.publicKey) !== server) return;
      const isReachable = server.relayAddresses.length > 0 && dht.online;
      if (isReachable !== wasReachable) owner.onDhtReachability(isReachable);
      wasReachable = isReachable;
      for (const each of this.#servers.values())
        if (each.relayAddresses.length === 0 || !dht.online) each.refresh();
      this.#pollTimer = setTimeout(poll, DHT_POLL_MS);
    };
    poll();
  }

  #accept(stream: Stream, owner: TransportOwner): void {
    const from = must(stream.rawStream, 'an open stream has a remote end');
    const slot = owner.enter(from.remoteHost, () => stream.destroy());
    if (slot === null) {
      stream.destroy();
      return;
    }
    stream.once('close', () => slot.release());
    const address = formatAddress({ host: from.remoteHost, port: from.remotePort });
    owner.accepted(this.#channelOf(stream, address), slot);
  }

  /**
   * Both ends hole-punch. Meanwhile one of the connected peers relays, so that there is no delay; if punching fails, it
   * keeps relaying.
   */
  async dial(to: Address, linked: readonly Address[] = []): Promise<Result<Channel, DialFailure>> {
    const key = must(dhtKeyOf(to), 'this transport dials by public key');
    const relays = linked.flatMap((address) => {
      const relay = dhtKeyOf(address);
      return relay === null || relay === key ? [] : [Buffer.from(relay, 'hex')];
    });
    if (this.#isClosing) return err(CLOSING);
    // A failure to load the library is not logged here, because `listen` reports it.
    const node = await this.#loadOnce().catch(() => null);
    if (node === null) return err({ kind: 'silent', why: 'a part of Lockstep is missing' });
    if (this.#isClosing) return err(CLOSING);
    const { dht } = node;
    const stream = dht.connect(Buffer.from(key, 'hex'), {
      keyPair: node.tweakedKeyPairOf(this.#keys.member),
      relayThrough: relays.length === 0 ? null : relays,
    });
    forgetLostRoute(dht, stream, Buffer.from(key, 'hex'));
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
        const mayBeOnline = code !== 'PEER_NOT_FOUND';
        const why = mayBeOnline ? (code ?? message) : 'not online';
        settle(err({ kind: ABORTS.has(code) ? 'busy' : 'silent', why, mayBeOnline }));
      });
      stream.once('close', () =>
        settle(err({ kind: 'silent', why: 'no answer', mayBeOnline: true })),
      );
    });
  }

  #channelOf(stream: Stream, address: string): Channel {
    this.#open.add(stream);
    stream.once('close', () => this.#open.delete(stream));
    const binding = hmac(stream.handshakeHash, Buffer.from('lockstep binding'));
    const duplex = new DhtStream(stream);
    duplex.on('error', () => undefined);
    return {
      stream: duplex,
      binding,
      address,
      route: () => this.#routeOf(stream),
      countArrivedBytes: () => stream.rawStream?.bytesReceived ?? 0,
    };
  }

  /** A stream is relayed if its packets go to a relay's address, unless that relay is the remote peer itself. */
  #routeOf({ rawStream, remotePublicKey }: Stream): Route {
    for (const [relay, key] of this.#relays) {
      const isSameEndpoint =
        relay.rawStream?.remoteHost === rawStream?.remoteHost &&
        relay.rawStream?.remotePort === rawStream?.remotePort;
      if (isSameEndpoint && !bytesEqual(key, remotePublicKey)) {
        return { kind: 'relayed', key: Buffer.from(key).toString('hex') };
      }
    }
    return { kind: 'internet' };
  }

  async close(): Promise<void> {
    if (this.#isClosing) return;
    this.#isClosing = true;
    clearTimeout(this.#pollTimer);
    const withdrawals = [...this.#servers.keys()].map((key) => this.#withdraw(key));
    const node = await this.#node?.catch(() => undefined);
    if (node === undefined) return this.#lease?.release();
    for (const stream of this.#dialling) stream.destroy();
    const streamsClosed = [...this.#open].map(
      (stream) => new Promise<void>((resolve) => stream.once('close', () => resolve())),
    );
    await waitAtMost(Promise.all([...withdrawals, ...streamsClosed]), CLOSE_MS);
    for (const stream of [...this.#open, ...this.#relays.keys(), ...this.#relayed])
      stream.destroy();
    await this.#lease?.release();
  }

  /** Rejects if the library's native addons are missing or blocked. */
  #loadOnce(): Promise<Node> {
    this.#node ??= this.#load();
    return this.#node;
  }

  async #load(): Promise<Node> {
    this.#lease = this.#nodes.lease(this.#options.bootstrap);
    const [shared, { Server }, { default: sodium }] = await Promise.all([
      this.#lease.node,
      import('blind-relay'),
      import('sodium-native'),
    ]);
    const tweakedKeyPairOf = ({ publicKey, scalar }: TweakedKeyPair): KeyPair => {
      const key = Buffer.from(publicKey, 'hex');
      const sign = (message: Uint8Array): Uint8Array => {
        const signature = Buffer.alloc(SIGNATURE_BYTES);
        sodium.extension_tweak_ed25519_sign_detached(signature, message, scalar, key);
        return signature;
      };
      return { publicKey: key, scalar, sign };
    };
    // The library dials relays itself, without options. Those dials need the group's relay keys, by which a relay
    // recognises a member, and should reuse a route that is already punched.
    const connect: HyperDHT['connect'] = (key, options) => {
      const keyPair = this.#groupRelayKeys() ?? tweakedKeyPairOf(this.#keys.member);
      const reusableSocket = canReuseRoute(dht, key);
      const stream = shared.connect.call(dht, key, { reusableSocket, keyPair, ...options });
      if (options === undefined) {
        this.#relays.set(stream, key);
        stream.once('close', () => this.#relays.delete(stream));
      }
      return stream;
    };
    // Servers and dials keep the node that made them, so the library's own dials come back to this peer's `connect`.
    const dht: HyperDHT = new Proxy(shared, {
      get: (node, name): unknown => (name === 'connect' ? connect : Reflect.get(node, name)),
    });
    const createStream = (options: object): unknown =>
      dht.createRawStream({ ...options, framed: true });
    return { dht, relay: new Server({ createStream }), tweakedKeyPairOf };
  }

  /** Whether an inbound stream asks this peer to relay to another member, which it does by connecting with the group's relay keys. */
  #isRelayRequest({ remotePublicKey }: Stream): boolean {
    const keys = this.#groupRelayKeys();
    return keys !== null && bytesEqual(keys.publicKey, remotePublicKey);
  }

  /** The group's relay keys; null while the group is unknown. */
  #groupRelayKeys(): KeyPair | null {
    const key = this.#options.groupId();
    return key === null ? null : relayKeys(key);
  }
}

/** The key pair, derived from the group id, that entitles a peer to use a member as a relay. */
export function relayKeys(group: Uint8Array): KeyPair {
  return keyPairOf(identityFromPrivateKey(hmac(group, Buffer.from('lockstep relay'))));
}

function keyPairOf({ publicKey, privateKey }: Identity): KeyPair {
  const key = Buffer.from(publicKey, 'hex');
  return { publicKey: key, secretKey: Buffer.concat([privateKey, key]) };
}

/**
 * Whether a stream may reuse a cached route. If that route needed no hole punching, version 6.34 of the library throws
 * its failure uncaught, which would end this process.
 */
function canReuseRoute({ _socketPool: pool }: HyperDHT, key: Uint8Array): boolean {
  const route = pool.routes.get(key);
  return route === null || pool.lookup(route.socket) !== null;
}

/**
 * Drops the library's cached route when a stream closes abnormally: the route may be dead, and retrying it would take
 * four seconds.
 */
function forgetLostRoute({ _socketPool: pool }: HyperDHT, stream: Stream, key: Uint8Array): void {
  let isEnded = false;
  stream.once('end', () => (isEnded = true));
  stream.once('close', () => {
    if (!isEnded) pool.routes.get(key)?.gc();
  });
}
