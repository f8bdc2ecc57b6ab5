/**
 * The state machine of one connection: the handshake (KNOCK, HELLO, PROOF, CREDENTIALS), then frames in both
 * directions, within the limits. The dialler identifies itself first; the acceptor does so when its owner allows it.
 * The connection authenticates the other side; its owner authorises it, and chooses between two connections of one
 * pair. An error here closes only this connection.
 */
import { runtime } from '#platform/runtime';
import type { Features } from '../../../../shared/model.ts';
import {
  decodeEphemeral,
  type EphemeralFrame,
  EPHEMERAL_KINDS_FROM,
} from '../../../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../../../shared/protocol/frames.ts';
import type { ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import {
  CONNECTION_KINDS_FROM,
  decodeProtocolFrame,
} from '../../../../shared/protocol/wire/codec.ts';
import type { Guard } from '../../../util/guard.ts';
import type { Identity } from '../../keys/identity.ts';
import type { ByteStream } from '../byte-stream.ts';
import type { Refusal } from '../connections.ts';
import {
  CLOSE_MS,
  CREDENTIALS_BYTES_MAX,
  HANDSHAKE_MS,
  EPHEMERAL_FRAMES_PER_SECOND,
  SEND_BUFFER_BYTES_MAX,
} from '../limits.ts';
import type { ReadTraffic } from '../read-budget.ts';
import { type OverdueHandler, StepTimer } from '../step-timer.ts';
import type { Channel } from '../transport.ts';
import { type Credentials, decodeCredentials } from './credentials.ts';
import { FRAME_HEADER_BYTES } from './frame-codec.ts';
import { FrameReader } from './frame-reader.ts';
import { FrameWriter } from './frame-writer.ts';
import {
  badFrame,
  credentialsFrame,
  decodeHello,
  decodeRefuse,
  FRAME,
  type Hello,
  helloFrame,
  JOINING_REFUSAL,
  knockFrame,
  verifyKnock,
  PING_FRAME,
  PONG_FRAME,
  proofFrame,
  refuseFrame,
  type HandshakeSide,
  verifyProof,
  CONFIRM_FRAME,
} from './handshake.ts';
import { paddedFrame } from './padding.ts';
import { PingTracker } from './pings.ts';

/**
 * `knock`, `hello`, `proof` and `credentials` await that frame from the other side; `proven` lasts until both have sent
 * CONFIRM.
 */
export type ConnectionState =
  | 'knock'
  | 'hello'
  | 'proof'
  | 'credentials'
  | 'proven'
  | 'up'
  | 'closed';

/** How a connection ended. */
export interface ConnectionEnd {
  /** The state in which it ended. */
  readonly stage: ConnectionState;
  /** The reason that one side gave, if one did. */
  readonly refusal: Refusal | null;
  readonly by: 'them' | 'us';
  /** The other side had authenticated. */
  readonly wasAuthenticated: boolean;
  /** The system's error or the limit that was hit, for logs. */
  readonly why: string;
}

/** A connection's callbacks. Events come from the stream only, never from inside a call by the owner. */
export interface ConnectionOwner {
  readonly guard: Guard;
  readonly identity: Identity;
  /** Builds this side's HELLO. */
  readonly hello: () => Hello;
  /** The KNOCK keys that this side sends or accepts. */
  readonly keys: (side: HandshakeSide) => Promise<readonly Uint8Array[]>;
  /** The hash that proves knowledge of the group's history; null while this side has none. */
  readonly firstEntryHash: () => Uint8Array | null;
  /** This side's credentials for a connection whose KNOCK proved this key. */
  readonly credentials: (knock: Uint8Array) => Credentials;
  /** A HELLO has arrived. Returns a refusal, or null to continue. */
  readonly checkHello: (connection: Connection, hello: Hello) => Refusal | null;
  /**
   * The other side has authenticated and sent its credentials. The owner decides whether this side identifies itself
   * and sends CONFIRM.
   */
  readonly onAuthenticated: (connection: Connection) => void;
  /** The other side has sent CONFIRM. */
  readonly onConfirm: (connection: Connection) => void;
  /** Bytes are arriving on an established connection; called at most every `ACTIVITY_REPORT_MS`. */
  readonly onActivity: (connection: Connection) => void;
  readonly onProtocolFrame: (connection: Connection, frame: ProtocolFrame) => void;
  readonly onEphemeral: (connection: Connection, ephemeral: EphemeralFrame) => void;
  /** Handles a segment of a relayed stream. False if it is malformed. */
  readonly handleRelaySegment: (connection: Connection, payload: Uint8Array) => boolean;
  /** Handles a subprotocol's frame. False if it is malformed. `content` is valid only during the call. */
  readonly handleSubprotocolFrame: (
    connection: Connection,
    subprotocol: number,
    content: Uint8Array,
  ) => boolean;
  /** Accounts for traffic. Returns how long to pause reading, milliseconds. */
  readonly throttle: (connection: Connection, traffic: ReadTraffic) => number;
  /** Called exactly once, and last. */
  readonly onEnded: (connection: Connection, ending: ConnectionEnd) => void;
}

export interface ConnectionOptions {
  readonly channel: Channel;
  readonly side: HandshakeSide;
  readonly owner: ConnectionOwner;
  /** Added to the time for each flight of the handshake, milliseconds. */
  readonly patienceMs?: number;
  /** Without it, an overdue flight goes on. */
  readonly onOverdue?: OverdueHandler | undefined;
}

export class Connection {
  readonly side: HandshakeSide;
  /** The remote address. */
  readonly address: string;
  readonly route: Channel['route'];
  readonly #stream: ByteStream;
  readonly #binding: Uint8Array;
  readonly #countArrivedBytes: Channel['countArrivedBytes'];
  #arrivedBytes = 0;
  readonly #owner: ConnectionOwner;
  readonly #reader: FrameReader;
  readonly #writer: FrameWriter;
  #state: ConnectionState = 'knock';
  /** Times the other side's three flights: KNOCK; HELLO, PROOF and CREDENTIALS; CONFIRM. */
  readonly #flights: StepTimer;
  readonly #flightMs: number;
  #keys: readonly Uint8Array[] = [];
  #firstEntryHash: Uint8Array | null = null;
  #knock: Uint8Array | null = null;
  #credentials: Credentials | null = null;
  #ownHello: Hello | null = null;
  #hello: Hello | null = null;
  /** The raw payload of the other side's HELLO, which its PROOF signs. */
  #helloBytes: Uint8Array = new Uint8Array(0);
  #isAuthenticated = false;
  #hasReceivedConfirm = false;
  #hasSentConfirm = false;
  /** Ephemeral frames in the current one-second window, and the window's start. */
  #ephemeralFrames = { count: 0, since: 0 };
  /** The last subprotocol frame that was flushed; its memory is reused. */
  #reusableFrame: Uint8Array | null = null;
  readonly #pings = new PingTracker(() => this.#write(PING_FRAME));

  constructor({ channel, side, owner, patienceMs = 0, onOverdue }: ConnectionOptions) {
    this.#flights = new StepTimer(() => this.destroy('no answer'), onOverdue);
    this.#flightMs = HANDSHAKE_MS + patienceMs;
    this.#flights.begin(this.#flightMs);
    this.side = side;
    this.address = channel.address;
    this.route = channel.route;
    this.#stream = channel.stream;
    this.#binding = channel.binding;
    this.#countArrivedBytes = channel.countArrivedBytes;
    this.#owner = owner;
    this.#writer = new FrameWriter(channel.stream);
    this.#reader = new FrameReader(channel.stream, {
      guard: owner.guard,
      handleFrame: (payload) => {
        this.#receive(payload);
        return payload[0] === FRAME.subprotocol;
      },
      onActivity: () => owner.onActivity(this),
      pause: (traffic) =>
        owner.throttle(this, { ...traffic, sentBytes: this.#writer.takeSentBytes() }),
      onFramingError: (why) => this.refuse(badFrame(why)),
      onFlood: () => this.destroy('flooded with small chunks'),
    });
    this.#stream.on('error', (error) => this.#finish({ why: error.code ?? error.message }));
    this.#stream.on('end', () => this.#finish({ why: 'closed by the other side' }));
    this.#stream.on('close', () => this.#finish({ why: 'closed' }));
    // The acceptor's first frame may be a long REFUSE.
    if (side === 'dialler') this.#reader.setLimit(CREDENTIALS_BYTES_MAX);
    owner.guard(async () => {
      const keys = await owner.keys(side);
      if (this.#isEnded()) return;
      this.#keys = keys;
      this.#firstEntryHash = owner.firstEntryHash();
      const knockKeys = this.#firstEntryHash === null ? keys : [this.#firstEntryHash, ...keys];
      if (side === 'dialler') this.#write(knockFrame(knockKeys, side, this.#binding));
      this.#reader.begin();
    });
  }

  get state(): ConnectionState {
    return this.#state;
  }

  /** The other side's HELLO; authenticated from state `proven` on. */
  get hello(): Hello | null {
    return this.#hello;
  }

  /** Whether this process has been running longer than the remote one. Breaks the tie between two processes with the same identity. */
  get hasLongerUptime(): boolean {
    const own = this.#ownHello?.upMs ?? 0;
    const theirs = this.#hello?.upMs ?? 0;
    return own > theirs || (own === theirs && this.side === 'acceptor');
  }

  /** The key that both KNOCKs proved. */
  get knock(): Uint8Array | null {
    return this.#knock;
  }

  /** The other side's credentials; set from state `proven` on. */
  get credentials(): Credentials | null {
    return this.#credentials;
  }

  get hasSentConfirm(): boolean {
    return this.#hasSentConfirm;
  }

  get hasReceivedConfirm(): boolean {
    return this.#hasReceivedConfirm;
  }

  /** Whether a member relays this connection. */
  get isCircuit(): boolean {
    return this.route().kind === 'circuit';
  }

  /** Bytes in the send queue. */
  get queuedBytes(): number {
    return this.#writer.waitingBytes;
  }

  /** See {@link FrameReader.lastReadAt}. */
  get lastReadAt(): number {
    return this.#reader.lastReadAt;
  }

  /** Whether bytes have arrived since the last call. On a crowded link, seconds can pass until they complete a TLS record. */
  hasNewBytes(): boolean {
    const before = this.#arrivedBytes;
    this.#arrivedBytes = this.#countArrivedBytes?.() ?? 0;
    return this.#arrivedBytes > before;
  }

  /** The peer at the other end. Only from state `proven` on. */
  get peer(): ConnectedPeer | null {
    if (this.#hello === null) return null;
    const { id, key, name, address, promised, nonce } = this.#hello;
    return { id, key, name, address, promised, nonce };
  }

  /** Sends HELLO, PROOF and CREDENTIALS, once. */
  sendIdentity(): void {
    if (this.#ownHello !== null || this.#knock === null || this.#isEnded()) return;
    this.#ownHello = this.#owner.hello();
    const frame = helloFrame(this.#ownHello);
    const proven = {
      side: this.side,
      binding: this.#binding,
      hello: frame.subarray(FRAME_HEADER_BYTES),
    };
    this.#write(frame);
    this.#write(proofFrame(this.#owner.identity, proven));
    this.#write(credentialsFrame(this.#owner.credentials(this.#knock)));
  }

  /** Sends CONFIRM, once; the state does not change until both sides have. */
  confirm(): void {
    if (this.#hasSentConfirm || this.#state !== 'proven') return;
    this.#hasSentConfirm = true;
    this.#write(CONFIRM_FRAME);
  }

  /** Establishes the connection, after both sides have sent CONFIRM. */
  open(): void {
    if (this.#state !== 'proven') return;
    this.#state = 'up';
    this.#reader.open();
    this.#writer.pad();
    this.#flights.stop();
  }

  /** The features that the other side has announced. */
  get features(): Features {
    return this.#hello?.features ?? 0;
  }

  /** Queues a sealed frame; those of one tick are written together. Dropped unless the connection is up. */
  send(frame: Uint8Array): void {
    if (this.#state === 'up') this.#write(frame);
  }

  /** Writes the queued frames now instead of at the end of the tick. */
  flush(): void {
    this.#writer.flush();
  }

  /**
   * Sends a subprotocol's frame and resolves once it is flushed; false if the connection has closed. The frame's
   * memory is reused: a file has thousands of frames, and allocating each would cause garbage-collection pauses.
   */
  async sendFrameAndWait(subprotocol: number, content: Uint8Array): Promise<boolean> {
    const frame = paddedFrame(subprotocol, content, this.#reusableFrame);
    this.#reusableFrame = null;
    this.send(frame);
    const isFlushed = await this.#writer.flushed();
    if (isFlushed) this.#reusableFrame = frame;
    return isFlushed;
  }

  /** See {@link PingTracker.probe}; null on a connection that is not up. */
  probe(limitMs: number): Promise<number | null> {
    if (this.#state !== 'up') return Promise.resolve(null);
    return this.#pings.probe(limitMs, () => this.lastReadAt);
  }

  /** Sends a keep-alive PING; its answer advances {@link lastReadAt}. */
  ping(): void {
    if (this.#state === 'up') this.#pings.ping();
  }

  /** Sends the refusal and closes. A client that sends garbage instead of a KNOCK gets no reply. */
  refuse(refusal: Refusal): void {
    if (this.#isEnded()) return;
    const hasKnocked = this.side === 'dialler' || this.#state !== 'knock';
    if (hasKnocked || refusal.code !== 'BAD_FRAME') this.#write(refuseFrame(refusal));
    this.#finish({ refusal, by: 'us', why: refusal.message });
  }

  /** Sends what is queued and closes. */
  end(why: string): void {
    this.#finish({ why });
  }

  /** Closes without flushing. */
  destroy(why: string): void {
    this.#finish({ why });
    this.#stream.destroy();
  }

  /** Resolves once the stream has closed, at most {@link CLOSE_MS} after the connection's end. */
  closed(): Promise<void> {
    if (this.#stream.closed) return Promise.resolve();
    return new Promise((resolve) => this.#stream.once('close', () => resolve()));
  }

  #isEnded(): boolean {
    return this.#state === 'closed';
  }

  #receive(payload: Uint8Array): void {
    const kind = payload[0] as number;
    if (kind === FRAME.refuse) {
      this.#receiveRefuse(payload);
    } else if (this.#state === 'up') {
      if (kind < EPHEMERAL_KINDS_FROM) this.#receiveProtocolFrame(payload);
      else if (kind < CONNECTION_KINDS_FROM) this.#receiveEphemeral(payload);
      else this.#receiveConnectionFrame(kind, payload);
    } else if (this.#state === 'knock' && kind === FRAME.knock) {
      this.#receiveKnock(payload);
    } else if (this.#state === 'hello' && kind === FRAME.hello) {
      this.#receiveHello(payload);
    } else if (this.#state === 'proof' && kind === FRAME.proof) {
      this.#receiveProof(payload);
    } else if (this.#state === 'credentials' && kind === FRAME.credentials) {
      this.#receiveCredentials(payload);
    } else if (this.#state === 'proven' && kind === FRAME.confirm && !this.#hasReceivedConfirm) {
      this.#hasReceivedConfirm = true;
      this.#owner.onConfirm(this);
    } else {
      this.refuse(badFrame(`frame ${kind} in state ${this.#state}`));
    }
  }

  #receiveProtocolFrame(payload: Uint8Array): void {
    const decoded = decodeProtocolFrame(payload);
    if (decoded.ok) this.#owner.onProtocolFrame(this, decoded.value);
    else this.refuse(badFrame(decoded.error));
  }

  #receiveEphemeral(payload: Uint8Array): void {
    const now = this.lastReadAt;
    if (now - this.#ephemeralFrames.since > 1_000) this.#ephemeralFrames = { count: 0, since: now };
    this.#ephemeralFrames.count += 1;
    const ephemeral = decodeEphemeral(payload);
    if (ephemeral === null || this.#ephemeralFrames.count > EPHEMERAL_FRAMES_PER_SECOND) return;
    this.#owner.onEphemeral(this, ephemeral);
  }

  #receiveConnectionFrame(kind: number, payload: Uint8Array): void {
    if (kind === FRAME.ping) {
      this.#write(PONG_FRAME);
    } else if (kind === FRAME.pass || kind === FRAME.passed) {
      if (!this.#owner.handleRelaySegment(this, payload))
        this.refuse(badFrame('a relay frame for an unknown stream'));
    } else if (kind === FRAME.subprotocol) {
      const subprotocol = payload[1] ?? 0;
      if (this.#owner.handleSubprotocolFrame(this, subprotocol, payload.subarray(2))) return;
      this.refuse(badFrame(`a damaged frame of subprotocol ${subprotocol}`));
    } else if (kind === FRAME.pong) {
      this.#pings.onPong();
    } else {
      this.refuse(badFrame(`frame ${kind} on an established connection`));
    }
  }

  #receiveRefuse(payload: Uint8Array): void {
    const decoded = decodeRefuse(payload);
    if (!decoded.ok) this.refuse(badFrame(decoded.error));
    else this.#finish({ refusal: decoded.value, by: 'them', why: decoded.value.message });
  }

  get #otherSide(): HandshakeSide {
    return this.side === 'dialler' ? 'acceptor' : 'dialler';
  }

  #receiveKnock(payload: Uint8Array): void {
    if (this.side === 'acceptor' && this.#keys.length === 0) {
      this.refuse(JOINING_REFUSAL);
      return;
    }
    const key = this.#keyProvenBy(payload, this.#keys);
    if (key === null) {
      this.refuse({ code: 'NOT_INVITED', message: 'the two peers know no group in common' });
      return;
    }
    this.#knock = key;
    this.#state = 'hello';
    this.#flights.begin(this.#flightMs);
    const sharedHistoryHash =
      this.#firstEntryHash === null ? null : this.#keyProvenBy(payload, [this.#firstEntryHash]);
    if (this.side === 'acceptor') {
      const knockKeys = sharedHistoryHash === null ? [key] : [sharedHistoryHash, key];
      this.#write(knockFrame(knockKeys, this.side, this.#binding));
    }
    // A peer that has the group's history identifies itself first only if the other side's KNOCK has proven the same history. One
    // side always begins: the dialler if both have a history, otherwise the side that has none.
    if (this.#firstEntryHash === null || (sharedHistoryHash !== null && this.side === 'dialler'))
      this.sendIdentity();
  }

  #keyProvenBy(knock: Uint8Array, keys: readonly Uint8Array[]): Uint8Array | null {
    return verifyKnock(knock, keys, this.#otherSide, this.#binding);
  }

  #receiveHello(payload: Uint8Array): void {
    const decoded = decodeHello(payload);
    if (!decoded.ok) {
      this.refuse(badFrame(decoded.error));
      return;
    }
    this.#hello = decoded.value;
    this.#helloBytes = payload.slice();
    const refusal = this.#owner.checkHello(this, decoded.value);
    if (refusal === null) this.#state = 'proof';
    else this.refuse(refusal);
  }

  #receiveProof(payload: Uint8Array): void {
    const { key } = this.#hello as Hello;
    const proven = { side: this.#otherSide, binding: this.#binding, hello: this.#helloBytes };
    if (!verifyProof(payload, key, proven)) {
      this.refuse({
        code: 'NOT_INVITED',
        message: 'the signature does not match the identity key',
      });
      return;
    }
    this.#isAuthenticated = true;
    this.#reader.setLimit(CREDENTIALS_BYTES_MAX);
    this.#state = 'credentials';
  }

  #receiveCredentials(payload: Uint8Array): void {
    const decoded = decodeCredentials(payload);
    if (!decoded.ok) {
      this.refuse(badFrame(decoded.error));
      return;
    }
    this.#credentials = decoded.value;
    this.#state = 'proven';
    this.#flights.begin(this.#flightMs);
    this.#owner.onAuthenticated(this);
  }

  #write(frame: Uint8Array): void {
    this.#writer.write(frame);
    if (this.queuedBytes > SEND_BUFFER_BYTES_MAX) this.destroy('the peer reads too slowly');
  }

  /** Ends this connection, once. The owner is notified on the next tick, to avoid re-entrancy. */
  #finish(how: { refusal?: Refusal; by?: 'them' | 'us'; why: string }): void {
    if (this.#isEnded()) return;
    const stage = this.#state;
    this.#state = 'closed';
    this.#flights.stop();
    this.#pings.end();
    this.#reader.end();
    const ending: ConnectionEnd = {
      stage,
      refusal: how.refusal ?? null,
      by: how.by ?? 'us',
      wasAuthenticated: this.#isAuthenticated,
      why: how.why,
    };
    runtime.nextTick(() => {
      this.#writer.flush();
      this.#stream.end();
      // Drain incoming bytes: closing with unread data sends a TCP reset, which can discard the last frames.
      this.#stream.resume();
      this.#owner.onEnded(this, ending);
    });
    const closeTimer = runtime.unref(setTimeout(() => this.#stream.destroy(), CLOSE_MS));
    this.#stream.once('close', () => clearTimeout(closeTimer));
  }
}
