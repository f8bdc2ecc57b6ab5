/**
 * The limits of the network layer: each with its unit, the reason for its value, and what happens when it is reached.
 * The protocol's timing is separate, in shared/protocol/config.ts.
 */

/**
 * Largest frame payload, bytes: fits a batch of 192 KiB, 160 KiB of ids or addresses, or one body of 80 KiB, with
 * headroom. A longer one closes the connection. Small enough not to delay heartbeats.
 */
export const FRAME_BYTES_MAX = 256 * 1024;

/**
 * Largest payload before authentication, bytes: a KNOCK with the most keys, or a HELLO with the longest name and
 * address. A longer one closes the connection.
 */
export const UNAUTHENTICATED_FRAME_BYTES_MAX = 2 * 1024;

/**
 * Largest payload after the PROOF, bytes: credentials with the longest invite chain. A longer one closes the
 * connection.
 */
export const CREDENTIALS_BYTES_MAX = 64 * 1024;

/**
 * Concurrent unauthenticated connections from one source. A group of 50 that starts together on one machine stays below
 * it. Beyond it the oldest is closed, and an honest peer redials.
 */
export const CONCURRENT_HANDSHAKES_PER_SOURCE = 64;

/** Concurrent unauthenticated connections from all sources: about 10 MB of memory. */
export const CONCURRENT_HANDSHAKES_MAX = 256;

/**
 * New connections a second from one source. Each costs a key exchange, 0.5 ms of CPU; beyond the limit they are closed
 * before it.
 */
export const HANDSHAKES_A_SECOND_PER_SOURCE = 100;

/** New connections a second from all sources: at most a sixth of one core. */
export const HANDSHAKES_PER_SECOND = 300;

/**
 * The four handshake limits above, for HTTP connections to the page server, which serves the web client. A browser opens six connections,
 * so these limits admit fifty phones behind one address at once. HTTP connections need no key exchange; once upgraded to a WebSocket, a
 * connection counts against the limits above.
 */
export const PAGE_CONNECTION_LIMITS = {
  atOncePerSource: 384,
  atOnce: 768,
  aSecondPerSource: 600,
  aSecond: 1_800,
};

/**
 * Reads a second from all HTTP connections of the page server, each of at most one request. Further reads are queued. The limit
 * exceeds the rate of new connections, so the wait is bounded.
 */
export const PAGE_READS_PER_SECOND = 2_400;

/** An HTTP connection on which nothing moves for this long is closed. */
export const PAGE_IDLE_MS = 15_000;

/** A response gets the time that it takes at this rate, 8 kbit/s. The kernel's send buffer hides a slow line's progress for minutes. */
export const PAGE_BYTES_PER_MS_MIN = 1;

/**
 * This many bytes from an unauthenticated connection count as one more attempt: as ninety minimal TLS records, they cost as much CPU. A
 * connection is charged at most {@link UNAUTHENTICATED_TOKENS_MAX} attempts.
 */
export const UNAUTHENTICATED_BYTES_PER_TOKEN = 2 * 1024;
export const UNAUTHENTICATED_TOKENS_MAX = 32;

/**
 * The share of {@link HANDSHAKES_PER_SECOND} that is reserved for addresses from which a peer has authenticated before.
 */
export const TOKENS_RESERVED_FOR_KNOWN = 50;

/**
 * A source gets a token from the shared bucket only if the bucket holds at least as many tokens as the source has made recent attempts,
 * capped at this number. So busy sources are refused first, but are not slowed down while no other source competes.
 */
export const SOURCE_PENALTY_MAX = 200;

/**
 * Time constant of the decay of a source's attempts, milliseconds: long enough to recognise an attacker who rotates through a thousand
 * addresses.
 */
export const ATTEMPT_DECAY_MS = 10_000;

/**
 * A connection that is still open this long after its handshake, milliseconds, has authenticated: all others are closed
 * within {@link CLOSE_MS}.
 */
export const KNOWN_AFTER_MS = 2_000;

/** Known addresses that are remembered: several for each member of the largest group. */
export const KNOWN_ADDRESSES_MAX = 1_000;

/** Sources whose attempts are tracked, about 3 MB of memory. Beyond it the least recently seen is evicted. */
export const TRACKED_SOURCES_MAX = 10_000;

/**
 * The read budget: bytes a second that this peer reads from all strangers together (peers that were never voters, and are no
 * learners). That takes up to a tenth of one CPU core. An honest stranger sends a few kilobytes a second.
 */
export const STRANGERS_BYTES_PER_SECOND = 2 * 1024 * 1024;

/** Weight of a frame in the read budget, bytes: the fixed cost of handling one. */
export const FRAME_COSTS_BYTES = 1024;

/** Weight of a read in the read budget, bytes: even a one-byte chunk takes up to 20 µs. */
export const READ_COSTS_BYTES = 512;

/**
 * Reads and frames that are processed from one connection before yielding to the event loop. Yielding does not slow that connection while
 * the others are idle.
 */
export const WORK_PER_TURN_MAX = 256;

/**
 * Reads allowed on a connection during its handshake and while it closes, when no budget applies. An honest peer needs
 * ten, plus those in flight when it is refused. More close the connection.
 */
export const UNTHROTTLED_READS_MAX = 1_000;

/** Memory that a buffered chunk takes, bytes, even if it holds one byte. */
export const CHUNK_OVERHEAD_BYTES = 700;

/**
 * A socket's high-water mark, bytes, so that a paused one stops reading after the first chunk. By then the system has
 * read up to 64 KiB at once, and all of that is still delivered.
 */
export const READ_AHEAD_BYTES = 1;

/**
 * The most memory that a paused connection holds, bytes: one read of 64 KiB, split into the smallest chunks. Each chunk is one
 * TLS record, which has 22 bytes of overhead.
 */
export const PAUSED_BYTES = 2 * 1024 * 1024;

/**
 * Memory of all paused connections together, bytes. Beyond it the one that has held memory for longest is closed. An
 * honest peer sends a few kilobytes during a pause.
 */
export const PAUSED_BYTES_MAX = 8 * PAUSED_BYTES;

/**
 * How often a paused connection's memory is measured, milliseconds. Within one interval the operating system can deliver the reads of five
 * connections.
 */
export const PAUSE_POLL_MS = 100;

/**
 * Bytes of incomplete frames on all connections of this process: the longest frame from each voter of the largest
 * group. Beyond it the connection with the oldest incomplete frame is closed. Throttled peers need many seconds to send
 * that much.
 */
export const PARTIAL_FRAMES_BYTES_MAX = 128 * FRAME_BYTES_MAX;

/**
 * Frames processed from one read before the throttle is consulted. One read can hold thousands of minimal frames, which
 * would block all other connections. This many take a millisecond.
 */
export const FRAMES_AT_ONCE = 64;

/**
 * Weight of a sent byte in the read budget, where a received byte weighs 1. A small history request has a response of
 * 192 KiB; all throttled peers together are sent 64 MB a second.
 */
export const SENT_BYTE_WEIGHT = 1 / 32;

/**
 * Ephemeral frames a second on one connection. An honest peer sends two or three; the excess is dropped, so that no peer
 * can keep other users' screens busy.
 */
export const EPHEMERAL_FRAMES_PER_SECOND = 10;

/** The shortest read pause, milliseconds: a few frames more or less are not worth a timer. */
export const READ_PAUSE_MS_MIN = 20;

/**
 * How often the network interfaces are polled for changes, milliseconds. A poll takes less than 0.3 ms; other peers
 * suspect this one after 750 ms of silence at the earliest.
 */
export const NETWORK_POLL_MS = 500;

/** When a name lookup or a TCP connect is overdue. In a LAN a host accepts or refuses within a millisecond. */
export const CONNECT_MS = 1_500;

/**
 * The connect timeout of a port probe on Windows, milliseconds: Windows tries a closed port three times, and reports
 * the refusal after two seconds.
 */
export const WINDOWS_CONNECT_MS = 3_500;

/** When a TLS or Noise handshake is overdue: one round trip and a key exchange. */
export const CRYPTO_HANDSHAKE_MS = 3_000;

/** Hole-punching timeout: with two restrictive NATs it takes about ten seconds to fail. */
export const PUNCH_MS = 15_000;

/** How often a peer checks that it is announced in the DHT. */
export const DHT_POLL_MS = 3_000;

/** How often the nodes that hold an announcement are pinged. Routers forget a silent UDP mapping after 30 s at the earliest. */
export const DHT_KEEP_ALIVE_MS = 12_000;

/**
 * Pause between two attempts to punch through a NAT that randomises ports, milliseconds. Each attempt opens hundreds of
 * mappings in this peer's own NAT. A second peer that joins meanwhile waits this long.
 */
export const RANDOM_PUNCH_MS = 5_000;

/** When a flight of the peer handshake is overdue, milliseconds: one round trip, and perhaps the commit of an admission. */
export const HANDSHAKE_MS = 3_000;

/**
 * How long an overdue step of opening a connection may go on, milliseconds (step-timer.ts). That leaves room for a round trip of 3 s,
 * and for a second one after a loss. A connection that stalls locks nobody out meanwhile: over the limiter's bounds the oldest is closed.
 */
export const SLOW_STEP_MS = 7_000;

/**
 * The send queue for one slow peer, bytes. Beyond it the connection is closed, which bounds this process's memory; the
 * peer catches up from the log later.
 */
export const SEND_BUFFER_BYTES_MAX = 32 * 1024 * 1024;

/** The flow-control window of a relayed stream, bytes: 2 MB/s at a round trip of 60 ms. */
export const RELAY_WINDOW_BYTES = 128 * 1024;

/** Largest segment of a relayed stream, bytes: small enough not to delay the relay's heartbeats. */
export const RELAY_SEGMENT_BYTES = 16 * 1024;

/**
 * Rate limit, per second, of the streams that a relaying member opens from one peer to another. The callee accepts a bounded number of
 * streams through each relay, and one caller must not exhaust that limit.
 */
export const RELAY_CALLS_PER_SECOND = 2;

/** Members that are asked to relay after one failed dial. All members dial a peer that has died, and must not each ask all others. */
export const RELAYS_PER_DIAL = 2;

/** With more bytes queued for a slow peer, nothing more is relayed to it: the relay's own connection has priority. */
export const RELAY_BUFFER_BYTES_MAX = 8 * 1024 * 1024;

/** Frames of one tick are copied into one write up to this many bytes; above, copying costs more. */
export const COALESCE_BYTES_MAX = 128 * 1024;

/**
 * How long an existing connection may take to answer a ping before a new one of the same peer replaces it,
 * milliseconds.
 */
export const PROBE_MS = 500;

/** How long a connection through the DHT or a relay may take to answer a ping after a network change. */
export const INDIRECT_PROBE_MS = 1_500;

/**
 * How often activity on a connection is reported to the core, milliseconds. Each report wakes it, and a file transfer has thousands of
 * reads a second. Frames are reported at once, and the core's shortest timeout is much longer.
 */
export const ACTIVITY_REPORT_MS = 20;

/** Idle time after which an established connection is pinged. */
export const KEEP_ALIVE_MS = 3_000;

/**
 * Idle time after which a connection is closed, milliseconds. After an outage TCP's own retransmission backs off for up
 * to two minutes; redialling finds the peer within seconds.
 */
export const IDLE_TIMEOUT_MS = 6_000;

/**
 * {@link KEEP_ALIVE_MS} and {@link IDLE_TIMEOUT_MS} for connections through the DHT or a relay, where a NAT may change its address
 * without notice, as on a train. Heartbeats come at least once a second and pings are answered at once, so these are
 * long enough.
 */
export const INDIRECT_KEEP_ALIVE_MS = 1_500;
export const INDIRECT_IDLE_TIMEOUT_MS = 3_000;

/**
 * Dials that are under way at once. A class that joins together would otherwise begin n² handshakes, each pair two, and
 * let them time out.
 */
export const DIALS_AT_ONCE = 3;

/** On a fast network, a dial that takes longer goes to an absent peer, and no longer holds up others, milliseconds. */
export const DIAL_TURN_MS = 50;

/** The first redial delay; doubles up to {@link REDIAL_MAX_MS}. */
export const REDIAL_FIRST_MS = 50;

/** The longest delay for a peer that is expected or was recently connected. */
export const REDIAL_MAX_MS = 2_000;

/** The delay for an offline peer, as a share of its offline time. A peer that comes back dials the others itself. */
export const REDIAL_OFFLINE_SHARE = 0.1;

/**
 * The cap on the redial delay for offline peers is this many milliseconds per offline peer. So a group of any size causes about one attempt
 * per this interval, and a small group soon finds a member whose outbound connections a firewall blocks.
 */
export const REDIAL_OFFLINE_EACH_MS = 10_000;

/** The longest redial delay for an offline peer, however many peers are offline. */
export const REDIAL_OFFLINE_MAX_MS = 5 * 60_000;

/**
 * The first and the longest delay for the DHT, milliseconds. An attempt there costs kilobytes, and TCP gets a head
 * start because it is the better route where it works.
 */
export const REDIAL_INDIRECT_FIRST_MS = 300;
export const REDIAL_INDIRECT_MAX_MS = 20_000;

/**
 * Where mail reaches an absent peer, costly or hopeless attempts go on for this long after a change of network, a lost
 * connection or a fresh letter. A peer that comes online dials the others itself.
 */
export const REDIAL_SPARING_AFTER_MS = 8_000;

/** That counts only the waits between attempts. Attempts that are slow to fail become rare after this long. */
export const REDIAL_SPARING_TRIED_MS = 30_000;

/** Then the delay is this many milliseconds per offline peer, and at least three times as many. */
export const REDIAL_SPARING_EACH_MS = 10 * 60_000;

/** A peer that waits for approval asks again after this share of the time that it has waited, from {@link REDIAL_MAX_MS} up to the limit. */
export const REDIAL_APPROVAL_SHARE = 1 / 30;
export const REDIAL_APPROVAL_MAX_MS = 30_000;

/**
 * How often in a row a `busy` dial is repeated, about {@link RANDOM_PUNCH_MS} apart. All groups of both computers take turns, but a punch
 * that can never succeed is aborted in the same way.
 */
export const REDIALS_WHILE_BUSY = 40;

/** The delay after a refusal that only a user can resolve. */
export const REDIAL_REFUSED_MS = 10_000;

/** A connection that lasted this long resets the backoff. */
export const STABLE_CONNECTION_MS = 1_000;

/**
 * How long the report of a closed connection may be held back while a redial checks whether the peer still listens, milliseconds.
 * The port of a dead process refuses within a millisecond; a timeout proves nothing.
 */
export const LIVENESS_CHECK_MS = 300;

/** How long a closing connection may take to flush its queue before it is destroyed. */
export const CLOSE_MS = 500;
