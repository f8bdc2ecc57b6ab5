/**
 * Relays streams between two peers that can't reach each other, through a member that is connected to both. The relay
 * keeps no stream data: it forwards each segment with its sender's id. The two ends run TLS and the usual handshake end
 * to end, so the relay can neither read nor alter anything.
 */
import { network } from '#platform/network';
import type { PeerId } from '../../../shared/protocol/types.ts';
import { ByteReader } from '../../../shared/protocol/wire/byte-reader.ts';
import { KeyedTokenBuckets } from '../../../shared/util/token-bucket.ts';
import { createNonce } from '../keys/identity.ts';
import type { LimiterSlot } from './connection-limiter.ts';
import { buildFrame, FRAME } from './connection/handshake.ts';
import { RELAY_CALLS_PER_SECOND, CRYPTO_HANDSHAKE_MS } from './limits.ts';
import { type RelaySegment, RelayedStream } from './relayed-stream.ts';
import type { TransportOwner, Channel } from './transport.ts';

/**
 * The connection limiter counts all callers behind one relay as one source. Only the relay says who is calling, and it
 * could invent callers until no other peer gets in.
 */
function limiterSourceOf(through: PeerId): string {
  return `behind peer ${through}`;
}

const SEGMENT_KINDS = ['call', 'data', 'more', 'end', 'cut'] as const;

export interface CircuitRelayOwner extends Pick<TransportOwner, 'enter' | 'accepted'> {
  /** Sends a frame to this peer, if it is connected. */
  readonly send: (to: PeerId, frame: Uint8Array) => void;
  /** Whether the send queue for this peer has room for relayed frames. */
  readonly hasRoom: (to: PeerId) => boolean;
}

/** The id of the relayed stream to which a segment belongs. */
interface Call {
  /** The peer at the other end. */
  readonly peer: PeerId;
  /** Chosen by the caller at random, so that a restarted process does not continue a stream of its predecessor. */
  readonly number: number;
  /** The segment comes from the calling end. */
  readonly isCaller: boolean;
}

interface Endpoint {
  readonly stream: RelayedStream;
  readonly through: PeerId;
}

/** Both roles of one peer: an end of relayed streams, and a relay for others. */
export class CircuitRelay {
  readonly #owner: CircuitRelayOwner;
  readonly #endpoints = new Map<string, Endpoint>();
  /** The rate limit of forwarded calls, by caller and callee. */
  readonly #callBuckets = new KeyedTokenBuckets<string>({
    rate: RELAY_CALLS_PER_SECOND,
    capacity: RELAY_CALLS_PER_SECOND,
  });
  readonly #openTunnel = network.createTunnelOpener();

  constructor(owner: CircuitRelayOwner) {
    this.#owner = owner;
  }

  /** Tries these members in turn as relays to a peer. Null if none of them reaches it. */
  async dial(to: PeerId, members: Iterable<PeerId>): Promise<Channel | null> {
    for (const through of members) {
      const channel = await this.#dial(to, through);
      if (channel !== null) return channel;
    }
    return null;
  }

  /** Handles the payload of a PASS or PASSED frame from a connected peer. False if it is malformed. */
  receive(from: PeerId, payload: Uint8Array): boolean {
    const r = new ByteReader(payload);
    const kind = r.u8();
    const call = { peer: r.peer(), number: r.u32(), isCaller: r.flag() };
    const segment = readSegment(r);
    if (segment === null || r.error !== null) return false;
    if (kind === FRAME.passed) this.#receiveAsEndpoint(from, call, segment);
    else this.#forward(from, call, segment);
    return true;
  }

  /** The connection to this peer has closed: destroys all streams that it relayed. */
  onDisconnected(through: PeerId): void {
    for (const end of this.#endpoints.values()) if (end.through === through) end.stream.destroy();
  }

  #dial(to: PeerId, through: PeerId): Promise<Channel | null> {
    const call = { peer: to, number: createNonce(), isCaller: true };
    return new Promise((resolve) => {
      const settle = (channel: Channel | null): void => {
        clearTimeout(timer);
        resolve(channel);
      };
      const stream = this.#open(through, call, () => settle(null));
      const timer = setTimeout(() => stream.destroy(), CRYPTO_HANDSHAKE_MS);
      this.#send(through, call, { kind: 'call' });
      // TLS starts only after the answer: most dialled peers are offline, and a handshake costs a thousand times as much as a `call`
      // segment.
      stream.onAnswered = () => {
        stream.tunnel.connect((secured) => settle(relayedChannel(secured, to, through)));
      };
    });
  }

  #receiveAsEndpoint(through: PeerId, call: Call, segment: RelaySegment): void {
    const outgoingCall = reversed(call);
    const end = this.#endpoints.get(streamKeyOf(through, outgoingCall));
    if (end !== undefined) end.stream.receive(segment);
    else if (segment.kind === 'call' && call.isCaller) this.#answer(through, outgoingCall);
    else if (segment.kind !== 'cut') this.#send(through, outgoingCall, { kind: 'cut' });
  }

  #answer(through: PeerId, call: Call): void {
    const stream = this.#open(through, call, () => slot?.release());
    const slot: LimiterSlot | null = this.#owner.enter(limiterSourceOf(through), () =>
      stream.destroy(),
    );
    if (slot === null) {
      stream.destroy();
      return;
    }
    stream.tunnel.accept((secured) => {
      this.#owner.accepted(relayedChannel(secured, call.peer, through), slot);
    });
    this.#send(through, call, { kind: 'call' });
  }

  /** Opens the local end of a stream; `call` identifies it in the segments that this end sends. */
  #open(through: PeerId, call: Call, closed: () => void): RelayedStream {
    const name = streamKeyOf(through, call);
    const stream = new RelayedStream(this.#openTunnel, {
      send: (segment) => {
        // A hostile remote end may grant credit for bytes that are still in this peer's send queue.
        if (segment.kind === 'data' && !this.#owner.hasRoom(through)) stream.destroy();
        else this.#send(through, call, segment);
      },
      closed: () => {
        this.#endpoints.delete(name);
        closed();
      },
    });
    this.#endpoints.set(name, { stream, through });
    return stream;
  }

  #send(through: PeerId, call: Call, segment: RelaySegment): void {
    this.#owner.send(through, relayFrame(FRAME.pass, call, segment));
  }

  #forward(from: PeerId, call: Call, segment: RelaySegment): void {
    const isCall = segment.kind === 'call' && call.isCaller;
    if (this.#owner.hasRoom(call.peer) && (!isCall || this.#mayCall(from, call.peer))) {
      this.#owner.send(call.peer, relayFrame(FRAME.passed, { ...call, peer: from }, segment));
    } else if (segment.kind !== 'cut') {
      this.#owner.send(from, relayFrame(FRAME.passed, reversed(call), { kind: 'cut' }));
    }
  }

  #mayCall(from: PeerId, to: PeerId): boolean {
    return this.#callBuckets.tryTake(`${from} ${to}`, 1, performance.now());
  }
}

/** Flips `isCaller`: the id of the same stream for segments in the opposite direction. */
function reversed(call: Call): Call {
  return { ...call, isCaller: !call.isCaller };
}

function streamKeyOf(through: PeerId, { peer, number, isCaller }: Call): string {
  return [through, peer, number, isCaller].join(' ');
}

/** Encodes a PASS frame (to the relay) or a PASSED frame (from it). */
export function relayFrame(
  kind: typeof FRAME.pass | typeof FRAME.passed,
  { peer, number, isCaller }: Call,
  segment: RelaySegment,
): Uint8Array {
  return buildFrame(kind, (w) => {
    w.peer(peer);
    w.u32(number);
    w.u8(isCaller ? 1 : 0);
    w.u8(SEGMENT_KINDS.indexOf(segment.kind));
    if (segment.kind === 'data') w.bytes(segment.bytes);
    if (segment.kind === 'more') w.u32(segment.count);
  });
}

/** Null for an unknown kind. */
function readSegment(r: ByteReader): RelaySegment | null {
  const kind = SEGMENT_KINDS[r.u8()];
  if (kind === 'data') return { kind, bytes: r.bytes(r.remaining) };
  if (kind === 'more') return { kind, count: r.u32() };
  return kind === undefined ? null : { kind };
}

function relayedChannel(
  secured: Pick<Channel, 'stream' | 'binding'>,
  peer: PeerId,
  by: PeerId,
): Channel {
  return { ...secured, address: `peer ${peer}`, route: () => ({ kind: 'circuit', by }) };
}
