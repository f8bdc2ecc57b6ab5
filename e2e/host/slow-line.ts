/** A slow line between all apps and the relays and file servers. Its connections take turns, packet by packet. */
import { Duplex } from 'node:stream';
import type { WebSocketClient, WebSocketListener } from '../../main/peer/platform/websocket.ts';

const PACKET_BYTES = 1_400;
/** TCP and TLS. */
const HANDSHAKE_ROUND_TRIPS = 2;

export interface LineShape {
  /** In each direction. */
  readonly kbitPerSecond: number;
  readonly roundTripMs: number;
}

interface Packet {
  readonly bytes: number;
  readonly arrive: () => void;
}

/** One direction of one connection. */
interface Flow {
  readonly packets: Packet[];
  isOpen: boolean;
}

class Direction {
  /** The bytes that HTTP connections have sent. */
  httpBytes = 0;
  /** All bytes that have gone onto the line, also of messages that were cut. */
  bytes = 0;
  readonly #shape: LineShape;
  readonly #busy = new Set<Flow>();
  #isSending = false;

  constructor(shape: LineShape) {
    this.#shape = shape;
  }

  /** A flow holds its packets back until `afterMs`. */
  open(afterMs: number): Flow {
    const flow: Flow = { packets: [], isOpen: false };
    later(afterMs, () => {
      flow.isOpen = true;
      this.send(flow, []);
    });
    return flow;
  }

  send(flow: Flow, packets: readonly Packet[]): void {
    flow.packets.push(...packets);
    if (flow.isOpen) this.#busy.add(flow);
    if (!this.#isSending) this.#sendNext();
  }

  #sendNext(): void {
    const [flow] = this.#busy;
    this.#isSending = flow !== undefined;
    if (flow === undefined) return;
    this.#busy.delete(flow);
    const packet = flow.packets.shift();
    if (packet === undefined) return this.#sendNext();
    this.#busy.add(flow);
    this.bytes += packet.bytes;
    later((8 * packet.bytes) / this.#shape.kbitPerSecond, () => {
      later(this.#shape.roundTripMs / 2, packet.arrive);
      this.#sendNext();
    });
  }
}

let line: { readonly shape: LineShape; readonly up: Direction; readonly down: Direction } | null =
  null;
const drops = new Set<() => void>();
const timers = new Set<ReturnType<typeof setTimeout>>();

function later(ms: number, action: () => void): void {
  const timer = setTimeout(() => {
    timers.delete(timer);
    action();
  }, ms);
  timers.add(timer);
}

export interface Traffic {
  /** Sent on HTTP connections. */
  readonly httpBytes: number;
  readonly downBytes: number;
}

/** Applies to connections that are made from now on. A later change of `shape` applies to all of them. */
export function slowDownLine(shape: LineShape): Traffic {
  const [up, down] = [new Direction(shape), new Direction(shape)];
  line = { shape, up, down };
  return {
    get httpBytes() {
      return up.httpBytes;
    },
    get downBytes() {
      return down.bytes;
    },
  };
}

/** Breaks all WebSockets behind the line, and drops what is on its way to them. */
export function dropSockets(): void {
  for (const drop of drops) drop();
}

/** Drops what is on its way. */
export function resetLine(): void {
  line = null;
  for (const timer of timers) clearTimeout(timer);
  timers.clear();
  drops.clear();
}

/** Puts the line before the client's end of an HTTP connection. As with a socket's buffer, writes complete at once. */
export function behindLine(near: Duplex): Duplex {
  if (line === null) return near;
  const { down, shape, up } = line;
  const [out, back] = [up.open(HANDSHAKE_ROUND_TRIPS * shape.roundTripMs), down.open(0)];
  const packetsOf = (bytes: Buffer, arrive: (piece: Buffer) => void): Packet[] =>
    Array.from({ length: Math.ceil(bytes.length / PACKET_BYTES) }, (_, index) => {
      const piece = bytes.subarray(index * PACKET_BYTES, (index + 1) * PACKET_BYTES);
      return { bytes: piece.length, arrive: () => arrive(piece) };
    });
  const pass = (piece: Buffer): void => {
    up.httpBytes += piece.length;
    near.write(piece);
  };
  const client: Duplex = new Duplex({
    read: () => undefined,
    write(bytes: Buffer, _encoding, done) {
      up.send(out, packetsOf(bytes, pass));
      done();
    },
    destroy(error, done) {
      out.packets.length = back.packets.length = 0;
      near.destroy();
      done(error);
    },
  });
  near.on('data', (bytes: Buffer) =>
    down.send(
      back,
      packetsOf(bytes, (piece) => client.push(piece)),
    ),
  );
  near.on('close', () => {
    if (!client.destroyed) down.send(back, [{ bytes: 0, arrive: () => client.push(null) }]);
  });
  return client.on('error', () => undefined);
}

/** Puts the line before a WebSocket. */
export function socketBehindLine(
  connect: (listener: WebSocketListener) => WebSocketClient,
  listener: WebSocketListener,
): WebSocketClient {
  if (line === null) return connect(listener);
  const { down, shape, up } = line;
  const [out, back] = [up.open(0), down.open((HANDSHAKE_ROUND_TRIPS + 0.5) * shape.roundTripMs)];
  let isClosed = false;
  const carry = (direction: Direction, flow: Flow, bytes: number, action: () => void): void => {
    const full = Array.from({ length: Math.floor(bytes / PACKET_BYTES) }, () => ({
      bytes: PACKET_BYTES,
      arrive: () => undefined,
    }));
    const arrive = (): void => void (isClosed || action());
    direction.send(flow, [...full, { bytes: bytes % PACKET_BYTES, arrive }]);
  };
  const socket = connect({
    opened: () => carry(down, back, 0, listener.opened),
    message: (text) => carry(down, back, text.length, () => listener.message(text)),
    ended: (cause) => carry(down, back, 0, () => listener.ended(cause)),
  });
  const close = (): void => {
    isClosed = true;
    drops.delete(drop);
    out.packets.length = back.packets.length = 0;
    socket.close();
  };
  const drop = (): void => {
    close();
    listener.ended('lost');
  };
  drops.add(drop);
  return { send: (text) => carry(up, out, text.length, () => socket.send(text)), close };
}
