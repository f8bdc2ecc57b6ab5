/**
 * Sits between an untrusted socket and Node's HTTP parser, which would turn one read into thousands of pipelined requests
 * and buffer them all. It passes on at most one request per read, at the rate that the page server sets. A POST is the last request of
 * its connection, and its body is held back until the server asks for it.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { PAGE_BYTES_PER_MS_MIN, PAGE_IDLE_MS } from '../../peer/network/limits.ts';

/** Matches if any data follows the empty line that ends a request's headers. */
const BEYOND_HEAD = /\n\r?\n[^]/;
const HEAD = /^[^]*?\n\r?\n/;
/** Of a body that the server has not asked for, until its answer closes the connection. */
const HELD_BYTES_MAX = 512 * 1024;

export class RequestGate extends Duplex {
  readonly socket: Socket;
  readonly #delayOfRead: () => number;
  #timer: NodeJS.Timeout | undefined;
  /** The last two characters read of a POST's head; null before one. */
  #post: string | null = null;
  #body: Buffer | 'passes' | null = null;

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

  /** Lets the body of a POST through. Call it while the request is being handled. */
  passBody(): void {
    const held = this.#body;
    this.#body = 'passes';
    // The parser is still busy with the head.
    if (held instanceof Buffer) queueMicrotask(() => this.#pass(held));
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
    if (this.#body === 'passes') return void this.push(chunk);
    if (this.#body !== null) return this.#hold(Buffer.concat([this.#body, chunk]));
    const text = chunk.toString('latin1');
    if (this.#post !== null || text.startsWith('POST ')) this.#passHeadOfPost(chunk, text);
    else if (BEYOND_HEAD.test(text) || !this.push(chunk)) this.destroy();
  }

  #hold(body: Buffer): void {
    this.#body = body;
    if (body.length > HELD_BYTES_MAX) this.destroy();
  }

  /** The parser limits the size of the head. */
  #passHeadOfPost(chunk: Buffer, text: string): void {
    const before = this.#post ?? '';
    this.#post = (before + text).slice(-2);
    const [head] = HEAD.exec(before + text) ?? [];
    const end = head === undefined ? chunk.length : head.length - before.length;
    if (head !== undefined) this.#hold(chunk.subarray(end));
    this.push(chunk.subarray(0, end));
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
