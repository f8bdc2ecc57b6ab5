/**
 * What carries links: it listens, dials and moves bytes. It knows nothing of peers, groups and frames. A
 * carrier must give secrecy: what goes through one of its channels can be read and changed by nobody but the
 * two programs at its ends. Who these are is proven above (handshake.ts), with the channel's `binding`.
 */
import type { PeerId } from '../../../shared/model.ts';
import type { Result } from '../../../shared/result.ts';
import type { Address } from './addresses.ts';
import type { ByteStream, SystemError } from './byte-stream.ts';
import type { Guest } from './connection-limiter.ts';

/** Length of {@link Channel.binding}, bytes. */
export const BINDING_BYTES = 32;

/** How bytes get to the other end of a channel. */
export type Route =
  /** From machine to machine. */
  | { readonly kind: 'direct' }
  /** Through the routers between the two. */
  | { readonly kind: 'internet' }
  /** The peer with this key in the public network passes them on. */
  | { readonly kind: 'relayed'; readonly key: string }
  /** This member, which is linked with both, passes them on. */
  | { readonly kind: 'passed'; readonly by: PeerId };

/** A stream of bytes to one other program. */
export interface Channel<Stream extends ByteStream = ByteStream> {
  /** Open; an `error` of it always has a listener. */
  readonly stream: Stream;
  /**
   * {@link BINDING_BYTES} that both ends of this channel know, and that no other channel has. Somebody in
   * between has two channels, and so two of these.
   */
  readonly binding: Uint8Array;
  /** Where it was dialled, or where it came from: `host:port`, or the peer's name for people where a member passes it on. */
  readonly address: string;
  /** The way that bytes take now; it may change. */
  readonly way: () => Route;
}

/** Why nobody was reached. */
export interface DialFailure {
  readonly kind: /** Nothing listens there. */
    | 'refused'
    /** Somebody listened, and hung up before a word was said. */
    | 'cut'
    /** Another kind of program listens there. */
    | 'foreign'
    /** No answer, or no way there. */
    | 'silent';
  /** What the system said, for logs. */
  readonly why: string;
}

/** What a carrier needs of the peer that listens. */
export interface TransportOwner<Stream extends ByteStream = ByteStream> {
  /**
   * Somebody from this address (without a port) is about to come in. Null sends them away before they cost
   * anything; else the guest leaves when it is gone, or when it has proven who it is.
   */
  readonly enter: (from: string, close: () => void) => Guest | null;
  readonly accepted: (channel: Channel<Stream>, guest: Guest) => void;
  /**
   * Whether people elsewhere can find this peer. Told as soon as it is known, and when it changes. `missing`: why the part of
   * this program that it takes can't be loaded.
   */
  readonly found: (isFound: boolean, missing?: string) => void;
  /** This computer has come to another network: from now on others are told this address. */
  readonly moved: (address: string) => void;
  /** Listening has failed after it had begun. */
  readonly failed: (why: string) => void;
  /**
   * This computer still lacks the address to listen on. The carrier waits for it; until then nobody can call. Left out,
   * such an address makes `listen` fail.
   */
  readonly missing?: () => void;
}

/** Where a peer listens. */
export interface Listening {
  readonly host: string;
  readonly port: number;
  /** What other peers are told: `host:port`, IPv6 in brackets, comma-separated when there are several. */
  readonly address: string;
}

/** One way to reach other programs. */
export interface Transport<Stream extends ByteStream = ByteStream> {
  /** Starts to listen, once; resolves with the place, or the system's error. */
  readonly listen: (
    at: Address,
    owner: TransportOwner<Stream>,
  ) => Promise<Result<Listening, SystemError>>;
  /** Opens a channel. Never rejects. `linked`: where peers are that may pass bytes on. */
  readonly dial: (
    to: Address,
    linked?: readonly Address[],
  ) => Promise<Result<Channel<Stream>, DialFailure>>;
  /** Stops to listen and gives up attempts under way. Open channels stay; resolves when they are gone too. */
  readonly close: () => Promise<void>;
}
