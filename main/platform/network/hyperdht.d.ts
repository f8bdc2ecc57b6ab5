/** Types for the parts of HyperDHT, blind-relay and sodium-native that the transport uses; the packages have none. */

/** The unencrypted UDP stream between two sockets. */
interface RawStream {
  readonly socket: unknown;
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly bytesReceived: number;
}

/** An encrypted stream. It resembles a Node stream, but is not one. */
interface DhtStream {
  /** The same at both ends, and unique to this stream. */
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
  export type KeyPair = { readonly publicKey: Uint8Array } & (
    | { readonly secretKey: Uint8Array }
    /** A tweaked key: the handshake uses `scalar`, and an announcement `sign`. */
    | { readonly scalar: Uint8Array; readonly sign: (message: Uint8Array) => Uint8Array }
  );

  export type Stream = DhtStream;

  export interface Server {
    /** Resolves once the server is announced. */
    readonly listen: (keys: KeyPair) => Promise<unknown>;
    readonly close: () => Promise<void>;
    /** Announces it again. */
    readonly refresh: () => void;
    /** The DHT nodes that hold its announcement; empty until it is announced. */
    readonly relayAddresses: readonly unknown[];
  }

  export interface ConnectOptions {
    readonly keyPair?: KeyPair;
    /** Later streams between the same two peers reuse this one's route. */
    readonly reusableSocket?: boolean;
    /** Keys of peers, one of which relays until hole punching succeeds. */
    readonly relayThrough?: readonly Uint8Array[] | null;
  }

  export default class HyperDHT {
    constructor(options: {
      /** `host:port` each; the default is the public DHT. */
      readonly bootstrap?: readonly string[];
      readonly ephemeral: boolean;
      readonly host?: string;
      /** Milliseconds. */
      readonly randomPunchInterval: number;
    });
    /** Whether any node has answered recently. */
    readonly online: boolean;
    /** False once the node has found that anybody can reach it; `io` has a copy. */
    firewalled: boolean;
    readonly io: { firewalled: boolean };
    on(event: 'network-change', listener: () => void): void;
    /** The cached routes by remote key, and the sockets that punched them. */
    readonly _socketPool: {
      readonly routes: {
        /** `gc` drops the route. */
        readonly get: (
          key: Uint8Array,
        ) => { readonly socket: unknown; readonly gc: () => void } | null;
      };
      readonly lookup: (socket: unknown) => unknown;
    };
    connect(key: Uint8Array, options?: ConnectOptions): Stream;
    /** Rejects if the node does not answer. */
    ping: (
      to: { readonly host: string; readonly port: number },
      options?: object,
    ) => Promise<unknown>;
    createServer(
      options: { readonly reusableSocket: boolean },
      onConnection: (stream: Stream) => void,
    ): Server;
    createRawStream(options: object): RawStream;
    destroy(options?: { readonly force: boolean }): Promise<void>;
  }
}

declare module 'sodium-native' {
  const sodium: {
    readonly extension_tweak_ed25519_sign_detached: (
      signature: Uint8Array,
      message: Uint8Array,
      scalar: Uint8Array,
      publicKey: Uint8Array,
    ) => void;
  };
  export default sodium;
}

declare module 'blind-relay' {
  /** Pairs streams, and sees only ciphertext. */
  export class Server {
    constructor(options: { readonly createStream: (options: object) => unknown });
    accept(
      stream: DhtStream,
      options: { readonly id: Uint8Array },
    ): { readonly on: (event: 'error', listener: () => void) => void };
    close(): Promise<void>;
  }
}
