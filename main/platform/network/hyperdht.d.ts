/** What links use of HyperDHT and its relay, which come without types. */

/** Packets between two sockets. */
interface RawStream {
  readonly socket: unknown;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly connect: (socket: unknown, remoteId: number, port: number, host: string) => void;
  readonly write: (bytes: Uint8Array) => boolean;
  readonly destroy: () => void;
  readonly on: (event: string, listener: (value: never) => void) => RawStream;
}

/** A stream of bytes; it has most of the manners of Node's, and is none. */
interface DhtStream {
  /** Both ends have the same, and no other stream has it. */
  readonly handshakeHash: Uint8Array;
  readonly remotePublicKey: Uint8Array;
  /** Where packets go now: to the other end, or to a relay. */
  readonly rawStream: RawStream | null;
  readonly destroyed: boolean;
  readonly write: (bytes: Uint8Array) => boolean;
  readonly end: () => void;
  readonly pause: () => void;
  readonly resume: () => void;
  readonly destroy: (error?: Error) => void;
  readonly on: (event: string, listener: (value: never) => void) => DhtStream;
  readonly once: (event: string, listener: (value: never) => void) => DhtStream;
}

declare module 'hyperdht' {
  export interface KeyPair {
    readonly publicKey: Uint8Array;
    readonly secretKey: Uint8Array;
  }

  export type Stream = DhtStream;

  export interface Server {
    /** Resolves once others can find it. */
    readonly listen: (keys: KeyPair) => Promise<unknown>;
    readonly close: () => Promise<void>;
    /** Announces it again. */
    readonly refresh: () => void;
    /** Nodes that lead to it; none before any has heard of it. */
    readonly relayAddresses: readonly unknown[];
  }

  export interface ConnectOptions {
    readonly keyPair?: KeyPair;
    /** Later streams between the same two take the way that this one has found. */
    readonly reusableSocket?: boolean;
    /** Keys of peers. One of them passes bytes on until the two have found a way of their own. */
    readonly relayThrough?: readonly Uint8Array[] | null;
  }

  export default class HyperDHT {
    constructor(options: {
      /** `host:port` each; the public network without. */
      readonly bootstrap?: readonly string[];
      readonly ephemeral: boolean;
      readonly host?: string;
      /** Milliseconds. */
      readonly randomPunchInterval: number;
    });
    /** It has heard of anybody lately. */
    readonly online: boolean;
    /** Ways through routers by the key that they lead to, and the sockets that have found them. */
    readonly _socketPool: {
      readonly routes: {
        /** `gc`: forgets this way. */
        readonly get: (
          key: Uint8Array,
        ) => { readonly socket: unknown; readonly gc: () => void } | null;
      };
      readonly lookup: (socket: unknown) => unknown;
    };
    connect: (key: Uint8Array, options?: ConnectOptions) => Stream;
    createServer(
      options: { readonly reusableSocket: boolean },
      onConnection: (stream: Stream) => void,
    ): Server;
    createRawStream(options: object): RawStream;
    fullyBootstrapped(): Promise<void>;
    destroy(options?: { readonly force: boolean }): Promise<void>;
  }
}

declare module 'hyperdht/testnet.js' {
  /** A network of its own on loopback. */
  export default function createTestnet(
    size: number,
    options: { readonly host: string; readonly port: number },
  ): Promise<{
    readonly bootstrap: readonly { readonly host: string; readonly port: number }[];
    readonly destroy: () => Promise<void>;
  }>;
}

declare module 'blind-relay' {
  /** One of two that are to be joined. */
  export class Client {
    static from(stream: DhtStream, options: { readonly id: Uint8Array }): Client;
    /** `data` brings the id of the stream at the relay. */
    pair(
      isInitiator: boolean,
      token: Uint8Array,
      stream: RawStream,
    ): { readonly once: (event: 'data', listener: (remoteId: number) => void) => void };
  }

  /** Joins pairs of streams, and sees sealed bytes only. */
  export class Server {
    constructor(options: { readonly createStream: (options: object) => unknown });
    accept(
      stream: DhtStream,
      options: { readonly id: Uint8Array },
    ): { readonly on: (event: 'error', listener: () => void) => void };
    close(): Promise<void>;
  }
}
