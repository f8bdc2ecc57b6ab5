/**
 * One or two peers on bad Wi-Fi: they stall again and again for an hour, while the group talks. Besides the safety checkers, two rules hold: the
 * elections die down, and once the line has been calm the highest peer leads again.
 */
import { Random } from '../../util/random.ts';
import { type CoreUnderTest, realCore } from '../core-under-test.ts';
import type { Host } from '../host.ts';
import type { SimulationHooks } from '../machines.ts';
import { Simulation } from '../simulation.ts';
import { Violation } from '../violation.ts';
import { type LinkCut, directionsOf } from './link-cuts.ts';
import { simOptionsOf } from './room.ts';

const HALF_HOUR_MS = 1_800_000;
/** In the second half hour, for each peer that stalls, if the highest is among them. Otherwise they may cause none. */
const ELECTIONS_MAX = 5;
/** The longest flap damping, and time for an election. */
const CALM_MS = 610_000;

type Range = readonly [from: number, to: number];

export interface StallOptions {
  readonly seed: number;
  readonly peers: number;
  /** The number of peers with a higher id than the one that stalls. */
  readonly rank: number;
  /** The peer below that one stalls too, at other times. */
  readonly hasSecond?: boolean;
  readonly fault: 'pause' | Exclude<LinkCut, 'none'>;
  readonly stallMs: Range;
  readonly gapMs: Range;
  readonly textGapMs: number;
}

export interface StallOutcome {
  /** For each half hour. */
  readonly elections: readonly number[];
  readonly problems: readonly string[];
}

export function runStalls(
  options: StallOptions,
  core: CoreUnderTest = realCore,
  hooks: SimulationHooks = {},
): StallOutcome {
  const run = new Stalls(core, options, hooks);
  try {
    run.run();
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    run.problems.push(`${error.rule}: ${error.message}`);
  }
  return { elections: run.elections, problems: run.problems };
}

export function drawStalls(seed: number, peers?: number): StallOptions {
  const random = new Random(seed ^ 0x3c6e_f372);
  const size = peers ?? random.pick([3, 3, 4, 5, 5, 8]);
  const stallMs = random.pick([800, 1_500, 1_500, 4_000]);
  const gapMs = random.pick([5_000, 20_000, 20_000, 60_000, 120_000]);
  return {
    seed,
    peers: size,
    rank: random.chance(0.7) ? 0 : random.between(1, size - 1),
    fault: random.pick(['pause', 'both', 'both', 'inbound', 'outbound'] as const),
    stallMs: [stallMs, 2 * stallMs],
    gapMs: [gapMs, 3 * gapMs],
    textGapMs: random.pick([8_000, 60_000, 60_000, 600_000]),
    hasSecond: size > 3 && random.chance(0.4),
  };
}

class Stalls extends Simulation {
  readonly elections: number[] = [];
  readonly problems: string[] = [];
  readonly #plan: StallOptions;
  readonly #random: Random;
  #textAt = 0;

  constructor(core: CoreUnderTest, plan: StallOptions, hooks: SimulationHooks) {
    // Without a capacity, an hour is quicker to simulate.
    const { seed, peers } = plan;
    const { capacity: _, ...options } = simOptionsOf({ seed, peers, capacity: {} });
    super(core, options, hooks);
    this.#plan = plan;
    this.#random = new Random(plan.seed);
  }

  run(): void {
    const { rank } = this.#plan;
    const hosts = this.options.ids.map((id) => this.addHost(id));
    this.foundTogether(hosts);
    for (const host of hosts) this.start(host, []);
    this.advance(5_000);
    this.#textAt = this.now;
    const flaky = hosts.toReversed().slice(rank, rank + (this.#plan.hasSecond === true ? 2 : 1));
    const [first, second] = [this.#endureHalfHour(flaky), this.#endureHalfHour(flaky)];
    this.elections.push(first, second);
    if (rank === 0 ? second > ELECTIONS_MAX * flaky.length : first + second > 0)
      this.problems.push(
        `stalls of ${flaky.map(({ id }) => id).join(' and ')} caused ${first} elections, and then ${second}`,
      );
    const highest = hosts.at(-1) as Host;
    const calmUntil = this.now + CALM_MS;
    while (highest.led === null && this.now < calmUntil) this.#talk(1_000);
    if (highest.led === null) this.problems.push(`${highest.id} does not lead on a calm line`);
  }

  /** Returns the number of elections. */
  #endureHalfHour(flaky: readonly Host[]): number {
    const { fault, gapMs, stallMs } = this.#plan;
    const { checkers, network } = this;
    const [end, entries] = [this.now + HALF_HOUR_MS, checkers.canonical.length];
    for (let stall = 0; this.now < end; stall++) {
      const host = flaky[stall % flaky.length] as Host;
      const directions =
        fault === 'pause'
          ? []
          : network.pairsOf(host).flatMap((pair) => directionsOf(pair, host, fault));
      this.#talk(this.#random.between(...gapMs) / flaky.length);
      if (fault === 'pause') this.pause(host);
      for (const direction of directions) network.block(direction, { now: true, breaks: false });
      this.#talk(this.#random.between(...stallMs));
      for (const direction of directions) network.unblock(direction);
      this.resume(host);
    }
    return checkers.canonical.slice(entries).filter(({ kind }) => kind === 'leader').length;
  }

  #talk(ms: number): void {
    const end = this.now + ms;
    for (; this.#textAt <= end; this.#textAt += this.#plan.textGapMs) {
      this.advance(this.#textAt - this.now);
      const author = this.#random.pick(this.hosts);
      if (author.state === 'up') this.writeAndDrain(author);
    }
    this.advance(end - this.now);
  }
}
