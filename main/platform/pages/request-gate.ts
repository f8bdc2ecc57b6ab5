/**
 * Sits between an untrusted socket and Node's HTTP parser, which would turn one read into thousands of pipelined requests
 * and buffer them all. It passes on at most one request per read, at the rate that the page server sets.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { PAGE_BYTES_PER_MS_MIN, PAGE_IDLE_MS } from '../../peer/network/limits.ts';

/** Matches if any data follows the empty line that ends a request's headers. */
const BEYOND_HEAD = /\n\r?\n[^]/;

export class RequestGate extends Duplex {
  readonly socket: Socket;
  readonly #delayOfRead: () => number;
  #timer: NodeJS.Timeout | undefined;

  /** `delayOfRead`: how long the next read must wait, milliseconds. */
  constructor(socket: Socket, delayOfRead: () => number) {
    super();
    this.socket = socket;
    this.#delayOfRead = delayOfRead;
    socket.setNoDelay().setTimeout(PAGE_IDLE_MS, () => socket.destroy());
    socket.on('data', this.#receive).once('close', () => this.destroy());
  }

  /** Gives the socket back for an upgrade. Its next reader must be attached at once. */
  release(): Socket {
    return this.socket.off('data', this.#receive).setTimeout(0);
  }

  readonly #receive = (chunk: Buffer): void => {
    const delayMs = this.#delayOfRead();
    if (delayMs <= 0) return this.#pass(chunk);
    this.socket.pause();
    this.#timer = setTimeout(() => {
      this.socket.resume();
      this.#pass(chunk);
    }, delayMs);
  };

  #pass(chunk: Buffer): void {
    if (BEYOND_HEAD.test(chunk.toString('latin1')) || !this.push(chunk)) this.destroy();
  }

  override _read(): void {
    // No-op: the socket is in flowing mode, and a client that sends faster than the parser reads is disconnected.
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.socket.setTimeout(PAGE_IDLE_MS + chunk.length / PAGE_BYTES_PER_MS_MIN);
    this.socket.write(chunk, () => {
      // Closing the socket from now on loses nothing: the kernel sends what it holds.
      if (this.socket.timeout !== 0) this.socket.setTimeout(PAGE_IDLE_MS);
      done();
    });
  }

  override _final(done: () => void): void {
    this.socket.end(() => this.socket.destroy());
    done();
  }

  override _destroy(_error: Error | null, done: () => void): void {
    clearTimeout(this.#timer);
    this.socket.destroy();
    done();
  }
}
