/**
 * The mailbox's interface to Nostr relays. One implementation (main/peer/mailbox/nostr) serves all groups of an app, with one
 * socket and one rate limit per relay. It opens a socket only while a subscription or a post needs it.
 */
import type { TimeRange } from '../../../shared/util/time-ranges.ts';
import type { ServerProbe, RelayStatus } from '../../../shared/status/mailbox.ts';
import type { Uplink } from './uplink.ts';

/** The largest content of one event, bytes. */
export const EVENT_BYTES_MAX = 32 * 1024;

/** An event that matches its subscription's filter, and whose id and signature are valid. */
export interface RelayEvent {
  readonly id: string;
  /** The signer's Nostr key, hex. */
  readonly author: string;
  /** The signer's clock, milliseconds since 1970. */
  readonly createdAt: number;
  readonly tag: string | null;
  readonly content: Uint8Array;
}

export interface RelayFilter {
  readonly relays: readonly string[];
  /** Matches the events by these Nostr keys, except ephemeral ones. */
  readonly authors: readonly string[];
  /** Matches events with one of these tags, by any author. A tag is 64 hex digits. */
  readonly tags: readonly string[];
}

/** For a listener that continues a read where it was cut. */
export interface ReadTracker {
  /** Called on every connect, before the relay serves anything. Returns whether the last read of this relay was cut. */
  readonly begin: (relay: string) => boolean;
  /** All stored events of an author or a tag within this range have been delivered. */
  readonly read: (relay: string, key: string, range: TimeRange) => void;
}

export interface RelayListener {
  /**
   * The times for which to fetch a relay's stored events, oldest first. Called for each author and tag on every connect, and for each one
   * that a filter update adds.
   */
  readonly unread: (relay: string, key: string) => readonly TimeRange[];
  readonly tracker?: ReadTracker;
  /** Called once per event, however many relays have it. */
  readonly event: (event: RelayEvent) => void;
  /** A relay serves a stored event. Called for each such relay, after {@link event}. */
  readonly served: (relay: string, event: Omit<RelayEvent, 'content'>) => void;
  /** All pages of the relay's stored events have been delivered, as of the local time `at`. Live events follow. */
  readonly synced: (relay: string, at: number) => void;
  /** The status of one of the filter's relays has changed. */
  readonly changed: () => void;
}

export interface RelaySubscription {
  readonly update: (filter: RelayFilter) => void;
  readonly close: () => void;
}

/** Posts get a relay's rate-limit tokens in this order, FIFO within one priority. WebRTC answers and offers are ephemeral events. */
export type PostPriority = 'answer' | 'text' | 'offer' | 'receipt';

export interface OutgoingEvent {
  /** The secp256k1 private key that signs the event. It also answers a relay's AUTH challenge. */
  readonly signer: Uint8Array;
  readonly tag: string | null;
  /** At most {@link EVENT_BYTES_MAX}. */
  readonly content: Uint8Array;
  /** The event's time, milliseconds since 1970; by default now. */
  readonly createdAt?: number;
}

export interface PostRequest {
  readonly relays: readonly string[];
  /** Read each time rate-limit tokens are handed out, so it may change while the request waits. */
  readonly priority: () => PostPriority;
  /**
   * Called at most once, when the rate limit allows the post, so that the content and its recipients are current. The event
   * is sent at once. Null cancels the post and costs no token.
   */
  readonly build: () => Promise<OutgoingEvent | null>;
  /** Withdraws the request unless it is built already. */
  readonly signal: AbortSignal;
}

export interface PostResult {
  readonly id: string;
  /** The relays from which the event was read back; for an ephemeral one, those that have acknowledged it. */
  readonly storedAt: readonly string[];
}

export interface Relays {
  /** An app has one pool, so transfers to file servers share the uplink through it. */
  readonly uplink: Uplink;
  readonly subscribe: (filter: RelayFilter, listener: RelayListener) => RelaySubscription;
  /**
   * Sends one event to two of the relays, in rotation, or to one if only one is usable. A relay that refuses or drops it is
   * replaced by another one that has a token now. Waits while no relay is usable. Null if it was cancelled or withdrawn.
   */
  readonly post: (request: PostRequest) => Promise<PostResult | null>;
  /** Those of the events with these ids that the relay does not serve when asked for them. Null if it gives no complete answer. */
  readonly lacks: (relay: string, ids: readonly string[]) => Promise<readonly string[] | null>;
  /**
   * How many events the rate limit would let go to the relay now. 0 while the relay is not connected, or during the backoff after
   * a fault.
   */
  readonly tokensOf: (relay: string) => number;
  readonly statusOf: (relay: string) => RelayStatus;
  /** Writes an event under a fresh key, within the rate limit, and reads it back on a new socket. Takes at most 10 s on a fast uplink. */
  readonly probe: (relay: string) => Promise<ServerProbe>;
  /** The network may have changed: replaces dead sockets, and dials unreachable relays now. */
  readonly recheck: () => void;
  /** There is something new to post: dials the unreachable ones among these relays within seconds. */
  readonly retrySoon: (relays: readonly string[]) => void;
  readonly close: () => void;
}
