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

const untreated: ProxyFaults = { delayMs: 0, loss: 0, swallow: false };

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
  readonly #treatment: () => ProxyFaults;
  /** Delayed chunks, in order. */
  readonly #late: { readonly due: number; readonly pass: () => void }[] = [];
  #timer: NodeJS.Timeout | null = null;

  constructor(from: Socket, to: Socket, treatment: () => ProxyFaults) {
    this.#treatment = treatment;
    from.on('data', (chunk: Buffer) => this.#forward(() => to.write(chunk)));
    from.on('end', () => this.#forward(() => to.end()));
  }

  /** Forwards a chunk or the end of stream, now or after a delay. */
  #forward(pass: () => void): void {
    const { delayMs, loss, swallow } = this.#treatment();
    if (swallow) this.broken = true;
    if (this.broken) return;
    const lateMs = delayMs + (Math.random() < loss ? RESEND_MS : 0);
    if (lateMs === 0 && this.#late.length === 0) {
      pass();
      return;
    }
    this.delayed += 1;
    this.#late.push({ due: performance.now() + lateMs, pass });
    if (this.#timer === null) this.#wait();
  }

  /**
   * Uses a single timer for the queue's head: timers of different durations that expire together fire in no defined
   * order.
   */
  #wait(): void {
    const first = this.#late[0];
    if (first === undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#timer = null;
        // The direction was cut while the chunk was in flight.
        if (this.#treatment().swallow) this.broken = true;
        const now = performance.now();
        while (this.#late[0] !== undefined && this.#late[0].due <= now) {
          const pass = this.#late.shift()?.pass;
          if (!this.broken) pass?.();
        }
        this.#wait();
      },
      Math.max(0, first.due - performance.now()),
    );
  }

  close(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#late.length = 0;
  }
}

/** A connection's two sockets and directions. One made during a cut has only the dialling socket. */
interface Connection {
  readonly ends: readonly Socket[];
  readonly pipes: readonly Pipe[];
}

/** A proxy on a port of its own. */
export class ChaosProxy {
  readonly #server: Server;
  readonly #target: () => Address | null;
  readonly #connections = new Set<Connection>();
  readonly #treatments: Record<ProxyDirection, ProxyFaults> = { out: untreated, back: untreated };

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
    return this.#treatments.out.swallow || this.#treatments.back.swallow;
  }

  /** Total number of chunks delayed on open connections, including delivered ones. */
  get delayed(): number {
    const pipes = [...this.#connections].flatMap((connection) => connection.pipes);
    return pipes.reduce((sum, pipe) => sum + pipe.delayed, 0);
  }

  /** Changes the faults of one direction. The change breaks any connection that has lost bytes. */
  setFaults(way: ProxyDirection, treatment: Partial<ProxyFaults>): void {
    this.#treatments[way] = { ...this.#treatments[way], ...treatment };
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
    this.#keep({ ends: [client], pipes: [] });
  }

  #join(client: Socket, server: Socket): void {
    const out = new Pipe(client, server, () => this.#treatments.out);
    const back = new Pipe(server, client, () => this.#treatments.back);
    this.#keep({ ends: [client, server], pipes: [out, back] });
  }

  #keep(connection: Connection): void {
    this.#connections.add(connection);
    for (const end of connection.ends) {
      end.setNoDelay(true);
      // `close` always follows an error, and the proxy handles only `close`.
      end.on('error', () => undefined);
      end.once('close', (failed) => this.#onClose(connection, failed));
    }
  }

  /** If a socket closes while its direction is blackholed, the other side does not see the close until the fault is removed. */
  #onClose(connection: Connection, failed: boolean): void {
    if (connection.ends.every(({ destroyed }) => destroyed)) this.#end(connection);
    else if (failed && !this.#swallows) this.#end(connection);
  }

  #end(connection: Connection): void {
    this.#connections.delete(connection);
    for (const pipe of connection.pipes) pipe.close();
    for (const end of connection.ends) if (!end.destroyed) end.resetAndDestroy();
  }
}
