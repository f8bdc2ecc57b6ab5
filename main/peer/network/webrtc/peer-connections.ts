/**
 * WebRTC peer connections, each with one data channel. They run in a separate WebRTC host, never on the peer's thread: in a
 * browser that is the page's main thread, and on a computer a process of its own for the native code. This file is the peer's end
 * of the commands and events that it exchanges with that host.
 */
import type { MessagePipe, PipeListener } from '../noise/message-pipe.ts';

/** How long the host gathers ICE candidates before it reports the session description with those that it has. */
export const GATHERING_MS = 2_000;
/** The WebRTC host closes a connection with more unsent bytes than this. `NoiseStream`'s flow control throttles a sender much earlier. */
export const UNSENT_BYTES_MAX = 1024 * 1024;
/** How long a host lets a closing data channel deliver what was sent. */
export const FLUSH_MS = 2_000;
/** Both ends create the channel, so that it opens without another round trip. */
export const DATA_CHANNEL = { negotiated: true, id: 0 } as const;

export interface TurnServer {
  readonly hostname: string;
  readonly port: number;
  readonly username: string;
  readonly password: string;
}

export type WebRtcCommand = { readonly id: number } &
  /** `turn` is only for a club server's test of its coturn. */
  (
    | { readonly kind: 'offer'; readonly turn?: TurnServer }
    | { readonly kind: 'answer'; readonly offer: string }
    | { readonly kind: 'accept'; readonly answer: string }
    | { readonly kind: 'send'; readonly bytes: Uint8Array }
    | { readonly kind: 'close'; readonly flush: boolean }
  );

export type WebRtcEvent = { readonly id: number } & (
  | { readonly kind: 'described'; readonly sdp: string }
  /** Precedes the first message. */
  | { readonly kind: 'opened' }
  | { readonly kind: 'message'; readonly bytes: Uint8Array }
  | { readonly kind: 'closed' }
);

/** What a peer needs for WebRTC. All groups of a process share one instance. */
export interface WebRtcOptions {
  /** Browsers offer, and computers answer. */
  readonly role: 'offerer' | 'answerer';
  readonly connections: PeerConnections;
}

/** The peer's handle to one connection in the WebRTC host. */
export class PeerConnection {
  /** The local description with its candidates; null if the connection has closed before. */
  readonly description: Promise<string | null>;
  /** The open data channel; null if the connection has closed before. */
  readonly pipe: Promise<MessagePipe | null>;
  readonly #id: number;
  readonly #post: (command: WebRtcCommand) => void;
  #resolveDescription: (sdp: string | null) => void = () => undefined;
  #resolvePipe: (pipe: MessagePipe | null) => void = () => undefined;
  #listener: PipeListener | null = null;
  /** The events that arrived before the pipe had a listener. */
  readonly #queuedEvents: WebRtcEvent[] = [];

  constructor(id: number, post: (command: WebRtcCommand) => void) {
    this.#id = id;
    this.#post = post;
    this.description = new Promise((resolve) => (this.#resolveDescription = resolve));
    this.pipe = new Promise((resolve) => (this.#resolvePipe = resolve));
  }

  accept(answer: string): void {
    this.#post({ kind: 'accept', id: this.#id, answer });
  }

  close({ flush } = { flush: false }): void {
    this.#post({ kind: 'close', id: this.#id, flush });
  }

  receive(event: WebRtcEvent): void {
    if (event.kind === 'described') this.#resolveDescription(event.sdp);
    else if (event.kind === 'opened') this.#resolvePipe(this.#createPipe());
    else if (this.#listener === null || this.#queuedEvents.length > 0)
      this.#queuedEvents.push(event);
    else this.#deliver(event);
    if (event.kind !== 'closed') return;
    this.#resolveDescription(null);
    this.#resolvePipe(null);
  }

  #deliver(event: WebRtcEvent): void {
    if (event.kind === 'message') this.#listener?.message(event.bytes);
    else this.#listener?.closed();
  }

  #createPipe(): MessagePipe {
    return {
      listen: (listener) => {
        this.#listener = listener;
        queueMicrotask(() => {
          for (const event of this.#queuedEvents.splice(0)) this.#deliver(event);
        });
      },
      // Copy the bytes: structured cloning of a view would copy its whole underlying buffer.
      send: (bytes) => this.#post({ kind: 'send', id: this.#id, bytes: new Uint8Array(bytes) }),
      close: (how) => this.close(how),
    };
  }
}

/** Creates connections in the WebRTC host, and routes the host's events to them. */
export class PeerConnections {
  readonly #post: (command: WebRtcCommand) => void;
  readonly #open = new Map<number, PeerConnection>();
  #lastId = 0;
  #returns = 0;

  /** `post` sends a command to the host, and never throws. */
  constructor(post: (command: WebRtcCommand) => void) {
    this.#post = post;
  }

  get size(): number {
    return this.#open.size;
  }

  /** Counts how often the user has returned to the browser tab, or the device has come back online. */
  get resumeCount(): number {
    return this.#returns;
  }

  offer(): PeerConnection {
    return this.#create({ kind: 'offer', id: ++this.#lastId });
  }

  answer(offer: string): PeerConnection {
    return this.#create({ kind: 'answer', id: ++this.#lastId, offer });
  }

  receive(event: WebRtcEvent): void {
    const connection = this.#open.get(event.id);
    if (event.kind === 'closed') this.#open.delete(event.id);
    connection?.receive(event);
  }

  /** The WebRTC host's process has ended, and its connections with it. */
  hostLost(): void {
    // oxlint-disable-next-line unicorn/no-useless-spread -- the loop changes the map
    for (const id of [...this.#open.keys()]) this.receive({ kind: 'closed', id });
  }

  pageReturned(): void {
    this.#returns++;
  }

  #create(first: WebRtcCommand): PeerConnection {
    const { id } = first;
    const connection = new PeerConnection(id, (command) => {
      if (!this.#open.has(id)) return;
      this.#post(command);
      // Reports the close without waiting for the host, which may hang.
      if (command.kind === 'close') queueMicrotask(() => this.receive({ kind: 'closed', id }));
    });
    this.#open.set(id, connection);
    this.#post(first);
    return connection;
  }
}
