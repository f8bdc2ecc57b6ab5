/**
 * A group in virtual time that people play with: nothing happens to it by chance but the time that frames and disks
 * take. The same seed, names and acts give the same run to the last frame. So going back is playing again from the
 * start, and a run can be handed on as a short list.
 */
import { defaultConfig } from '../protocol/config.ts';
import { foundGroup } from '../protocol/membership/membership.ts';
import { Replica } from '../protocol/replica.ts';
import type { Witness } from '../trace/events.ts';
import type { CoreUnderTest } from './core-under-test.ts';
import { Faults } from './faults.ts';
import { memberFor } from './machines.ts';
import type { Act } from './operations.ts';
import { type SimOptions, drawOptions } from './options.ts';
import { Simulation } from './simulation.ts';
import { Violation } from './violation.ts';

const core: CoreUnderTest = { create: (start) => new Replica(start), found: foundGroup };

/** Links as between towns, so that a picture of them has slanted arrows. Everything else is as in the app. */
const CALM: Partial<SimOptions> = {
  config: defaultConfig,
  mixed: false,
  delayMs: [22, 14],
  spike: 0,
  diskMs: [4, 4],
  lazyMs: 20,
  readMs: 2,
  turnMs: 0,
  redialMs: 60,
  verdictMs: 0,
  drift: 0,
  drop: 0,
  duplicate: 0,
  wire: false,
  watch: false,
};

/** A connection that carries nothing is given up about as soon as silence is noticed. */
const HABITS = { burstMax: 1, timeoutMs: [700, 200], losesFrames: true, spacingMs: 1 } as const;

/** How a run begins. */
export interface Cast {
  readonly seed: number;
  /** Names of the peers, which have the ids 1, 2, 3, … */
  readonly names: readonly string[];
}

/** One run. */
export class Play {
  readonly #sim: Simulation;
  readonly #faults: Faults;
  /** The rule that the peers broke, if they ever do; then the run is over. */
  broken: string | null = null;

  constructor({ seed, names }: Cast, witness: Witness) {
    const ids = names.map((_, index) => index + 1);
    const options = { ...drawOptions(seed, 0), ...CALM, ids };
    const hooks = { log: null, onSend: () => true, onStopped: () => {}, witness };
    this.#sim = new Simulation(core, options, hooks, HABITS);
    this.#faults = new Faults(this.#sim, () => {});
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

  /** When something happens next; Infinity if nothing ever does. */
  get nextAt(): number {
    return this.broken === null ? (this.#sim.queue.peek()?.at ?? Infinity) : Infinity;
  }

  /** Lets everything happen up to this time, and at it. */
  runTo(at: number): void {
    while (this.nextAt <= at) {
      this.#attempt(() => {
        const next = this.#sim.queue.pop();
        this.#sim.now = next?.at ?? at;
        next?.fire();
      });
    }
    this.#sim.now = Math.max(this.#sim.now, at);
  }

  /** Somebody does something, now. */
  act(act: Act): void {
    this.#attempt(() => this.#faults.apply(act));
  }

  #attempt(act: () => void): void {
    if (this.broken !== null) return;
    try {
      act();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      this.broken = `${error.rule}: ${error.message}`;
      this.#sim.testifyJudgement(this.broken);
    }
  }
}
