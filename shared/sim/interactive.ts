/**
 * An interactive simulation in virtual time, for the playground. Only network and disk latencies are random; all faults
 * come from the user. The same seed, names and actions reproduce a run exactly, so rewinding is a replay from the start
 * and a run can be shared as a short list.
 */
import { defaultConfig } from '../protocol/config.ts';
import type { TraceListener } from '../trace/events.ts';
import { realCore } from './core-under-test.ts';
import { FaultInjector } from './faults.ts';
import type { Host } from './host.ts';
import { memberFor } from './machines.ts';
import type { SimNetwork } from './network.ts';
import type { SimAction } from './operations.ts';
import { type SimOptions, drawOptions } from './options.ts';
import { Simulation } from './simulation.ts';
import { Violation } from './violation.ts';

/** Inter-city latencies, so that the arrows in a sequence diagram slant. */
const PLAYGROUND_OPTIONS: Partial<SimOptions> = {
  // Peers campaign as soon as in a LAN, so that lower ones do too, and the lessons show Bully's ANSWER.
  config: { ...defaultConfig, rankWaitMaxMs: defaultConfig.rankWaitMs },
  mixed: false,
  delayMs: [22, 14],
  spike: 0,
  diskMs: [4, 4],
  lazyMs: 20,
  readMs: 2,
  turnMs: 0,
  redialMs: 60,
  closeReportDelayMs: 0,
  drift: 0,
  drop: 0,
  duplicate: 0,
  wire: false,
  watch: false,
};

/** A silent connection times out at about the time that the failure detector suspects the peer. */
const NETWORK_BEHAVIOUR = {
  burstMax: 1,
  timeoutMs: [700, 200],
  losesFrames: true,
  spacingMs: 1,
} as const;

export interface InteractiveSetup {
  readonly seed: number;
  /** Names of the peers, which have the ids 1, 2, 3, … */
  readonly names: readonly string[];
}

export class InteractiveRun {
  readonly #sim: Simulation;
  readonly #faults: FaultInjector;
  /** The rule that the peers violated, if any; a violation ends the run. */
  broken: string | null = null;

  constructor({ seed, names }: InteractiveSetup, onTrace: TraceListener) {
    const ids = names.map((_, index) => index + 1);
    const options = { ...drawOptions(seed, 0), ...PLAYGROUND_OPTIONS, ids };
    this.#sim = new Simulation(realCore, options, { onTrace }, NETWORK_BEHAVIOUR);
    this.#faults = new FaultInjector(this.#sim, () => {});
    const hosts = names.map((name, index) =>
      this.#sim.addHost(index + 1, { ...memberFor(index + 1, index), name }),
    );
    this.#sim.foundTogether(hosts);
    for (const host of hosts) this.#sim.start(host, []);
  }

  /** Simulated milliseconds since the start. */
  get now(): number {
    return this.#sim.now;
  }

  /** The machines and the network, whose state is the ground truth for the trace. */
  get hosts(): readonly Host[] {
    return this.#sim.hosts;
  }

  get network(): SimNetwork {
    return this.#sim.network;
  }

  /** Time of the next event; Infinity if there is none. */
  get nextAt(): number {
    return this.broken === null ? this.#sim.nextAt : Infinity;
  }

  /** Runs all events up to and including this time. */
  runTo(at: number): void {
    while (this.nextAt <= at) this.runNextEvent();
    this.#sim.now = Math.max(this.#sim.now, at);
  }

  runNextEvent(): void {
    this.#attempt(() => this.#sim.runNextEvent());
  }

  /** Applies a user's action at the current time. */
  act(act: SimAction): void {
    this.#attempt(() => this.#faults.apply(act));
  }

  #attempt(act: () => void): void {
    if (this.broken !== null) return;
    try {
      act();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.broken = `${error.rule}: ${error.message}`;
      this.#sim.traceCheckResult(this.broken);
    }
  }
}
