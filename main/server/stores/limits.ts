/** The limits of the relay and the file server. They admit 150 devices, even behind one address. */
import { LETTER_EXPIRY_MS } from '../../../shared/mailbox/state.ts';
import { DAY_MS, HOUR_MS } from '../../../shared/util/durations.ts';

const KIB = 1_024;
const MIB = 1_024 * KIB;

/** Files get at most this share of the quota, so that they can't crowd out letters. */
export const FILE_QUOTA_SHARE = 0.75;
/** Free disk space below which a store refuses. Files stop first, with room for all running uploads; the rest is for the peer's log. */
export const DISK_RESERVE_BYTES = { files: 512 * MIB, letters: 128 * MIB };
/** A blob outlasts the letter that points to it, which may be posted a little later. */
export const BLOB_KEPT_MS = LETTER_EXPIRY_MS + DAY_MS;
/** Clients ask for 42 days, on a clock that may be a week ahead. */
export const EVENT_KEPT_MS_MAX = 90 * DAY_MS;
export const SWEEP_INTERVAL_MS = HOUR_MS;

/** An app has one socket for all its groups, and one more during a probe. After a restart all dial at once. */
export const RELAY_CONNECTIONS = {
  atOnce: 500,
  atOncePerSource: 320,
  aSecond: 600,
  aSecondPerSource: 320,
};
/** A REQ for 500 keys has 34 kB. */
export const FRAME_BYTES_MAX = 64 * KIB;
/** Each piece of an incomplete frame costs memory, however short it is. TCP cuts the largest frame into fewer than 130. */
export const FRAME_PIECES = { maxFragments: 128, maxBufferedChunks: 512 };
/** As JSON. A full envelope has 45 kB. */
export const EVENT_JSON_BYTES_MAX = 48 * KIB;
/** For a connection. A client allows itself 80 frames and 1.5 a second, plus three for each event. */
export const FRAMES = { capacity: 400, rate: 10 };
/** For a connection. A client allows itself 20 events, and 20 a minute. */
export const EVENTS = { capacity: 30, rate: 0.5 };
/** For an address, so that reconnecting gains nothing: what 90 clients allow themselves. */
export const EVENTS_PER_SOURCE = { capacity: 1_800, rate: 30 };
/** A client has at most 12 live subscriptions, two that replace others, and four queries. */
export const SUBSCRIPTIONS_MAX = 24;
/** A client sends at most 10 in a REQ. */
export const FILTERS_MAX = 10;
/** The newest events of a REQ. It must not be below a client's page, since Nostr can't page within a second. */
export const PAGE_EVENTS_MAX = 500;
/** A page is read in chunks of about this size, each once the socket has taken the previous one. */
export const CHUNK_BYTES = 32 * KIB;
/** Subscriptions and unsent events of all connections. Beyond it the largest holder is disconnected, and catches up when it is back. */
export const HELD_BYTES_MAX = 32 * MIB;
/** Below the time after which a proxy closes a silent connection: nginx's is 60 s. */
export const PING_INTERVAL_MS = 25_000;
/** A connection that shows no life during this many pings is closed. */
export const UNANSWERED_PINGS_MAX = 5;
/** The events of one commit. Each takes milliseconds to verify, while the first waits for its acknowledgement. */
export const BATCH_EVENTS_MAX = 16;

/** Uploads and, separately, deletions. A client sends three files at a time; each request costs a signature check. */
export const BLOB_WRITES = {
  atOnce: 256,
  atOncePerSource: 128,
  aSecond: 500,
  aSecondPerSource: 250,
};
/** Three at a time for each of 150 devices. A download holds one chunk in memory. */
export const BLOB_READS = {
  atOnce: 600,
  atOncePerSource: 480,
  aSecond: 3_000,
  aSecondPerSource: 1_500,
};
/** A transfer is cut off unless it moves this many bytes in each period: 3.5 kbit/s, as a few downloads may share a slow line. */
export const TRANSFER_PROGRESS_MIN = { bytes: 64 * KIB, periodMs: 150_000 };
/** The quota counts a smaller blob as this much, for its inode and its row. A client's smallest has 17 KiB. */
export const BLOB_CHARGE_BYTES_MIN = 16 * KIB;

/** The passkeys' recovery files get at most this share of the quota. None is ever dropped for another. */
export const RECOVERY_QUOTA_SHARE = 0.1;
/** One for each browser of a person. */
export const RECOVERY_FILES_PER_PERSON = 4;
/** A page reads its file at each start, and writes and reads it for each new group. */
export const RECOVERY_REQUESTS_PER_SOURCE = { capacity: 450, rate: 2 };
/** Each holds a file in memory. A further one replaces the oldest of the busiest address. */
export const RECOVERY_TRANSFERS = {
  atOnce: 64,
  atOncePerSource: 32,
  aSecond: 200,
  aSecondPerSource: 100,
};
