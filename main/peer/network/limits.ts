/**
 * The limits of connections in one place: unit, why it has this value, and what happens when
 * it is reached. Nothing here depends on the protocol's timing, which is shared/protocol/config.ts.
 */

/**
 * Largest payload of one frame, bytes: a batch of 192 KiB, 128 KiB of ids or addresses, or one body of
 * 64 KiB, and room. A longer one closes the connection. No heartbeat waits for long behind one.
 */
export const FRAME_BYTES_MAX = 256 * 1024;

/**
 * Largest payload before the other side has proven who it is, bytes: a KNOCK with the most keys, or a HELLO
 * with the longest name and address. A longer one closes the connection.
 */
export const UNPROVEN_FRAME_BYTES_MAX = 2 * 1024;

/**
 * Largest payload behind the proof of an identity, bytes: the longest way from the founder to a member. A longer one
 * closes the connection.
 */
export const CREDENTIALS_BYTES_MAX = 64 * 1024;

/**
 * Strangers (connections whose other end has proven nothing yet) from one place at once. A group of 50 on one
 * machine that starts together stays below; beyond it the oldest is closed, and an honest peer dials again.
 */
export const STRANGERS_AT_ONCE_FROM_ONE = 64;

/** Strangers from all places at once: they take about 10 MB of memory. */
export const STRANGERS_AT_ONCE = 256;

/**
 * Strangers from one place within a second. Each costs a key exchange, half a millisecond of a processor;
 * beyond this they are closed before it.
 */
export const STRANGERS_A_SECOND_FROM_ONE = 100;

/** Strangers from all places within a second: they cost at most a sixth of one core. */
export const STRANGERS_A_SECOND = 300;

/**
 * Bytes that make as much work as one more call if a stranger sends them: ninety of the smallest pieces that TLS can have.
 * Whatever a stranger sends counts as {@link STRANGER_CALLS_MAX} calls at most.
 */
export const STRANGER_BYTES_A_CALL = 2 * 1024;
export const STRANGER_CALLS_MAX = 32;

/**
 * The share of {@link STRANGERS_A_SECOND} that is kept for members who come back: for addresses from which somebody has
 * proven who he is.
 */
export const KEPT_FOR_KNOWN = 50;

/**
 * Calls that one place leaves to others at most. It leaves as many as it has made lately. If nobody else calls, it feels
 * nothing of that.
 */
export const YIELDED_MAX = 200;

/** Time after which a call counts a third, milliseconds: long enough to know a thousand addresses of one caller again. */
export const LATELY_MS = 10_000;

/**
 * Time after the door, milliseconds, at which a channel that is still open belongs to somebody who has proven who he is:
 * all others are closed within {@link CLOSE_MS}.
 */
export const KNOWN_AFTER_MS = 2_000;

/** Addresses that are remembered: several for each person of the largest group. */
export const KNOWN_PLACES_MAX = 1_000;

/** Places whose calls are remembered, about 3 MB of memory. Beyond it the gate forgets the place that has been silent for longest. */
export const PLACES_MAX = 10_000;

/**
 * Bytes that this peer reads from all peers without a vote together within a second. They cost up to a tenth of one
 * processor. An honest newcomer sends a few kilobytes a second.
 */
export const NEWCOMERS_BYTES_A_SECOND = 2 * 1024 * 1024;

/** Weight of a frame in a newcomer's budget, bytes: each costs that much time, whatever is in it. */
export const FRAME_COSTS_BYTES = 1024;

/** Weight of a read in a newcomer's budget, bytes: a piece of one byte takes up to twenty microseconds. */
export const READ_COSTS_BYTES = 512;

/**
 * Reads and frames that a peer takes from one link before the others have their turn. A link loses nothing by that while
 * the others are silent.
 */
export const WORK_AT_ONCE = 256;

/**
 * Reads on a connection whose other end has proven nothing yet, or is being sent away: no budget bounds them. An honest
 * peer needs ten, and as many as are under way when it is refused. With more the connection is cut.
 */
export const UNPACED_READS_MAX = 1_000;

/** Memory that a waiting piece takes, bytes, even if only one byte is in it. */
export const PIECE_BYTES = 700;

/**
 * Bytes that a socket reads ahead while its link rests: it stops at the first piece. The system has read up to 64 KiB at
 * once by then, and all of that comes.
 */
export const READ_AHEAD_BYTES = 1;

/** The most memory that these 64 KiB take, bytes: TLS puts 22 bytes around each piece. */
export const RESTING_BYTES = 2 * 1024 * 1024;

/**
 * The most memory of all links that rest at one time, bytes. Beyond it the link that has held some for the longest is
 * closed. Honest newcomers send a few kilobytes while they rest.
 */
export const RESTING_BYTES_MAX = 8 * RESTING_BYTES;

/** How often a resting link looks at its memory, milliseconds. In this time the system can read for five links. */
export const REST_LOOK_MS = 100;

/**
 * Bytes of frames whose end has not arrived yet, on all links of this process: the longest frame from each voter of the
 * largest group. Beyond it the link whose frame has begun first is closed. Newcomers need many seconds to send that much.
 */
export const HALF_FRAMES_BYTES_MAX = 128 * FRAME_BYTES_MAX;

/**
 * Frames that a peer takes from one read before a newcomer may have to rest. One read can bring thousands of the smallest
 * frames, and a peer hears nobody else meanwhile. These take it a millisecond.
 */
export const FRAMES_AT_ONCE = 64;

/**
 * Weight of a sent byte in a newcomer's budget; a byte that is read weighs 1. One small request for history has an answer
 * of 192 KiB: all newcomers together get 64 MB a second.
 */
export const SENT_COSTS = 1 / 32;

/**
 * Frames of one link that say what its user does just now, within a second. An honest peer sends two or three; more than
 * this are dropped, so that nobody can keep the screens of others busy.
 */
export const PRESENCES_A_SECOND = 10;

/** The shortest rest of a link, milliseconds: a few frames more or less are not worth a timer. */
export const REST_MS_MIN = 20;

/**
 * How often a peer looks whether its computer is in another network, milliseconds. A look takes
 * less than 0.3 ms. Others suspect a peer after 750 ms of silence at the earliest.
 */
export const NETWORK_LOOK_MS = 500;

/** How long a machine may take to accept a connection, milliseconds; a LAN answers in one or refuses. */
export const CONNECT_MS = 1_500;

/**
 * The same on Windows for a person who asks what is at a place, milliseconds: Windows tries a closed port three times, and says
 * after two seconds that nothing listens there.
 */
export const WINDOWS_CONNECT_MS = 3_500;

/** How long an accepted connection may take to become a secret channel, milliseconds: one flight and a key exchange. */
export const SECURE_MS = 3_000;

/**
 * How long it may take to reach a peer behind a router, milliseconds: where two routers are hard to get through, it
 * takes about ten seconds to find that out.
 */
export const PUNCH_MS = 15_000;

/** How often a peer looks whether the public network knows it, milliseconds. */
export const FOUND_LOOK_MS = 3_000;

/**
 * Pause between two attempts to get through a router that takes random ports, milliseconds. Each attempt opens
 * hundreds of ways through this peer's own router. A second person who joins meanwhile waits for this long.
 */
export const RANDOM_PUNCH_MS = 5_000;

/**
 * How long a secret channel may take to become a link, milliseconds: four flights, two signatures and one probe take a
 * fraction of it on any network that can chat. Then it is closed.
 */
export const HANDSHAKE_MS = 3_000;

/**
 * Frames waiting for one slow peer, bytes. Beyond it the link is closed: the peer catches up from the
 * log later, and this process keeps its memory.
 */
export const SEND_BUFFER_BYTES_MAX = 32 * 1024 * 1024;

/** Bytes of a stream through a member that may be on the way before the other end has read them: 2 MB/s at 60 ms. */
export const PASSED_BYTES_WAITING = 128 * 1024;

/** Largest part of such a stream, bytes: no heartbeat of the member in between waits for long behind one. */
export const PASSED_BYTES_AT_ONCE = 16 * 1024;

/**
 * Calls that a member passes on from one peer to another within a second. A peer answers a bounded number of calls through
 * each member, and no caller may use them all up.
 */
export const PASSED_CALLS_A_SECOND = 2;

/** With more bytes waiting for a slow peer, this one passes on nothing more to it: its own link with that peer comes first. */
export const PASSING_BUFFER_BYTES_MAX = 8 * 1024 * 1024;

/** Frames of one tick are copied into one write up to this many bytes; above, copying costs more. */
export const GATHER_BYTES_MAX = 128 * 1024;

/** How long an older link of the same peer may take to answer before a new one replaces it, ms. */
export const PROBE_MS = 500;

/** How long a link through the internet may take to answer when this computer has come to another network, ms. */
export const FAR_PROBE_MS = 1_500;

/**
 * How often the core hears that bytes arrive on a link, milliseconds. That wakes it, and a file brings thousands of reads a
 * second. Messages are told at once, and the shortest silence that counts is much longer.
 */
export const BYTES_TOLD_MS = 20;

/** Silence on an up link after which it is pinged, milliseconds. */
export const QUIET_MS = 3_000;

/**
 * Silence after which a link is closed, milliseconds. After a cut, TCP alone tries again ever more
 * seldom, for up to two minutes; dialling anew finds the peer within seconds.
 */
export const SILENT_MS = 6_000;

/**
 * {@link QUIET_MS} and {@link SILENT_MS} for links through the internet or through a member. A router that has got another
 * address, as in a train, tells nobody. Heartbeats come at least once a second, and a peer answers a ping at once, so these
 * are long enough.
 */
export const FAR_QUIET_MS = 1_500;
export const FAR_SILENT_MS = 3_000;

/** First wait between two attempts to dial, milliseconds; doubles to {@link REDIAL_MAX_MS}. */
export const REDIAL_FIRST_MS = 50;

/** Longest wait for a peer that is expected, or was here a moment ago, milliseconds: it is found within two seconds. */
export const REDIAL_MAX_MS = 2_000;

/** The wait for a peer that stays away, as a share of its absence. A peer that comes back calls the others itself. */
export const REDIAL_AWAY_SHARE = 0.1;

/**
 * That wait grows to this for each peer that is away, milliseconds. So a group costs about one call in this time, whatever
 * its size. And a small group soon finds a member whose own calls a firewall stops.
 */
export const REDIAL_AWAY_EACH_MS = 10_000;

/** The longest wait of all, milliseconds. */
export const REDIAL_AWAY_MAX_MS = 5 * 60_000;

/**
 * The two waits for the public network, milliseconds. A call there costs kilobytes, and TCP gets a head start: where TCP
 * gets through, it is the better way.
 */
export const REDIAL_FAR_FIRST_MS = 300;
export const REDIAL_FAR_MAX_MS = 20_000;

/** Wait after a refusal with a reason, milliseconds: only a person can change it. */
export const REDIAL_REFUSED_MS = 10_000;

/** A link that lived this long was a good one: the next wait is the first again, milliseconds. */
export const GOOD_LINK_MS = 1_000;

/**
 * How long the end of a link may stay unreported while one redial finds out whether anything listens
 * there, milliseconds. A process that died refuses within one; silence tells nothing.
 */
export const REDIAL_VERDICT_MS = 300;

/** How long a closing connection may take to send what is queued, milliseconds; then it is cut. */
export const CLOSE_MS = 500;
