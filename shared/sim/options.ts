/**
 * Derives a run's options from its seed. Each seed enables a random subset of the faults and draws its own timings and
 * sizes (swarm testing, Groce et al. 2012): runs that differ in kind find more bugs than runs that all have a little of
 * everything. The options are plain, printable data.
 */
import { type ProtocolConfig, defaultConfig } from '../protocol/config.ts';
import type { PeerId } from '../protocol/types.ts';
import { must } from '../util/assert.ts';
import { Random } from '../util/random.ts';

/** Relative frequency of each kind of operation. */
export interface FaultWeights {
  readonly submit: number;
  /** The process dies but its machine stays up: peers see their connections reset. */
  readonly kill: number;
  /** The machine loses power: peers see only silence. */
  readonly power: number;
  /** The process is suspended while its clock keeps running. */
  readonly pause: number;
  /** A symmetric network partition. */
  readonly partition: number;
  /** An asymmetric partition: one direction of one connection is blocked. */
  readonly oneWay: number;
  /** A connection breaks, once or several times in a row. */
  readonly breakConnection: number;
  readonly slowDisk: number;
  readonly fullDisk: number;
  readonly wallJump: number;
  readonly join: number;
  readonly leave: number;
  readonly rename: number;
  /** The machine crashes and restarts with an old copy of its data folder. */
  readonly restore: number;
  /** The machine crashes and restarts without its data, claiming the same id. */
  readonly wipe: number;
  /** A copy of the data folder is started elsewhere while the original is up. */
  readonly copy: number;
  /** A fault hits sender or receiver exactly when a frame of some kind is sent. */
  readonly trap: number;
  /** A member leaves the group permanently. */
  readonly depart: number;
  /** An admin removes a member. */
  readonly remove: number;
}

/** Options of the Byzantine host; see byzantine-peer.ts. */
export interface ByzantineOptions {
  readonly id: PeerId;
  /** True for an initial voter; false for the holder of an old invite, which never becomes one. */
  readonly isVoter: boolean;
  /** That invite is expired or used up: members admit its holder only while they have no quorum. */
  readonly hasInvalidInvite: boolean;
  /** Mean time between injected frames, milliseconds. */
  readonly gapMs: number;
  /** The peer keeps injecting frames after all other faults are healed. */
  readonly staysActiveAfterHeal: boolean;
}

/** Options of the mailbox; see absence/mailbox.ts. */
export interface MailOptions {
  /** Mean time until the next host posts and reads, milliseconds. */
  readonly gapMs: number;
  /** The longest time that an envelope takes, milliseconds. */
  readonly lateMs: number;
  /** Probabilities that an envelope is lost, duplicated or forged. */
  readonly lost: number;
  readonly doubled: number;
  readonly forged: number;
  /** `never`: the first host connects with no other before it has all final entries by mail. */
  readonly meets: 'often' | 'rarely' | 'never';
}

/** Options of the learners; see absence/browsers.ts. */
export interface LearnerOptions {
  /** How many join, and how many of them at the same moment. */
  readonly count: number;
  readonly atOnce: number;
  /** The group's founder is a learner too. */
  readonly isFounder: boolean;
  /** Mean time between their events, milliseconds. */
  readonly gapMs: number;
  /** Probabilities per event that a learner is suspended, or loses its storage. */
  readonly freezes: number;
  readonly erases: number;
}

/** Limits of one host. */
interface HostCapacity {
  /** Rates of its link, Mbit/s. */
  readonly upMbits?: number;
  readonly downMbits?: number;
  /** Processing time for each frame and each byte that it sends or receives, milliseconds. */
  readonly frameMs?: number;
  readonly byteMs?: number;
}

/** The network's capacities; see capacity.ts. A missing rate is unlimited. */
export interface CapacityOptions {
  /** The rate that all hosts share, Mbit/s. */
  readonly mediumMbits?: number;
  /** Length of a saturated link's queue, milliseconds. */
  readonly queueMs?: number;
  /** The limits of every host, and the exceptions. */
  readonly each?: HostCapacity;
  readonly byId?: Readonly<Record<PeerId, HostCapacity>>;
}

export interface SimOptions {
  readonly seed: number;
  /** Ids of the peers that exist at the start, ascending. */
  readonly ids: readonly PeerId[];
  /** Either all peers start as voters, or the first founds the group and the others join. */
  readonly start: 'together' | 'joining';
  /** Number of events before all faults are healed. */
  readonly steps: number;
  readonly config: ProtocolConfig;
  /**
   * Half of the hosts have no leadership delay, whatever the others use, because each peer has its own `--lead-after-ms` (E17).
   */
  readonly mixed: boolean;
  /** Hosts that may join in addition to the initial ones. */
  readonly joinersMax: number;
  /** Network latency, milliseconds: the minimum, and the maximum random addition. */
  readonly delayMs: readonly [number, number];
  /** Probability that a frame takes ten times as long. */
  readonly spike: number;
  /** Transaction latency, milliseconds: the minimum, and the maximum random addition. */
  readonly diskMs: readonly [number, number];
  /** Maximum time that a non-urgent write waits to be batched with an urgent one, milliseconds. */
  readonly lazyMs: number;
  /** Maximum read latency before healing, milliseconds; a read blocks the queue behind it. */
  readonly readMs: number;
  /** Maximum time for which a host batches inputs before processing its output, milliseconds. */
  readonly turnMs: number;
  /** Mean time between operations, milliseconds. */
  readonly gapMs: number;
  readonly redialMs: number;
  /** Delay before a closed connection is reported, milliseconds; a new one may be open by then. */
  readonly closeReportDelayMs: number;
  /** Maximum clock drift, relative to real time. */
  readonly drift: number;
  /** Probability that a single frame is dropped or duplicated. TCP does neither, but safety must hold anyway. */
  readonly drop: number;
  readonly duplicate: number;
  /** Every frame is encoded and decoded on its way. */
  readonly wire: boolean;
  /** The invariants of every single replica are checked too, at some cost. */
  readonly watch: boolean;
  /** Bytes of one message. */
  readonly bodyBytes: number;
  /** Some of the members that are down at the end stay down, provided the rest still form a quorum. */
  readonly leaveDead: boolean;
  /**
   * With three or more live peers, one connection is never healed, so its two ends communicate through a third peer.
   */
  readonly deadLink: boolean;
  /** After convergence one peer leaves, and the rest must still make progress. */
  readonly leaveAtEnd: boolean;
  /** At the end of the run this many peers join and several leave at once; the rest must still make progress. */
  readonly visitors: number;
  /** A machine that loses its data keeps its identity key; the product makes that impossible. */
  readonly amnesia: boolean;
  /** Null if all peers are honest. */
  readonly liar: ByzantineOptions | null;
  readonly capacity?: CapacityOptions;
  readonly mail?: MailOptions;
  readonly learners?: LearnerOptions;
  readonly weights: FaultWeights;
}

/** Eviction timeout; short, so that runs include evictions. */
const EVICT_MS = 2_600;

/** Longer than any run. */
export const NEVER_MS = 1e9;

/** The shortest `leadAfterMs` that a user can set. */
export const LEAD_AT_ONCE_MS = 1;

export function drawOptions(seed: number, steps: number): SimOptions {
  const random = new Random(seed);
  // A separate random stream, so that these draws do not change what existing seeds produce.
  const extra = new Random(seed ^ 0x2545_f491);
  const newcomers = new Random(seed ^ 0x510e_527f);
  const count = random.pick([1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 6, 7]);
  const lossy = random.chance(0.12);
  const slow = random.chance(0.25);
  const ids = drawIds(random, count);
  const start = random.chance(0.7) ? 'together' : 'joining';
  const config = drawConfig(random);
  const waitMs = newcomers.pick([LEAD_AT_ONCE_MS, LEAD_AT_ONCE_MS, 500, 3_000, NEVER_MS]);
  const isDefault = new Random(seed ^ 0x9b05_688c).chance(0.7);
  return {
    seed,
    ids,
    start,
    steps,
    config: {
      ...config,
      ...(isDefault ? defaultLeadDelayConfig(waitMs, ids) : { leadAfterMs: waitMs }),
    },
    mixed: newcomers.chance(0.2),
    joinersMax: random.pick([0, 0, 1, 2]),
    delayMs: slow ? [5, 40] : [1, random.pick([1, 5, 15])],
    spike: random.pick([0, 0, 0.01, 0.05]),
    diskMs: random.pick([
      [0.5, 2],
      [2, 10],
      [5, 60],
    ]),
    lazyMs: random.pick([20, 200]),
    readMs: extra.pick([2, 2, 20, 200]),
    turnMs: extra.pick([0, 0, 0, 1, 10]),
    gapMs: random.pick([20, 40, 80, 150]),
    redialMs: random.pick([5, 30, 150]),
    closeReportDelayMs: extra.pick([0, 0, 300]),
    drift: random.pick([0, 0.001, 0.05]),
    drop: lossy ? random.pick([0.005, 0.03]) : 0,
    duplicate: lossy ? random.pick([0, 0.02]) : 0,
    wire: random.chance(0.04),
    watch: random.chance(0.15),
    bodyBytes: random.pick([4, 4, 40, 400]),
    leaveDead: random.chance(0.3),
    deadLink: random.chance(0.15),
    leaveAtEnd: random.chance(0.3),
    visitors: newcomers.pick([0, 0, 0, 0, 0, 1, 2, 3, 6]),
    amnesia: false,
    liar: null,
    weights: drawWeights(random),
  };
}

/** The same run with one Byzantine host, and without the faults that tamper with data folders. */
export function withByzantinePeer(options: SimOptions): SimOptions {
  const random = new Random(options.seed ^ 0x3c6e_f372);
  const isVoter = random.chance(0.5);
  const ids = [...options.ids];
  // The honest voters have to be a quorum without the Byzantine peer.
  const peersMin = isVoter ? 4 : 2;
  while (ids.length < peersMin) ids.push((ids.at(-1) as PeerId) + 1);
  const id = random.pick(ids);
  // The protocol does not tolerate a voter being alone with an admitted Byzantine peer and trusting it.
  const aloneMs = isVoter ? options.config.aloneMs : NEVER_MS;
  const liar = {
    id,
    isVoter,
    gapMs: random.pick([3, 20, 60]),
    staysActiveAfterHeal: random.chance(0.5),
  };
  return {
    ...options,
    config: { ...options.config, aloneMs },
    ids: isVoter ? ids : ids.filter((other) => other !== id),
    start: 'together',
    leaveDead: false,
    deadLink: false,
    leaveAtEnd: false,
    visitors: 0,
    liar: { ...liar, hasInvalidInvite: !isVoter && random.chance(0.5) },
    weights: { ...options.weights, leave: 0, restore: 0, wipe: 0, copy: 0, depart: 0, remove: 0 },
  };
}

/** The same run with a mailbox. */
export function withMail(options: SimOptions): SimOptions {
  const random = new Random(options.seed ^ 0x428a_2f98);
  const canStayAway = options.start === 'together' && options.ids.length > 1;
  const mail: MailOptions = {
    gapMs: random.pick([30, 100, 300]),
    lateMs: random.pick([10, 500, 5_000]),
    lost: random.pick([0, 0.2, 0.6]),
    doubled: random.pick([0, 0.3]),
    forged: random.pick([0, 0.05, 0.3]),
    meets: random.pick(['often', 'often', 'rarely', canStayAway ? 'never' : 'rarely']),
  };
  if (mail.meets !== 'never') return { ...options, mail };
  // The others must keep a quorum without the first host, and that host must know one of them as a voter.
  const disabledFaults = { join: 0, leave: 0, restore: 0, wipe: 0, copy: 0, depart: 0, remove: 0 };
  const weights = { ...options.weights, ...disabledFaults };
  return { ...options, mail, weights, leaveDead: false, deadLink: false };
}

/** The same run on a slow network, until all faults are healed. */
export function withCapacity(options: SimOptions): SimOptions {
  const random = new Random(options.seed ^ 0xab1c_5ed5);
  const mbits = random.pick([0.1, 0.3, 1]);
  const capacity: CapacityOptions = {
    ...(random.chance(0.5) ? { mediumMbits: mbits } : { each: { upMbits: mbits } }),
    queueMs: random.pick([50, 400]),
    byId: { [random.pick(options.ids)]: random.pick([{}, { downMbits: 0.05 }, { frameMs: 5 }]) },
  };
  // The smallest `batchBytes` must hold two entries, as the default does.
  return { ...options, capacity, bodyBytes: random.pick([options.bodyBytes, 800]) };
}

/** The same run with learners. */
export function withLearners(options: SimOptions): SimOptions {
  const random = new Random(options.seed ^ 0x7137_4491);
  const learners: LearnerOptions = {
    count: random.pick([1, 1, 2, 2, 3, 4, 10]),
    atOnce: random.pick([1, 1, 10]),
    isFounder: options.start === 'joining' && random.chance(0.6),
    gapMs: random.pick([50, 200, 600]),
    freezes: random.pick([0, 0.1, 0.4]),
    erases: random.pick([0, 0.05, 0.2]),
  };
  return { ...options, learners };
}

/**
 * Without `leadAfterMs` the founder's id decides the leadership delay (E17): a chosen id means none, the app's default id
 * means a delay.
 */
function defaultLeadDelayConfig(
  waitMs: number,
  [founderId]: readonly PeerId[],
): Partial<ProtocolConfig> {
  if (waitMs === LEAD_AT_ONCE_MS) return { newVoterMs: NEVER_MS };
  return { newVoterMs: waitMs, appFounderId: must(founderId, 'a group has a founder') };
}

function drawIds(random: Random, count: number): readonly PeerId[] {
  const dense = random.chance(0.7);
  const ids: PeerId[] = [];
  for (let id = 1; ids.length < count; id += dense ? 1 : random.between(1, 40)) ids.push(id);
  return ids;
}

function drawConfig(random: Random): ProtocolConfig {
  const heartbeatMs = random.pick([60, 100, 200]);
  return {
    ...defaultConfig,
    heartbeatMs,
    quietFactor: random.pick([1, 2, 4]),
    quietAfterMs: heartbeatMs * 10,
    largeGroup: random.pick([3, 8, 8]),
    // Small enough for a schedule's few messages to be pulled (T12).
    inflowMessages: heartbeatMs === 100 ? 4 : defaultConfig.inflowMessages,
    preVoteMs: random.pick([60, 150]),
    prepareMs: random.pick([200, 400]),
    syncMs: random.pick([300, 800]),
    retryMs: random.pick([30, 100]),
    reprepareMs: random.pick([200, 500]),
    yieldMs: random.pick([200, 800]),
    yieldMaxMs: 1_600,
    dampingMaxMs: 3_200,
    yieldResetMs: random.pick([2_000, 10_000]),
    verdictIntervals: random.pick([1, 4]),
    resubmitMs: random.pick([200, 600]),
    firstDialMs: 3 * heartbeatMs,
    evictAfterMs: EVICT_MS,
    evictMaxMs: 2 * EVICT_MS,
    caughtUpEntries: random.pick([1, 4, 32]),
    farBehindEntries: random.pick([32, 100]),
    batchBytes: random.pick([2_048, 4_096, 65_536]),
    batchEntries: random.pick([1, 2, 4, 64]),
    windowEntries: random.pick([2, 16, 128]),
    windowBytes: 65_536 * random.pick([1, 16]),
    tailEntries: random.pick([4, 16, 64]),
    tailEntriesForLaggards: 64,
    tailBytes: random.pick([512, 65_536]),
    offerBytes: random.pick([100, 1_000, 32_768]),
  };
}

/** Each fault is disabled in many runs, so that the others can reach rare states. */
function drawWeights(random: Random): FaultWeights {
  const drawWeight = (chance: number, ...weights: readonly number[]): number =>
    random.chance(chance) ? random.pick(weights) : 0;
  return {
    submit: random.pick([4, 10, 30]),
    kill: drawWeight(0.5, 1, 3),
    power: drawWeight(0.4, 1, 3),
    pause: drawWeight(0.4, 1, 4),
    partition: drawWeight(0.65, 2, 6),
    oneWay: drawWeight(0.4, 1, 4),
    breakConnection: drawWeight(0.4, 1, 6),
    slowDisk: drawWeight(0.3, 1, 3),
    fullDisk: drawWeight(0.15, 1),
    wallJump: drawWeight(0.2, 1),
    join: drawWeight(0.5, 1, 3),
    leave: drawWeight(0.3, 1),
    rename: drawWeight(0.1, 1),
    restore: drawWeight(0.1, 1),
    wipe: drawWeight(0.1, 1),
    copy: drawWeight(0.05, 1),
    trap: drawWeight(0.6, 2, 8),
    depart: drawWeight(0.15, 1),
    remove: drawWeight(0.25, 1, 3),
  };
}

export function describeOptions(options: SimOptions): string {
  const { config, weights, ...rest } = options;
  const lines = [...Object.entries(rest), ...Object.entries(changedFrom(config))];
  const faults = Object.entries(weights).filter(([, weight]) => weight > 0);
  return [
    ...lines.map(([name, value]) => `  ${name.padEnd(16)} ${JSON.stringify(value)}`),
    `  ${'weights'.padEnd(16)} ${faults.map(([name, weight]) => `${name} ${weight}`).join(', ')}`,
  ].join('\n');
}

function changedFrom(config: ProtocolConfig): Partial<ProtocolConfig> {
  const standard = new Map<string, number>(Object.entries(defaultConfig));
  return Object.fromEntries(
    Object.entries(config).filter(([name, value]) => standard.get(name) !== value),
  );
}
