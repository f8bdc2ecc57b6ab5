/**
 * A transport listens, dials and moves bytes; it knows nothing of peers, groups or frames. Its channels must be confidential and
 * tamper-proof between their two endpoints. connection/handshake.ts authenticates the endpoints, using the channel's `binding`.
 */
import type { PeerId } from '../../../shared/model.ts';
import type { Whereabouts } from '../../../shared/status/peer.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import type { ByteStream, SystemError } from './byte-stream.ts';
import type { LimiterSlot } from './connection-limiter.ts';
import type { InviteRequestHandler } from './invite-requests.ts';
import type { OverdueHandler } from './step-timer.ts';

/** Length of {@link Channel.binding}, bytes. */
export const BINDING_BYTES = 32;

/** The route of a channel's bytes. */
export type Route =
  /** Without the DHT or a relaying member: TCP, a WebSocket or WebRTC. */
  | { readonly kind: 'direct' }
  /** Hole-punched through the DHT. */
  | { readonly kind: 'internet' }
  /** Through the DHT relay with this key. */
  | { readonly kind: 'relayed'; readonly key: string }
  /** Through this member, which is connected to both ends (circuit-relay.ts). */
  | { readonly kind: 'circuit'; readonly by: PeerId };

/** An encrypted byte stream to an endpoint that is not authenticated yet. */
export interface Channel<Stream extends ByteStream = ByteStream> {
  /** Open; its `error` event always has a listener. */
  readonly stream: Stream;
  /**
   * The channel binding: {@link BINDING_BYTES} that both ends know and no other channel has. A man in the middle has
   * two channels, and so two bindings.
   */
  readonly binding: Uint8Array;
  /** The remote `host:port`, or a label such as `peer 3` if a member relays the channel. */
  readonly address: string;
  /** Over TCP, the remote IP address: what a dialled name has resolved to. */
  readonly remoteHost?: string | undefined;
  /** The current route; it may change. */
  readonly route: () => Route;
  /** The bytes that have arrived, including those that can't be decrypted yet; absent if the transport can't tell. */
  readonly countArrivedBytes?: () => number;
}

export interface DialFailure {
  /**
   * `refused`: nothing listens there. `cut`: the remote end accepted, and closed before the channel was encrypted. `foreign`: another
   * kind of program listens there. `silent`: a timeout, or no route. `kept-away`: no route into an own subnet on macOS, which
   * also reports a missing local network permission that way. `busy`: the peer is online, but a DHT node at either end has aborted the hole
   * punch, as it does during another one.
   */
  readonly kind: 'refused' | 'cut' | 'foreign' | 'silent' | 'kept-away' | 'busy';
  /** The system's error, for logs. */
  readonly why: string;
  /** A `silent` peer may be announced in the DHT: its answer may be lost, or the hole punch has failed. */
  readonly mayBeOnline?: boolean;
}

export const NO_ANSWER: DialFailure = { kind: 'silent', why: 'no answer' };

/** The callbacks of the peer that listens. */
export interface TransportOwner<Stream extends ByteStream = ByteStream> {
  /**
   * Requests a limiter slot for an inbound connection from this host. Null refuses it before any key exchange;
   * otherwise the slot is released when the connection closes or authenticates.
   */
  readonly enter: (from: string, close: () => void) => LimiterSlot | null;
  readonly accepted: (channel: Channel<Stream>, slot: LimiterSlot) => void;
  /** Without it, every invite request is refused as `closed`. */
  readonly onInviteRequest?: InviteRequestHandler | undefined;
  /**
   * Whether this peer is reachable through the DHT. Called as soon as that is known, and when it changes. `loadError`:
   * why the DHT library could not be loaded.
   */
  readonly onDhtReachability: (isFound: boolean, loadError?: string) => void;
  /** The network has changed, and this is the address to advertise from now on. */
  readonly onAddressChanged: (address: string) => void;
  /** Listening has failed after it had begun. */
  readonly failed: (why: string) => void;
  /**
   * This machine does not have the listening address yet; the transport waits for it. Without this callback `listen`
   * fails instead.
   */
  readonly missing?: () => void;
}

/** Where a peer listens. */
export interface ListenAddress {
  readonly host: string;
  readonly port: number;
  /** The advertised address: `host:port`, IPv6 in brackets, comma-separated when there are several. */
  readonly address: string;
}

export interface Transport<Stream extends ByteStream = ByteStream> {
  /**
   * The only address that this transport can dial, if it is so limited. It is dialled in place of all seeds and members,
   * and the peer follows the leader through the member that answers there.
   */
  readonly gateway?: Address;
  /** Where the best addresses of other peers lie. Absent, or null, if this transport listens on no network interface. */
  readonly locate?: (addresses: readonly Address[]) => Whereabouts | null;
  /** Call it once. */
  readonly listen: (
    at: Address,
    owner: TransportOwner<Stream>,
  ) => Promise<Result<ListenAddress, SystemError>>;
  /**
   * Opens a channel. Never rejects. `linked`: the addresses of connected peers, which may serve as relays. `patienceMs` prolongs its
   * timeouts. Without `onOverdue`, an overdue step ends the dial.
   */
  readonly dial: (
    to: Address,
    linked?: readonly Address[],
    patienceMs?: number,
    onOverdue?: OverdueHandler,
  ) => Promise<Result<Channel<Stream>, DialFailure>>;
  /** Stops listening and aborts pending dials. Open channels stay open; resolves when they have closed too. */
  readonly close: () => Promise<void>;
}
