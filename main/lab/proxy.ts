/**
 * A fault-injecting TCP proxy between two peers: it can delay, reset or blackhole connections. The option `--dial
 * ID=HOST:PORT` routes a peer through it. Like TCP, it never invents, repeats or reorders a byte: a connection that has
 * lost one is broken before anything else passes.
 */
import { once } from 'node:events';
import { type AddressInfo, type Server, type Socket, connect, createServer } from 'node:net';
import type { Address } from '../util/addresses.ts';

/** The faults applied to one direction. */
export interface ProxyFaults {
  /** Added latency per chunk. */
  readonly delayMs: number;
  /**
   * Fraction of chunks that are lost and retransmitted, as in TCP: such a chunk arrives late and blocks those behind
   * it.
   */
  readonly loss: number;
  /** Blackhole: chunks are dropped without the sender noticing. */
  readonly swallow: boolean;
}

const NO_FAULTS: ProxyFaults = { delayMs: 0, loss: 0, swallow: false };

/** Roughly TCP's retransmission timeout. */
const RESEND_MS = 250;

/** `out` is from the dialling peer to the other one; `back` is the reverse. */
export type ProxyDirection = 'out' | 'back';

/** One direction of one connection. */
class Pipe {
  /** Bytes were dropped, so the rest of the stream is unusable. */
  broken = false;
  /** Total number of chunks delayed so far, including delivered ones. */
  delayed = 0;
  readonly #faults: () => ProxyFaults;
  /** Delayed chunks, in order. */
  readonly #queue: { readonly due: number; readonly deliver: () => void }[] = [];
  #timer: NodeJS.Timeout | null = null;

  constructor(from: Socket, to: Socket, faults: () => ProxyFaults) {
    this.#faults = faults;
    from.on('data', (chunk: Buffer) => this.#forward(() => to.write(chunk)));
    from.on('end', () => this.#forward(() => to.end()));
  }

  /** Forwards a chunk or the end of stream, now or after a delay. */
  #forward(deliver: () => void): void {
    const { delayMs, loss, swallow } = this.#faults();
    if (swallow) this.broken = true;
    if (this.broken) return;
    const totalDelayMs = delayMs + (Math.random() < loss ? RESEND_MS : 0);
    if (totalDelayMs === 0 && this.#queue.length === 0) {
      deliver();
      return;
    }
    this.delayed += 1;
    this.#queue.push({ due: performance.now() + totalDelayMs, deliver });
    if (this.#timer === null) this.#scheduleDelivery();
  }

  /**
   * Uses a single timer for the queue's head: timers of different durations that expire together fire in no defined
   * order.
   */
  #scheduleDelivery(): void {
    const first = this.#queue[0];
    if (first === undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        // The direction was cut while the chunk was in flight.
        if (this.#faults().swallow) this.broken = true;
        const now = performance.now();
        while (this.#queue[0] !== undefined && this.#queue[0].due <= now) {
          const deliver = this.#queue.shift()?.deliver;
          if (!this.broken) deliver?.();
        }
        this.#scheduleDelivery();
      },
      Math.max(0, first.due - performance.now()),
    );
  }

  close(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#queue.length = 0;
  }
}

/** A connection's two sockets and directions. One made during a cut has only the dialling socket. */
interface ProxiedConnection {
  readonly ends: readonly Socket[];
  readonly pipes: readonly Pipe[];
}

/** A proxy on a port of its own. */
export class ChaosProxy {
  readonly #server: Server;
  readonly #target: () => Address | null;
  readonly #connections = new Set<ProxiedConnection>();
  readonly #faults: Record<ProxyDirection, ProxyFaults> = { out: NO_FAULTS, back: NO_FAULTS };

  /** Listens on loopback; port 0 picks a free port. `target` is called for each connection and may not be known yet. */
  static async open(target: () => Address | null, port = 0): Promise<ChaosProxy> {
    const proxy = new ChaosProxy(target);
    proxy.#server.listen(port, '127.0.0.1');
    await once(proxy.#server, 'listening');
    return proxy;
  }

  private constructor(target: () => Address | null) {
    this.#target = target;
    this.#server = createServer({ allowHalfOpen: true }, (client) => this.#accept(client));
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Number of open connections. */
  get connections(): number {
    return this.#connections.size;
  }

  get #swallows(): boolean {
    return this.#faults.out.swallow || this.#faults.back.swallow;
  }

  /** Total number of chunks delayed on open connections, including delivered ones. */
  get delayed(): number {
    const pipes = [...this.#connections].flatMap((connection) => connection.pipes);
    return pipes.reduce((sum, pipe) => sum + pipe.delayed, 0);
  }

  /** Changes the faults of one direction. The change breaks any connection that has lost bytes. */
  setFaults(direction: ProxyDirection, faults: Partial<ProxyFaults>): void {
    this.#faults[direction] = { ...this.#faults[direction], ...faults };
    if (this.#swallows) return;
    for (const connection of this.#connections) {
      const { ends, pipes } = connection;
      const lost = pipes.length === 0 || pipes.some(({ broken }) => broken);
      if (lost || ends.some(({ destroyed }) => destroyed)) this.#end(connection);
    }
  }

  /** Resets every open connection; new ones are still accepted. */
  reset(): void {
    for (const connection of this.#connections) this.#end(connection);
  }

  async close(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.reset();
    await closed;
  }

  #accept(client: Socket): void {
    const target = this.#target();
    if (target === null) client.resetAndDestroy();
    else if (this.#swallows) this.#swallow(client);
    else this.#join(client, connect({ ...target, allowHalfOpen: true }));
  }

  /** Blackholes a connection that is opened while either direction is cut. */
  #swallow(client: Socket): void {
    client.resume();
    this.#track({ ends: [client], pipes: [] });
  }

  #join(client: Socket, server: Socket): void {
    const out = new Pipe(client, server, () => this.#faults.out);
    const back = new Pipe(server, client, () => this.#faults.back);
    this.#track({ ends: [client, server], pipes: [out, back] });
  }

  #track(connection: ProxiedConnection): void {
    this.#connections.add(connection);
    for (const end of connection.ends) {
      end.setNoDelay(true);
      // `close` always follows an error, and the proxy handles only `close`.
      end.on('error', () => undefined);
      end.once('close', (failed) => this.#onClose(connection, failed));
    }
  }

  /** If a socket closes while its direction is blackholed, the other side does not see the close until the fault is removed. */
  #onClose(connection: ProxiedConnection, failed: boolean): void {
    if (connection.ends.every(({ destroyed }) => destroyed)) this.#end(connection);
    else if (failed && !this.#swallows) this.#end(connection);
  }

  #end(connection: ProxiedConnection): void {
    this.#connections.delete(connection);
    for (const pipe of connection.pipes) pipe.close();
    for (const end of connection.ends) if (!end.destroyed) end.resetAndDestroy();
  }
}
