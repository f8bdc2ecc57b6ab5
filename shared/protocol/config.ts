/**
 * The protocol's tunable parameters, each with its unit and rationale. `validateConfig` checks the constraints between
 * them at startup, so a bad combination fails with a named error instead of slowing the group down.
 */
import { APP_FOUNDER_ID } from '../model.ts';
import { err, ok, type Result } from '../util/result.ts';
import type { PeerId } from './types.ts';

/** Timing and sizes of one replica. Peers of one group may differ in timing. */
export interface ProtocolConfig {
  /** Heartbeat interval at the full rate, milliseconds. Even a large group uses it to and from the leader. */
  readonly heartbeatMs: number;
  /** Factor by which heartbeats slow down in an idle group, and between followers of a large group. */
  readonly quietFactor: number;
  /** A group is idle once only heartbeats have been exchanged for this long, milliseconds. */
  readonly quietAfterMs: number;
  /** Number of peers from which heartbeats between followers and the steps of an election slow down with the size (T4, T5). */
  readonly largeGroup: number;
  /** Messages that all peers of a large group together may have on the way to the leader, roughly (T12). */
  readonly inflowMessages: number;
  /** A peer may be silent for this many of its heartbeat intervals. */
  readonly floorIntervals: number;
  /** A leader that its quorum misses is given up once it is overdue by this many times `heartbeatMs` (T11). A busy process is late by less. */
  readonly verdictIntervals: number;
  /** Election delay per connected voter with a higher id, milliseconds; longer than a LAN round trip. */
  readonly rankWaitMs: number;
  /** The most to which that delay grows on a slow network or in a large group, milliseconds (T5). */
  readonly rankWaitMaxMs: number;
  /** Pre-vote timeout: how long a candidate waits for replies to its ELECTION, milliseconds. */
  readonly preVoteMs: number;
  /** How long a candidate waits for promises, and a peer that gave one for the COORDINATOR, milliseconds. */
  readonly prepareMs: number;
  /** Timeout for an election's winner that makes no progress in fetching the entries that it lacks, milliseconds. */
  readonly syncMs: number;
  /** Base backoff after a failed election attempt, milliseconds; jitter adds up to as much again. */
  readonly retryMs: number;
  /** How long a leader tolerates REJECTs from a peer with a higher promise before it prepares a higher epoch, milliseconds. */
  readonly reprepareMs: number;
  /** Flap damping: initial delay before a peer that lost leadership takes over again; doubles up to `yieldMaxMs`. */
  readonly yieldMs: number;
  readonly yieldMaxMs: number;
  /** Time without a loss of leadership after which the delay resets to `yieldMs`. */
  readonly yieldResetMs: number;
  /** The longest delay of a peer whose connection keeps breaking, and how long after it a calm uplink forgets them, milliseconds (E26). */
  readonly dampingMaxMs: number;
  /**
   * A peer counts as a new voter for this long after it first becomes a voter, milliseconds: time for the members to
   * notice and remove it.
   */
  readonly newVoterMs: number;
  /** The founder's id if the user chooses none. All other ids are then random, so a higher id is no wish to lead (E17). */
  readonly appFounderId: PeerId;
  /**
   * A new voter does not displace a leader for this long, milliseconds (E17). Null: `newVoterMs` in a group founded by
   * `appFounderId`, no delay in any other.
   */
  readonly leadAfterMs: number | null;
  /** Interval at which pending messages are resubmitted to the leader, milliseconds. */
  readonly resubmitMs: number;
  /** A voter that no connected voter has heard for this long is evicted from the voter set, milliseconds. */
  readonly evictAfterMs: number;
  readonly evictMaxMs: number;
  /**
   * A peer that reaches only strangers (peers in no voter set that it knows) for this long trusts them, milliseconds. After a long
   * absence it may know none of the current voters, although they have the history that it missed.
   */
  readonly aloneMs: number;
  /** How long a process that has just started waits for the outcome of its first dials, milliseconds (E21). */
  readonly firstDialMs: number;
  /** A peer this close to the leader's last seq counts as caught up, entries. */
  readonly caughtUpEntries: number;
  /** A peer this many entries behind neither sends ANSWER nor campaigns while a more up-to-date peer is reachable. */
  readonly farBehindEntries: number;
  /** Bytes of entries or messages per frame; a frame always takes at least one. The frame limit is 256 KiB. */
  readonly batchBytes: number;
  /** Entries per frame, which bounds a batch of tiny messages. */
  readonly batchEntries: number;
  /** Flow control: the most unacknowledged entries in flight to one follower. */
  readonly windowEntries: number;
  /**
   * The same window in payload bytes; also caps the pending messages sent in one burst. A connection buffers far more
   * for a slow peer before it closes.
   */
  readonly windowBytes: number;
  /** Final entries cached in memory below the commit index, for followers that lag slightly. */
  readonly tailEntries: number;
  /**
   * The same limit at a leader while a peer catches up from disk. At full speed the log grows by hundreds of entries
   * before that peer can report that it has reached the end.
   */
  readonly tailEntriesForLaggards: number;
  /** Limit of that cache in payload bytes. */
  readonly tailBytes: number;
  /** After a change of leader, pending messages are sent in full up to this many bytes for all connections together; more are offered by id (T8). */
  readonly offerBytes: number;
}

/** The defaults, tuned for a LAN. */
export const defaultConfig: ProtocolConfig = {
  heartbeatMs: 250,
  quietFactor: 4,
  quietAfterMs: 10_000,
  largeGroup: 8,
  inflowMessages: 512,
  floorIntervals: 3,
  verdictIntervals: 4,
  rankWaitMs: 20,
  rankWaitMaxMs: 7_500,
  preVoteMs: 150,
  prepareMs: 500,
  syncMs: 1_500,
  retryMs: 100,
  reprepareMs: 1_000,
  yieldMs: 2_000,
  yieldMaxMs: 60_000,
  yieldResetMs: 300_000,
  dampingMaxMs: 600_000,
  newVoterMs: 3_600_000,
  appFounderId: APP_FOUNDER_ID,
  leadAfterMs: null,
  resubmitMs: 2_000,
  evictAfterMs: 30_000,
  evictMaxMs: 600_000,
  aloneMs: 1_000,
  firstDialMs: 1_500,
  caughtUpEntries: 256,
  farBehindEntries: 1_000,
  batchBytes: 192 * 1024,
  batchEntries: 2_048,
  windowEntries: 16_384,
  windowBytes: 8 * 1024 * 1024,
  tailEntries: 256,
  tailEntriesForLaggards: 2_048,
  tailBytes: 8 * 1024 * 1024,
  offerBytes: 64 * 1024,
};

/** Lower bound of the heartbeat interval, milliseconds. */
export const HEARTBEAT_MS_MIN = 20;

/** How long a new voter waits before it may displace a leader, given the id of the group's founder (E17). */
export function leadWaitMs(config: ProtocolConfig, founderId: PeerId | null): number {
  return config.leadAfterMs ?? (founderId === config.appFounderId ? config.newVoterMs : 0);
}

/** The heartbeat interval of an idle group, milliseconds. */
export function quietIntervalMs({ heartbeatMs, quietFactor }: ProtocolConfig): number {
  return heartbeatMs * quietFactor;
}

/** The longest heartbeat interval that a peer may announce, milliseconds. */
export function maxHeartbeatIntervalMs(config: ProtocolConfig): number {
  return Math.max(quietIntervalMs(config), 8_000);
}

/** The default timing scaled to another heartbeat interval, as `--heartbeat-ms` asks. */
export function configFor(
  heartbeatMs: number,
  evictAfterMs: number,
  leadAfterMs = defaultConfig.leadAfterMs,
): ProtocolConfig {
  const scale = Math.max(1, heartbeatMs / defaultConfig.heartbeatMs);
  return {
    ...defaultConfig,
    heartbeatMs,
    evictAfterMs,
    evictMaxMs: Math.max(defaultConfig.evictMaxMs, evictAfterMs),
    leadAfterMs,
    preVoteMs: defaultConfig.preVoteMs * scale,
    prepareMs: defaultConfig.prepareMs * scale,
    syncMs: defaultConfig.syncMs * scale,
    reprepareMs: defaultConfig.reprepareMs * scale,
  };
}

/** Checks the constraints between the parameters; the error names the first one violated. */
export function validateConfig(config: ProtocolConfig): Result<ProtocolConfig, string> {
  const rules: readonly (readonly [boolean, string])[] = [
    [
      Object.values(config).every(
        (value) => value === null || (Number.isFinite(value) && value > 0),
      ),
      'every number must be finite and above 0',
    ],
    [config.floorIntervals >= 2, 'floorIntervals must be at least 2: one late heartbeat is normal'],
    [
      config.prepareMs >= config.preVoteMs,
      'prepareMs must be at least preVoteMs: a promise needs a disk',
    ],
    [config.rankWaitMaxMs >= config.rankWaitMs, 'rankWaitMaxMs must be at least rankWaitMs'],
    [config.yieldMaxMs >= config.yieldMs, 'yieldMaxMs must be at least yieldMs'],
    [config.dampingMaxMs >= config.yieldMs, 'dampingMaxMs must be at least yieldMs'],
    [config.evictMaxMs >= config.evictAfterMs, 'evictMaxMs must be at least evictAfterMs'],
    [
      config.evictAfterMs > config.heartbeatMs * config.floorIntervals * config.quietFactor,
      'evictAfterMs must exceed the time to a suspicion on a quiet link',
    ],
    [config.batchBytes <= 192 * 1024, 'batchBytes must leave room within the frame limit'],
    [config.windowBytes >= config.batchBytes, 'windowBytes must hold at least one batch'],
    [
      config.tailEntriesForLaggards >= config.tailEntries,
      'tailEntriesForLaggards must be at least tailEntries',
    ],
    [
      config.farBehindEntries >= config.caughtUpEntries,
      'farBehindEntries must be at least caughtUpEntries',
    ],
  ];
  const broken = rules.find(([holds]) => !holds);
  return broken === undefined ? ok(config) : err(broken[1]);
}
